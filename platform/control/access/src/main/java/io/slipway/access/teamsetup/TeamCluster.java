package io.slipway.access.teamsetup;

import io.slipway.access.disk.DiskUse;
import io.slipway.access.teams.Team;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The parts of teams that the master and the schedulers keep. Every change can be repeated. The futures fail with
 * {@link io.slipway.marathonapi.ApiError} if one is refused, and on a master that does not lead.
 */
public interface TeamCluster {
    /** Amounts by the name of a resource, as in {@code /mesos/roles}; mem and disk in MiB. */
    record Quota(Map<String, Double> limit, Map<String, Double> guarantee, Map<String, Double> consumed) {
        /** What a team's quota can name. */
        public static final List<String> RESOURCES =
                List.of("cpus", "mem", "disk", "gpus", "cpus_revocable", "mem_revocable");

        /** No limit, no guarantee and no use. */
        public static final Quota NONE = new Quota(Map.of(), Map.of(), Map.of());
    }

    /**
     * What the cluster has at one moment.
     *
     * @param volumes the apps and pods with persistent volumes, also deleted ones
     * @param quotas by role
     * @param active by role, in words: its tasks, and the frameworks and volumes that the schedulers do not know
     * @param sites by the name of a team, all nodes with what it has there
     */
    record Inventory(
            Group root,
            List<PathId> jobs,
            List<PathId> volumes,
            Function<String, Quota> quotas,
            Function<String, List<String>> active,
            Function<String, List<Site>> sites) {
        List<RunSpec> specs(Team team) {
            return root.group(team.path()).stream().flatMap(Group::allRunSpecs).toList();
        }

        List<PathId> jobs(Team team) {
            PathId path = team.path();
            return jobs.stream().filter(job -> job.isWithin(path)).toList();
        }
    }

    /**
     * A node as one team sees it.
     *
     * @param pool empty if it is in none
     * @param tasks the workloads of the team that run there
     * @param volumes the workloads and groups of the team that have data there
     * @param others the top-level names of all other tasks there, without those that run on every node
     */
    record Site(String host, String pool, List<PathId> tasks, List<PathId> volumes, List<String> others) {}

    CompletableFuture<Inventory> inventory();

    /** Returns the last measurement of a team's volumes; empty if it has no limit for disk. */
    Optional<DiskUse> disk(String team);

    /** All groups; empty unless this master leads. */
    Optional<Group> groups();

    /** Makes a top-level group enforce its role, and creates it if it is missing. */
    CompletableFuture<Void> enforceRole(PathId group);

    /** Removes a group that has neither definitions nor tasks, and destroys the volumes that are left below it. */
    CompletableFuture<Void> removeGroup(PathId group);

    /** @param force also below the present use, or above the resources of the cluster */
    CompletableFuture<Void> setQuota(String role, Quota quota, boolean force);
}
