package io.slipway.autoscale.journal;

import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.Core;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The durable state of all autoscaled apps. A record is the whole state of one app. */
public final class AutoscaleCore implements Core<AppRecord> {
    private static final StoredCodec CODEC = new StoredCodec(
                    new JsonCodec(JsonForms.text(PathId.class, PathId::absolute)), "the autoscaler", "v")
            .with("app", Change.class)
            .with("apps", Snapshot.class);

    private record Change(AppRecord app) {}

    private record Snapshot(List<AppRecord> apps) {}

    private final Map<PathId, AppRecord> apps = new TreeMap<>();

    /** The apps that have a record. */
    public Set<PathId> apps() {
        return Set.copyOf(apps.keySet());
    }

    /** The record of an app; an empty one if it has none. */
    public AppRecord of(PathId app) {
        return apps.getOrDefault(app, AppRecord.none(app));
    }

    @Override
    public void apply(AppRecord record) {
        if (record.equals(AppRecord.none(record.app()))) {
            apps.remove(record.app());
        } else {
            apps.put(record.app(), record);
        }
    }

    @Override
    public byte[] encode(AppRecord record) {
        return CODEC.encode(new Change(record));
    }

    @Override
    public AppRecord decode(byte[] bytes) {
        return CODEC.decode(bytes, Change.class).app();
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        Snapshot all = new Snapshot(List.copyOf(apps.values()));
        return () -> CODEC.encode(all);
    }

    @Override
    public void restore(byte[] snapshot) {
        apps.clear();
        if (snapshot.length > 0) {
            CODEC.decode(snapshot, Snapshot.class).apps().forEach(this::apply);
        }
    }
}
