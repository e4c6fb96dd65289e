package io.slipway.scheduler.instance;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskInfo;
import java.time.Instant;
import java.util.List;

/** The rules for apps whose instances stay ended after the exit code 0. Pure. */
public final class Endings {
    private Endings() {}

    /** The label has no effect where nodes or load decide the number of instances. */
    private static boolean mayEnd(RunSpec spec) {
        return "true".equals(spec.labels().get(TaskInfo.MAY_END_LABEL))
                && spec instanceof AppDefinition
                && !spec.isOnEveryNode()
                && spec.autoscale() == null;
    }

    /** Whether a task that has finished was the last of its instance. One that was asked to stop is not. */
    public static boolean isDone(RunSpec spec, Instance instance) {
        return mayEnd(spec)
                && instance.goal() == Goal.RUNNING
                && !instance.isToBeKilled()
                && instance.condition() != Condition.KILLING
                && instance.configVersion().equals(spec.versionInfo().lastConfigChangeAt());
    }

    /** How many instances have ended with this version. */
    public static int count(RunSpec spec, List<Instance> instances) {
        return !spec.labels().containsKey(TaskInfo.MAY_END_LABEL)
                ? 0
                : (int) instances.stream()
                        .filter(one -> one.hasEnded()
                                && one.configVersion().equals(spec.versionInfo().lastConfigChangeAt()))
                        .limit(spec.instances())
                        .count();
    }

    /** The instance after its last task. */
    public static Instance ended(Instance instance, Instant now) {
        return idle(instance.again(now), Goal.ENDED, now);
    }

    /** An ended instance that waits for an offer again, to run another version on its data. */
    public static Instance resumed(Instance ended, RunSpec spec, Instant now) {
        return idle(ended.of(spec.version(), spec.versionInfo().lastConfigChangeAt()), Goal.RUNNING, now);
    }

    private static Instance idle(Instance one, Goal goal, Instant now) {
        return new Instance(
                one.id(),
                one.app(),
                one.version(),
                one.configVersion(),
                one.index(),
                goal,
                Condition.SCHEDULED,
                now,
                one.createdAt(),
                one.incarnation(),
                null,
                null);
    }
}
