package io.slipway.benchmarks.day;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskPriority;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.DoubleConsumer;

/** A framework that runs a queue of equal tasks. One that is killed starts again from its beginning. */
final class BatchQueue implements SchedulerGateway.Listener {
    private static final int MEM_PER_CPU = 2048;
    private static final double MEM_USE = 0.75;
    private static final Filters REFUSE = new Filters(Duration.ofMinutes(2));

    /**
     * @param use the share of its CPUs that a task keeps busy
     * @param minutes how long a task takes, give or take a half
     */
    record Kind(String name, int priority, int cpus, double use, int minutes, boolean borrows) {}

    private record Item(double cpus, double mem, double cpuSeconds, double queued) implements Work {}

    private final Cluster cluster;
    private final Kind kind;
    private final Resources size;
    private final DoubleConsumer waits;
    private final SchedulerGateway.Subscription subscription;
    private final Random random = new Random(2);
    private final ArrayDeque<Item> queue = new ArrayDeque<>();
    private final Map<TaskId, Item> running = new HashMap<>();
    private boolean suppressed;
    private int launched;

    BatchQueue(Cluster cluster, Kind kind, DoubleConsumer waits) {
        this.cluster = cluster;
        this.kind = kind;
        this.waits = waits;
        Resources plain = Resources.parse("cpus:" + kind.cpus + ";mem:" + kind.cpus * MEM_PER_CPU);
        size = kind.borrows ? Revocable.of(plain) : plain;
        FrameworkInfo info = new FrameworkInfo(
                null, kind.name, "", List.of(kind.name), Duration.ofDays(1), true, "", "", "", Set.of(), Map.of());
        subscription =
                cluster.master().schedulerGateway().subscribe(kind.borrows ? info.borrowing() : info, Set.of(), this);
        cluster.define(kind.name, task -> Objects.requireNonNull(running.get(task.taskId())));
    }

    void add(int tasks) {
        double cpus = kind.cpus * kind.use;
        for (int i = 0; i < tasks; i++) {
            double seconds = kind.minutes * 60 * random.nextDouble(0.5, 1.5);
            queue.add(new Item(cpus, kind.cpus * MEM_PER_CPU * MEM_USE, cpus * seconds, cluster.seconds()));
        }
        declare();
    }

    int waiting() {
        return queue.size();
    }

    /** Counts the waits of tasks that have not started at the end. */
    void end() {
        queue.forEach(item -> waits.accept(cluster.seconds() - item.queued));
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Event.Offers offers) {
            cluster.after(Cluster.NETWORK, () -> {
                int before = launched;
                offers.offers().forEach(this::use);
                if (launched != before) {
                    declare();
                }
            });
        } else if (event instanceof Event.Update update) {
            cluster.after(Cluster.NETWORK, () -> update(update.status()));
        }
    }

    @Override
    public void onClosed(String reason) {
        cluster.fail("the subscription of " + kind.name + " has ended: " + reason);
    }

    private void use(Offer offer) {
        List<TaskInfo> tasks = new ArrayList<>();
        for (Resources left = offer.resources(); !queue.isEmpty() && left.contains(size); left = left.minus(size)) {
            TaskId id = new TaskId(kind.name + "-" + launched++);
            Item item = queue.remove();
            running.put(id, item);
            waits.accept(cluster.seconds() - item.queued);
            tasks.add(task(id, offer));
        }
        subscription.call(
                tasks.isEmpty()
                        ? new Call.Decline(List.of(offer.id()), REFUSE)
                        : new Call.Accept(List.of(offer.id()), List.of(new Call.Operation.Launch(tasks)), REFUSE));
    }

    private TaskInfo task(TaskId id, Offer offer) {
        CommandInfo command = new CommandInfo(List.of(), Map.of(), true, kind.name, List.of(), null);
        Map<String, String> labels =
                cluster.shares() ? new TaskPriority(kind.priority, kind.name, Duration.ZERO).labels() : Map.of();
        KillPolicy kill = new KillPolicy(Machine.GRACE);
        return new TaskInfo(
                kind.name, id, offer.agentId(), size, command, List.of(), null, kill, null, labels, offer.role());
    }

    private void update(TaskStatus status) {
        if (status.uuid() != null) {
            subscription.call(
                    new Call.Acknowledge(Objects.requireNonNull(status.agentId()), status.taskId(), status.uuid()));
        }
        if (status.state() == TaskState.TASK_ERROR) {
            cluster.fail("a task of " + kind.name + " was refused: " + status.message());
        }
        Item item = status.state().terminal() ? running.remove(status.taskId()) : null;
        if (item != null && status.state() != TaskState.TASK_FINISHED) {
            queue.addFirst(new Item(item.cpus, item.mem, item.cpuSeconds, cluster.seconds()));
            declare();
        }
    }

    private void declare() {
        if (suppressed != queue.isEmpty()) {
            suppressed = queue.isEmpty();
            subscription.call(suppressed ? new Call.Suppress(Set.of()) : new Call.Revive(Set.of()));
        }
        if (cluster.shares() && !kind.borrows) {
            Demand demand = new Demand(kind.name, kind.name, kind.priority, queue.size(), size, 0);
            subscription.call(queue.isEmpty() ? Call.Waiting.NONE : new Call.Waiting(List.of(demand), Set.of()));
        }
    }
}
