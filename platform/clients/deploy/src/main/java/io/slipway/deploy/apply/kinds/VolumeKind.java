package io.slipway.deploy.apply.kinds;

import io.slipway.client.Volumes;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.watch.TransferWatch;
import io.slipway.marathonapi.NamedVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Named volumes. */
final class VolumeKind extends ObjectKind {
    private final Supplier<List<Volumes.Volume>> volumes = cluster.reads.of(
            () -> client.volumes().list(cluster.source.path(), false).volumes());

    VolumeKind(Cluster cluster) {
        super(ObjectType.VOLUME, cluster);
    }

    private Stream<Volumes.Volume> named(String name) {
        return volumes.get().stream().filter(one -> one.names().contains(name));
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        volumes.get().forEach(volume -> volume.names().forEach(name -> all.put(name, Json.object())));
        return all;
    }

    @Override
    Json wanted(Declared object, Json present) {
        if (!NamedVolume.isValid(object.id())) {
            throw object.wrong("expected a group and a name, such as /shop/uploads");
        }
        return present.isMissing() ? only(object.json(), "node") : present;
    }

    @Override
    void write(Step step) {
        Optional<String> node = step.after().get("node").text();
        try (TransferWatch watch = new TransferWatch(
                cluster.caller, client.volumes().create(step.object().id(), node, Optional.empty(), false))) {
            watch.finish();
        }
    }

    /** The others are created by their users, on nodes where those can run. */
    @Override
    public Map<String, Json> export() {
        Map<String, Json> unused = new TreeMap<>(all());
        unused.keySet()
                .removeIf(name -> named(name).anyMatch(one -> !one.users().isEmpty()));
        return unused;
    }

    @Override
    public void remove(String id, boolean wipe) {
        named(id).forEach(client.volumes()::remove);
    }

    @Override
    public boolean isData() {
        return true;
    }

    @Override
    public void listData(String id) {
        cluster.guard()
                .deleting(cluster.guard().volumes(Volumes.groupOf(id)).stream()
                        .filter(one -> one.names().contains(id))
                        .toList());
    }
}
