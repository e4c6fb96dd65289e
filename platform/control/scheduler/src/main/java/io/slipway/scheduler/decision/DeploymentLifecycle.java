package io.slipway.scheduler.decision;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.deployment.Answered;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.journal.Entry.TreeChanged;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The start, the steps and the end of a deployment. */
public final class DeploymentLifecycle {
    private static final GroupChanges NOTHING = new GroupChanges(List.of(), List.of());

    private DeploymentLifecycle() {}

    /** @param answered the stored result, if the client may repeat the request */
    public static void begin(
            DecisionBuilder builder, TreeChanged change, Deployment deployment, @Nullable Answered answered) {
        builder.record(new Entry.DeploymentStarted(change, deployment.of(NOTHING), answered));
        publishStep(builder, deployment);
    }

    private static void publishStep(DecisionBuilder builder, Deployment deployment) {
        if (!deployment.isComplete()) {
            builder.publish(new ApiEvent.DeploymentStarted(
                    ApiEvents.plan(deployment), ApiEvents.currentStep(deployment), builder.now()));
        }
    }

    /** All actions of the current step are done: starts the next step, or completes the deployment. */
    public static void stepDone(DecisionBuilder builder, Deployment deployment) {
        if (!deployment.isComplete()) {
            builder.publish(new ApiEvent.DeploymentStepSuccess(
                    ApiEvents.plan(deployment), ApiEvents.currentStep(deployment), builder.now()));
        }
        Deployment next = deployment.at(deployment.currentStep() + 1);
        if (next.isComplete()) {
            wipeShared(builder, deployment);
            builder.record(new Entry.DeploymentRemoved(deployment.id()));
            builder.publish(new ApiEvent.DeploymentSuccess(ApiEvents.plan(deployment), builder.now()));
        } else {
            builder.record(new Entry.DeploymentStepChanged(next.id(), next.currentStep()));
            publishStep(builder, next);
        }
    }

    /** Ends a deployment that was not completed. */
    public static void fail(DecisionBuilder builder, Deployment deployment, String reason) {
        builder.record(new Entry.DeploymentRemoved(deployment.id()));
        if (!deployment.isComplete()) {
            builder.publish(new ApiEvent.DeploymentStepFailure(
                    ApiEvents.plan(deployment), ApiEvents.currentStep(deployment), builder.now()));
        }
        builder.publish(new ApiEvent.DeploymentFailed(ApiEvents.plan(deployment), reason, builder.now()));
    }

    /** A named volume goes with its group, or with the last of its users. So do the records of host paths. */
    private static void wipeShared(DecisionBuilder builder, Deployment deployment) {
        Set<PathId> wiped = deployment.wipe();
        if (wiped.isEmpty()) {
            return;
        }
        Set<String> mounted = deployment.before().values().stream()
                .filter(app -> wiped.contains(app.id()))
                .flatMap(app -> DataUse.of(app).named().keySet().stream())
                .collect(Collectors.toSet());
        List<PathId> groups =
                wiped.stream().filter(id -> !deployment.affects(id)).toList();
        Predicate<String> meant =
                name -> mounted.contains(name) || groups.stream().anyMatch(NamedVolume.groupOf(name)::isWithin);
        builder.wipe(
                builder.core().volumeTable().kept().stream()
                        .filter(one -> one.isHostPath()
                                ? wiped.contains(one.app())
                                : one.names().stream().anyMatch(meant))
                        .filter(one ->
                                builder.data().users().definitions(one).isEmpty()) // else an app was deployed meanwhile
                        .toList(),
                wiped);
    }
}
