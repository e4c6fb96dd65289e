package io.slipway.marathonapi;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Asks for new versions of apps to be brought live.
 *
 * @param apps whole definitions; with the pods at least one
 * @param versions the versions that definitions name, as those do that were read from the history
 */
public record ReleaseRequest(
        List<AppUpdate> apps,
        List<PodDefinition> pods,
        ReleasePolicy policy,
        Map<PathId, Instant> versions,
        List<ReleaseJob> jobs) {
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
        this(apps, pods, policy, versions, List.of());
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
        return new ReleaseRequest(apps, pods, policy, versions, others);
    }
}
