package io.slipway.problems;

import io.slipway.jobs.state.JobEntry;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.journal.Deactivation;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.AgentId;
import io.slipway.runtime.health.ProblemList;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The result of one round of checks, with what was checked. Immutable. */
record Inspection(
        ProblemList list, ProblemTracker.Changes changes, List<AppState> apps, Collection<JobEntry> jobs, Nodes nodes) {
    /** @param tasks how many the cluster has */
    record Nodes(
            List<NodeHealth> health, List<AgentView> agents, Map<AgentId, Deactivation> deactivations, long tasks) {
        static final Nodes NONE = new Nodes(List.of(), List.of(), Map.of(), 0);

        /** A larger cluster is asked less often: the master's snapshot copies all tasks. */
        Duration pause() {
            return Duration.ofSeconds(4).plusMillis(5L * agents.size() + tasks / 50);
        }
    }
}
