package io.slipway.problems.production;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * What the leader knows about the protection of its cluster.
 *
 * @param specs all apps and pods
 * @param unconfined whether a policy is missing for what admins deploy at a path
 * @param hosts on how many an app has instances
 * @param files the file of an applied folder that declares a workload, by the id of that workload
 */
public record ClusterFacts(
        Masters masters,
        List<Agent> agents,
        Network network,
        Backups backups,
        List<Data> data,
        Receivers receivers,
        List<RunSpec> specs,
        Predicate<PathId> unconfined,
        ToIntFunction<PathId> hosts,
        Map<String, String> files) {

    /**
     * @param secured whether it has TLS and logins
     * @param installed whether an installer manages it, which changes the commands
     */
    public record Masters(int count, boolean secured, boolean installed, boolean encrypted, boolean enforcesPolicies) {}

    /** An agent that answers. */
    public record Agent(String host, boolean enforcesDisk, boolean forwardsLogs) {}

    /** The container network. */
    public record Network(boolean on, boolean encrypted, boolean closesTeams, boolean closesPorts) {}

    /**
     * @param location empty without a schedule
     * @param local whether that is a folder on the leader's own disk
     * @param readBack whether a stored backup of the masters was ever read back
     */
    public record Backups(Optional<String> location, boolean local, boolean volumes, boolean readBack) {}

    /** @param cluster whether one gets the problems that belong to no team */
    public record Receivers(boolean cluster, boolean heartbeat) {}

    /**
     * A place where a workload keeps data.
     *
     * @param name that of a shared volume, or else the app
     * @param ownBackups whether its package writes backups itself
     */
    public record Data(String app, String name, Protection protection, boolean ownBackups) {}

    /** What the backups of volumes do for some data, worst first. */
    public enum Protection {
        /** It is a host path or an external volume. */
        OUT_OF_REACH,
        SWITCHED_OFF,
        NO_BACKUP,
        UNREAD,
        READ_BACK
    }
}
