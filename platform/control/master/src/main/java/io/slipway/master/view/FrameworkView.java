package io.slipway.master.view;

import io.slipway.master.offers.OpenOffer;
import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.resources.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A framework in a snapshot.
 *
 * @param info with its id
 * @param connected whether it is subscribed
 * @param recovered whether it is known from an earlier master and has not resubscribed yet
 * @param reregisteredAt when it last resubscribed; null if it never did
 * @param disconnectedAt when its subscription ended; null while connected
 * @param suppressed the roles for which offers are suppressed
 * @param tasks the tasks whose end was not acknowledged yet
 * @param unreachable the tasks on unreachable agents
 * @param completed the last tasks that ended, oldest first
 * @param offers the offers that it has not answered yet
 * @param executors the tasks that run its executors; the other lists do not have them
 */
public record FrameworkView(
        FrameworkId id,
        FrameworkInfo info,
        boolean connected,
        boolean recovered,
        Instant registeredAt,
        @Nullable Instant reregisteredAt,
        @Nullable Instant disconnectedAt,
        Set<String> suppressed,
        List<Task> tasks,
        List<Task> unreachable,
        List<Task> completed,
        List<OpenOffer> offers,
        List<Task> executors) {
    /** Copies the collections. */
    public FrameworkView {
        suppressed = Set.copyOf(suppressed);
        tasks = List.copyOf(tasks);
        unreachable = List.copyOf(unreachable);
        completed = List.copyOf(completed);
        offers = List.copyOf(offers);
        executors = List.copyOf(executors);
    }

    /** All that is charged resources: its tasks and executors. */
    public List<Task> charged() {
        return executors.isEmpty()
                ? tasks
                : Stream.concat(tasks.stream(), executors.stream()).toList();
    }

    /** The resources of its tasks that have not ended, on all agents. */
    public Resources used() {
        ResourceSum sum = new ResourceSum();
        charged().stream()
                .filter(task -> !task.state().terminal())
                .forEach(task -> sum.add(task.info().resources()));
        return sum.total();
    }

    /** The resources that it is offered, on all agents. */
    public Resources offered() {
        ResourceSum sum = new ResourceSum();
        offers.forEach(open -> sum.add(open.offer().resources()));
        return sum.total();
    }
}
