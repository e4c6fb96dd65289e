package io.slipway.deploy.apply.kinds;

import io.slipway.client.Folders;
import io.slipway.client.Volumes;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volumes that go with pruned workloads. The scheduler's own wiping would also take named volumes that a folder
 * describes, or that lie outside this one.
 */
public record OwnVolumes(Cluster cluster, List<Volumes.Volume> volumes) {
    /** The note of a record with the volumes of its object, from before that was removed. */
    public static final String NOTE = "wipes";

    /**
     * Those that only these workloads have, and those that an interrupted run has left.
     *
     * @param removed the records of what is pruned
     */
    public static OwnVolumes of(Cluster cluster, List<String> users, List<Folders.Item> removed) {
        Set<String> noted = removed.stream()
                .flatMap(item -> Stream.of(item.notes().getOrDefault(NOTE, "").split(" ")))
                .filter(mark -> !mark.isEmpty())
                .collect(Collectors.toSet());
        List<Volumes.Volume> all =
                users.isEmpty() && noted.isEmpty() ? List.of() : cluster.guard().volumes(cluster.source.path());
        return new OwnVolumes(
                cluster,
                all.stream()
                        .filter(one -> !one.kind().equals("host")
                                && (isOwn(one, users) || (one.users().isEmpty() && noted.contains(mark(one))))
                                && isFree(one, cluster))
                        .toList());
    }

    private static boolean isOwn(Volumes.Volume volume, List<String> users) {
        return volume.names().isEmpty()
                ? volume.instance().isPresent() && users.contains(volume.app())
                : !volume.users().isEmpty() && users.containsAll(volume.users());
    }

    private static boolean isFree(Volumes.Volume volume, Cluster cluster) {
        return volume.names().stream()
                .allMatch(name -> Source.isWithin(name, cluster.source.path())
                        && !cluster.declares(ObjectType.VOLUME.key(name))
                        && cluster.recorded(ObjectType.VOLUME.key(name)).isEmpty()
                        && !isMounted(name, cluster));
    }

    private static String mark(Volumes.Volume volume) {
        return Declared.digest(volume.id());
    }

    /** The {@link #NOTE} for the object with these users; empty if none of the volumes is theirs. */
    public String note(List<String> users) {
        return volumes.stream()
                .filter(one -> users.contains(one.app()) || !Collections.disjoint(users, one.users()))
                .map(OwnVolumes::mark)
                .collect(Collectors.joining(" "));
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
}
