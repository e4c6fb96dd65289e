package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.journal.Registry;
import io.slipway.master.journal.RegistryRecord;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.InverseAnswer;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.InverseOffer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.Unavailability;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Planned maintenance. Frameworks with tasks on a machine in the schedule get inverse offers. When its maintenance
 * starts, its agents are drained at once; unlike in Mesos they stay registered, so that they keep their volumes.
 */
final class MachineMaintenance {
    private final State state;
    private final Offering offering;
    private final Drains drains;
    private final Map<Key, Asked> asked = new LinkedHashMap<>();

    private record Key(FrameworkId framework, AgentId agent) {}

    /**
     * @param open the inverse offer that was not answered; null if it was
     * @param connection the subscription that got it
     * @param againNanos when the framework is asked again after its answer
     */
    private record Asked(@Nullable OfferId open, long connection, long againNanos, InverseAnswer answer) {}

    MachineMaintenance(State state, Offering offering, Drains drains) {
        this.state = state;
        this.offering = offering;
        this.drains = drains;
    }

    /** Replaces the schedule. Returns the problem; empty on success. */
    String schedule(List<Maintenance.Window> windows) {
        Maintenance next = new Maintenance(windows, state.maintenance.down());
        Set<Maintenance.Machine> scheduled = new HashSet<>();
        for (Maintenance.Machine machine : next.scheduled()) {
            if (!scheduled.add(machine)) {
                return "Machine '" + machine + "' appears more than once in the schedule";
            }
        }
        for (Maintenance.Machine machine : next.down()) {
            if (!scheduled.contains(machine)) {
                return "Machine '" + machine + "' is down and must stay in the schedule; end its maintenance first";
            }
        }
        change(next);
        return "";
    }

    /** Starts the maintenance of machines. Returns the problem; empty on success. */
    String start(List<Maintenance.Machine> machines, Moment moment) {
        Maintenance now = state.maintenance;
        for (Maintenance.Machine machine : machines) {
            if (!now.scheduled().contains(machine) || now.down().contains(machine)) {
                return "Machine '" + machine + "' is "
                        + (now.down().contains(machine) ? "down already" : "not part of a maintenance schedule");
            }
        }
        change(new Maintenance(
                now.windows(),
                Stream.concat(now.down().stream(), machines.stream()).distinct().toList()));
        Deactivation.Drain atOnce = new Deactivation.Drain(
                moment.now(), null, false, Duration.ZERO, Deactivation.Drain.DEFAULT_MAX_PARALLEL);
        agentsOn(machines).forEach(id -> drains.put(id, new Deactivation(atOnce, false)));
        drains.tick(moment);
        return "";
    }

    /** Ends the maintenance of machines, and removes them from the schedule. Returns the problem; empty on success. */
    String stop(List<Maintenance.Machine> machines) {
        for (Maintenance.Machine machine : machines) {
            if (!state.maintenance.down().contains(machine)) {
                return "Machine '" + machine + "' is not down";
            }
        }
        change(state.maintenance.without(machines));
        agentsOn(machines).forEach(drains::reactivate);
        return "";
    }

    /** Also those that are not connected, which is usual during maintenance. */
    private List<AgentId> agentsOn(List<Maintenance.Machine> machines) {
        return Stream.concat(
                        state.registry.admitted().values().stream(),
                        state.registry.unreachable().values().stream().map(Registry.Unreachable::info))
                .filter(agent -> machines.stream().anyMatch(machine -> machine.runs(agent)))
                .map(agent -> Objects.requireNonNull(agent.id()))
                .toList();
    }

    private void change(Maintenance next) {
        Maintenance before = state.maintenance;
        state.maintenance = next;
        state.out.record(new RegistryRecord.MaintenanceChanged(next));
        state.out.note(
                "maintenance-changed",
                "scheduled",
                next.scheduled().toString(),
                "down",
                next.down().toString());
        for (Agent agent : state.agents.registered()) {
            if (!Objects.equals(before.of(agent.info()), next.of(agent.info()))
                    || before.isDown(agent.info()) != next.isDown(agent.info())) {
                offering.rescind(agent.id());
                offering.review(agent);
                forget(key -> key.agent().equals(agent.id()));
            }
        }
    }

    private void forget(Predicate<Key> some) {
        for (Key key : asked.keySet().stream().filter(some).toList()) {
            OfferId open = Objects.requireNonNull(asked.remove(key)).open();
            Framework framework = state.frameworks.find(key.framework());
            if (open != null && framework != null) {
                state.out.send(framework, new Event.RescindInverseOffer(open));
            }
        }
    }

    /** Sends the inverse offers that are due. */
    void tick(Moment moment) {
        if (state.maintenance.windows().isEmpty() && asked.isEmpty()) {
            return;
        }
        Set<Key> concerned = new HashSet<>();
        for (Agent agent : state.agents.registered()) {
            Unavailability time = state.maintenance.isDown(agent.info()) ? null : state.maintenance.of(agent.info());
            for (Task task : time == null ? List.<Task>of() : state.tasks.on(agent.id())) {
                Key key = new Key(task.frameworkId(), agent.id());
                if (time != null && concerned.add(key)) {
                    ask(key, time, moment);
                }
            }
        }
        forget(key -> !concerned.contains(key));
    }

    private void ask(Key key, Unavailability time, Moment moment) {
        Framework framework = state.frameworks.find(key.framework());
        Asked before = asked.get(key);
        if (framework == null || !framework.isConnected()) {
            return;
        }
        if (before == null
                || before.connection() != framework.connection()
                || (before.open() == null && moment.nanos() >= before.againNanos())) {
            OfferId id = state.newOfferId();
            InverseAnswer answer = before == null
                    ? new InverseAnswer(key.framework(), key.agent(), null, moment.now())
                    : before.answer();
            asked.put(key, new Asked(id, framework.connection(), 0, answer));
            state.out.send(
                    framework,
                    new Event.InverseOffers(List.of(new InverseOffer(id, key.framework(), key.agent(), time))));
        }
    }

    void answer(Framework framework, Call.AnswerInverseOffers call, Moment moment) {
        long again = moment.nanos() + State.nanos(call.filters().refuse().abs());
        asked.replaceAll((key, one) -> key.framework().equals(framework.id())
                        && one.open() != null
                        && call.ids().contains(one.open())
                ? new Asked(
                        null,
                        one.connection(),
                        again,
                        new InverseAnswer(key.framework(), key.agent(), call.accepted(), moment.now()))
                : one);
    }

    List<InverseAnswer> answers() {
        return asked.values().stream().map(Asked::answer).toList();
    }
}
