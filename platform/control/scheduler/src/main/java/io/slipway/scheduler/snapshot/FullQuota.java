package io.slipway.scheduler.snapshot;

import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import io.slipway.scheduler.deployment.ReplaceRules;
import io.slipway.scheduler.instance.Instance;
import java.util.List;

/** Names the way out for an update whose old instances fill the quota that its new ones wait for. Pure. */
final class FullQuota {
    private FullQuota() {}

    /** Lists show only one sentence, so the advice goes into those about the quota. */
    static List<WaitReason> withWayOut(RunSpec app, List<Instance> instances, List<WaitReason> reasons) {
        boolean keepsOld = ReplaceRules.minServing(app) >= app.instances()
                && !app.isResident()
                && !app.isOnEveryNode()
                && instances.stream()
                        .anyMatch(one -> one.isActive()
                                && !one.isToBeKilled()
                                && !one.configVersion().equals(app.versionInfo().lastConfigChangeAt()));
        String advice = "; the old instances count too, so raise the quota, or let a rolling update stop one"
                + " first with upgradeStrategy.minimumHealthCapacity " + (app.instances() > 1 ? "0.5" : "0");
        return reasons.stream()
                .map(reason -> keepsOld && reason.code() == WaitCode.QUOTA
                        ? reason.withMessage(reason.message() + advice)
                        : reason)
                .toList();
    }
}
