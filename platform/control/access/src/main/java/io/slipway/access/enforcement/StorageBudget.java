package io.slipway.access.enforcement;

import io.slipway.access.permissions.Identity;
import io.slipway.access.policy.PolicyState;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppSize;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits what the developers of one top-level path store in the masters' memory. Each kind of thing has the whole
 * budget, because each is stored by another component. Only growth is refused. Pure.
 */
record StorageBudget(PolicyState policies, Identity who) {
    private static final double MB = 1 << 20;

    private boolean applies() {
        return policies.enforces() && !who.mayOperate();
    }

    /** See {@link io.slipway.marathonapi.ChangeReview#checkGrowth}. */
    void checkGrowth(PathId id, String what, LongSupplier size) {
        if (!applies() || id.isRoot()) {
            return;
        }
        PathId team = PathId.ROOT.childTowards(id);
        int budget = policies.storageMb(team);
        long needed = (long) Math.ceil(size.getAsLong() / MB);
        if (needed > budget) {
            throw ApiError.refusedByPolicy(
                    "the " + what + " of " + team + " would take more than its storage budget of " + budget
                            + " MB; remove some. An admin allows that with: slipway policy set " + team + " --storage "
                            + Math.max(needed, 2L * budget),
                    List.of());
        }
    }

    /** Checks a change of apps, pods and groups. Only the top-level groups that grow are measured. */
    void check(Group before, Group after) {
        if (!applies()) {
            return;
        }
        before.groups().changesTo(after.groups(), (team, was, is) -> {
            if (is != null && (was == null || growth(GroupChanges.between(was, is)) > 0)) {
                checkGrowth(team, "apps, pods and groups", () -> growth(GroupChanges.all(is)));
            }
        });
    }

    private static long growth(GroupChanges changes) {
        return changes.apps().stream()
                        .mapToLong(app -> size(app.after()) - size(app.before()))
                        .sum()
                + changes.groups().stream()
                        .mapToLong(group -> size(group.after()) - size(group.before()))
                        .sum();
    }

    private static long size(@Nullable RunSpec spec) {
        return spec == null ? 0 : AppSize.OVERHEAD + spec.size();
    }

    private static long size(@Nullable Group group) {
        return group == null ? 0 : AppSize.OVERHEAD + AppSize.of(group);
    }
}
