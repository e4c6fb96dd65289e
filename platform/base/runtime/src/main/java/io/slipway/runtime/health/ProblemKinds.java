package io.slipway.runtime.health;

import java.util.List;

/** The kinds that a {@link Problem} can have. {@code CodesPageTest} compares them with the reference. */
public final class ProblemKinds {
    /** Sorted. */
    public static final List<String> ALL = List.of("""
            app-failing app-undefined autoscale-failing backup-damaged backup-failed backup-incomplete backup-old
            backup-paused backup-unread bundle-incomplete certificate certificate-failing clock-wrong disk-full
            drain-waiting edge-failing former-master jdk-replaced job-failed job-waiting log-forwarding log-lost
            machine-kept network-broken network-repaired node-closed node-down package-outdated plan-failed
            plan-waiting program-missing receiver-failing registry-failing release-waiting resolver-replaced
            restore-waiting route-refused service-warning spread-lost sso-failing team-disk-full token-expiring
            unit-unhealthy vip-refused volume-backup-damaged volume-backup-failed volume-backup-impossible
            volume-backup-old volume-backup-unread volume-full volume-lost volumes-lost
            """.strip().split("\\s+"));

    private ProblemKinds() {}
}
