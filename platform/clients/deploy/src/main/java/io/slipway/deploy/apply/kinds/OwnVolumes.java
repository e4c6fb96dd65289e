package io.slipway.deploy.apply.kinds;

import io.slipway.client.Volumes;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volumes that go with pruned workloads. The scheduler's own wiping would also take named volumes that a folder
 * describes, or that lie outside this one.
 */
public record OwnVolumes(Cluster cluster, List<Volumes.Volume> volumes) {
    /** Those that only these workloads have. */
    public static OwnVolumes of(Cluster cluster, List<String> users) {
        List<Volumes.Volume> all = users.isEmpty() ? List.of() : cluster.guard().volumes(cluster.source.path());
        return new OwnVolumes(
                cluster,
                all.stream()
                        .filter(one -> !one.kind().equals("host") && isOwn(one, users, cluster))
                        .toList());
    }

    private static boolean isOwn(Volumes.Volume volume, List<String> users, Cluster cluster) {
        if (volume.names().isEmpty()) {
            return volume.instance().isPresent() && users.contains(volume.app());
        }
        return !volume.users().isEmpty()
                && users.containsAll(volume.users())
                && volume.names().stream()
                        .allMatch(name -> Source.isWithin(name, cluster.source.path())
                                && !cluster.declares(ObjectType.VOLUME.key(name))
                                && cluster.recorded(ObjectType.VOLUME.key(name)).isEmpty()
                                && !isMounted(name, cluster));
    }

    /** Whether the files still have a user for it, such as a renamed app. */
    private static boolean isMounted(String name, Cluster cluster) {
        return cluster.source.objects().stream().anyMatch(object -> {
            String group = (object.is(ObjectType.JOB) ? "/" + object.id().replace('.', '/') : object.id()) + "/..";
            return Stream.of(
                            object.json(),
                            object.json().get("container"),
                            object.json().get("run"))
                    .flatMap(holder -> holder.get("volumes").items().stream())
                    .flatMap(volume -> volume.at("named", "name").text().stream())
                    .anyMatch(given -> Member.resolved(group, given).equals(name));
        });
    }

    /** Tells the user. */
    public void list() {
        cluster.guard().deleting(volumes);
    }

    /** After their users are removed. One that has gone with its team, or has got another user, is left alone. */
    public void delete() {
        Set<String> ids = volumes.stream().map(Volumes.Volume::id).collect(Collectors.toSet());
        if (!ids.isEmpty()) {
            cluster.client.volumes().list(cluster.source.path(), false).volumes().stream()
                    .filter(one -> ids.contains(one.id()) && one.users().isEmpty())
                    .forEach(cluster.client.volumes()::remove);
        }
    }

    /** After a failure. The next run cannot tell whose volumes those of removed workloads were, so it keeps them. */
    public void warnOfRest() {
        if (!volumes.isEmpty()) {
            cluster.warn("the data of workloads that are removed already may be left, and the next run keeps it;"
                    + " 'slipway volume list --orphans' shows it, and 'slipway volume remove' deletes it");
        }
    }
}
