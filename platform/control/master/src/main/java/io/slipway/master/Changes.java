package io.slipway.master;

import io.slipway.master.agents.Agent;
import io.slipway.master.frameworks.Framework;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.Change;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.agent.AgentInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds what has changed, for subscribers of the operator API. Tasks are reported at once. Agents and frameworks are
 * compared once a second, and before a task of a new one. Costs nothing without subscribers.
 */
final class Changes {
    private final State state;
    private final Views views;
    private final Map<AgentId, AgentInfo> agents = new HashMap<>();
    private final Map<FrameworkId, Known> frameworks = new HashMap<>();
    private boolean watched;
    private long beatNanos;

    private record Known(FrameworkInfo info, boolean connected) {}

    Changes(State state, Views views) {
        this.state = state;
        this.views = views;
        state.tasks.onChange(this::task);
    }

    /** Adds a subscriber, which gets the state and then the changes of later decisions. */
    void subscribe(Change.Listener listener, MasterView now) {
        compare(); // without subscribers nobody gets the result, and the next one starts from here
        watched = true;
        state.out.add(new Effect.Watch(listener, now));
    }

    /** @param wanted whether there still are subscribers */
    void tick(boolean wanted, Moment moment) {
        watched &= wanted;
        if (!watched) {
            return;
        }
        compare();
        if (moment.nanos() - beatNanos >= state.config.heartbeatInterval().toNanos()) {
            beatNanos = moment.nanos();
            tell(new Change.Heartbeat());
        }
    }

    private void task(@Nullable Task before, Task after) {
        if (!watched || after.info().runsExecutor()) {
            return;
        }
        Agent agent = state.agents.find(after.agentId());
        if (agent != null) {
            compare(agent);
        }
        Framework framework = state.frameworks.find(after.frameworkId());
        if (framework != null && !frameworks.containsKey(framework.id())) {
            compare(framework);
        }
        if (before == null) {
            tell(new Change.TaskAdded(after));
        } else if (after.state() != before.state() || !after.statuses().equals(before.statuses())) {
            tell(new Change.TaskUpdated(after));
        }
    }

    private void compare(Agent agent) {
        AgentInfo before = agents.put(agent.id(), agent.info());
        if (before == null || !agent.isAt(before)) {
            tell(new Change.AgentAdded(views.withoutUse(agent)));
        }
    }

    private void compare(Framework framework) {
        Known now = new Known(framework.info(), framework.isConnected());
        Known before = frameworks.put(framework.id(), now);
        if (!now.equals(before)) {
            tell(new Change.FrameworkChanged(Views.withoutUse(framework), before == null));
        }
    }

    private void compare() {
        state.agents.registered().forEach(this::compare);
        state.frameworks.all().forEach(this::compare);
        for (AgentId id : agents.keySet().stream()
                .filter(id -> state.agents.find(id) == null)
                .sorted()
                .toList()) {
            agents.remove(id);
            tell(new Change.AgentRemoved(id));
        }
        for (FrameworkId id : frameworks.keySet().stream()
                .filter(id -> state.frameworks.find(id) == null)
                .sorted()
                .toList()) {
            tell(new Change.FrameworkRemoved(
                    Objects.requireNonNull(frameworks.remove(id)).info()));
        }
    }

    private void tell(Change change) {
        if (watched) {
            state.out.add(new Effect.Changed(change));
        }
    }
}
