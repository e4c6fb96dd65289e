package io.slipway.mesosapi;

import java.util.List;
import java.util.Optional;

/** Decides for the master what frameworks may start. Called on its event loop, so it must not block. */
@FunctionalInterface
public interface LaunchGuard {
    /** Allows everything, and confines nothing. */
    LaunchGuard NONE = (framework, tasks) -> Optional.empty();

    /**
     * Judges one task, or all tasks of a group, with their executors.
     *
     * @return how the agent has to confine them; empty if not at all
     * @throws Unauthorized if they must not start
     */
    Optional<Confinement> admit(FrameworkInfo framework, List<TaskInfo> tasks);

    /**
     * Why a framework may not have this id or name; empty if it may.
     *
     * @param known all frameworks that have not ended
     */
    default Optional<String> refusal(FrameworkInfo framework, List<FrameworkInfo> known) {
        return Optional.empty();
    }

    /** Whether others may be preempted for work of this framework that waits with this priority. */
    default boolean mayPreempt(FrameworkInfo framework, String workload, int priority) {
        return true;
    }

    /** Returns the present pools. The master asks before each decision, so this must be cheap. */
    default Pools pools() {
        return Pools.NONE;
    }

    /** Returns the top-level name whose pool applies to a framework that is not built in. */
    default String teamOf(FrameworkInfo framework, String role) {
        return role.split("/", 2)[0];
    }
}
