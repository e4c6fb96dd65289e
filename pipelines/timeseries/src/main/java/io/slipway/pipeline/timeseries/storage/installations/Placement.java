package io.slipway.pipeline.timeseries.storage.installations;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.Cassandra;
import io.slipway.pipeline.timeseries.storage.cassandra.InstallationTable;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.runtime.files.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the keyspace and the consumer group of an installation. Its first start chooses them and
 * {@linkplain Registration records} them; other programs wait for that.
 *
 * @param name the id of the installation; empty outside a package
 * @param given the address in the settings
 * @param ownKeyspace whether a new installation gets a keyspace that is named after it, instead of the given one
 * @param ownGroup whether a new keyspace gets a consumer group that is named after it
 */
public record Placement(String name, StoreAddress given, boolean ownKeyspace, boolean ownGroup) {
    static final String OWN_NAMES = "OWN_NAMES";
    static final String KEYSPACE = "keyspace";

    private static final String DEFAULT = "timeseries";
    private static final String DEFAULT_GROUP = "timeseries-sink";

    /** Reads {@code OWN_NAMES}, the address of the store, and the task's labels. */
    public static Placement from(Settings settings, Map<String, String> environment) {
        String name = ClusterPipelines.ownName(environment);
        List<String> own = settings.list(OWN_NAMES);
        return new Placement(
                name,
                StoreAddress.from(settings),
                own.contains(KEYSPACE) && !name.isEmpty() && !name.equals("/" + DEFAULT),
                own.contains("group"));
    }

    /** The keyspace that is named after an installation: at most 48 characters, and different for each. */
    static String keyspaceOf(String name) {
        String plain = name.substring(1).replaceAll("[^a-z0-9]", "_");
        return DEFAULT + "_"
                + (name.matches("/[a-z0-9-]{1,37}")
                        ? plain
                        : plain.substring(0, Math.min(plain.length(), 28)) + "_"
                                + Sha256.of(name).substring(0, 8));
    }

    private StoreAddress own() {
        return new StoreAddress(given.contactPoints(), given.datacenter(), keyspaceOf(name), given.password());
    }

    /** The keyspace that has recorded this installation, else a new one. */
    public StoreAddress choose(Cassandra cassandra) {
        return ownKeyspace ? recorded(cassandra.keyspace(own())).orElseGet(this::own) : given;
    }

    private Optional<StoreAddress> recorded(Keyspace cassandra) {
        return Stream.of(own(), given)
                .filter(store -> cassandra.installations(store.keyspace()).contains(name))
                .findFirst();
    }

    /**
     * Where the points are.
     *
     * @throws StoreException until the pipeline has chosen
     */
    public StoreAddress store(Cassandra cassandra) {
        return ownKeyspace ? recorded(cassandra.keyspace(own())).orElseThrow(this::notCreated) : given;
    }

    /** As {@link #store(Cassandra)}, with a connection of its own if it needs one. */
    public StoreAddress store() {
        try (var cassandra = new Cassandra()) {
            return store(cassandra);
        }
    }

    /**
     * The consumer group. Its offsets say what a keyspace has got, so it follows the keyspace.
     *
     * @throws StoreException until the keyspace has its tables
     */
    public String group(Keyspace keyspace) {
        String store = keyspace.address().keyspace();
        if (!ownGroup || store.equals(DEFAULT)) {
            return DEFAULT_GROUP;
        }
        InstallationTable table = keyspace.installations();
        if (!table.isMigrated()) {
            throw notCreated();
        }
        return table.isSeparate() ? DEFAULT_GROUP + "-" + store : DEFAULT_GROUP;
    }

    private StoreException notCreated() {
        return new StoreException(
                StoreException.Kind.RETRY,
                "the pipeline " + name + " has not created its keyspace yet",
                new IllegalStateException("no keyspace"));
    }
}
