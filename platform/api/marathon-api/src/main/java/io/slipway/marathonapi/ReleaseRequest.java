package io.slipway.marathonapi;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Asks for new versions of apps to be brought live.
 *
 * @param apps whole definitions; with the pods at least one
 * @param versions the versions that definitions name, as those do that were read from the history
 * @param rollbackOpen whether it leaves it to the masters whether a failure is rolled back
 */
public record ReleaseRequest(
        List<AppUpdate> apps,
        List<PodDefinition> pods,
        ReleasePolicy policy,
        Map<PathId, Instant> versions,
        List<ReleaseJob> jobs,
        Choices choices,
        boolean rollbackOpen) {
    /**
     * What the query of the request says.
     *
     * @param absent the apps and pods that have left the files that it comes from; their data must not stay behind
     * @param movesHosts whether it may ask for hosts that other apps have, which the caller takes from them afterwards
     */
    public record Choices(OnNewCommit onNewCommit, Set<PathId> absent, boolean movesHosts) {
        /** Of a request without a query. */
        public static final Choices USUAL = new Choices(OnNewCommit.AUTO, Set.of(), false);
    }

    /** What happens to the tasks of an app of which only the commit or the build is new. */
    public enum OnNewCommit {
        /** They stay only where the same is known to run. */
        AUTO,
        /** They are replaced. */
        REPLACE,
        /** They stay. */
        KEEP
    }

    /** Copies the collections. */
    public ReleaseRequest {
        apps = List.copyOf(apps);
        pods = List.copyOf(pods);
        versions = Map.copyOf(versions);
        jobs = List.copyOf(jobs);
    }

    /** Without jobs. */
    public ReleaseRequest(
            List<AppUpdate> apps, List<PodDefinition> pods, ReleasePolicy policy, Map<PathId, Instant> versions) {
        this(apps, pods, policy, versions, List.of(), Choices.USUAL, false);
    }

    /** For definitions that name no version. */
    public ReleaseRequest(List<AppUpdate> apps, ReleasePolicy policy) {
        this(apps, List.of(), policy, Map.of());
    }

    /** Of its apps and pods. */
    public List<PathId> ids() {
        return Stream.concat(apps.stream().map(AppUpdate::id), pods.stream().map(PodDefinition::id))
                .toList();
    }

    /** With jobs that have to succeed first. */
    public ReleaseRequest withJobs(List<ReleaseJob> others) {
        return new ReleaseRequest(apps, pods, policy, versions, others, choices, rollbackOpen);
    }

    /** With the choices that are not part of the body of the request. */
    public ReleaseRequest with(Choices others) {
        return new ReleaseRequest(apps, pods, policy, versions, jobs, others, rollbackOpen);
    }

    ReleaseRequest withRollbackOpen(boolean open) {
        return new ReleaseRequest(apps, pods, policy, versions, jobs, choices, open);
    }
}
