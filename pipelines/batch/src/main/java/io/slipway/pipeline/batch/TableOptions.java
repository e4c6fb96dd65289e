package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import io.slipway.pipeline.timeseries.storage.installations.InstalledStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a table.
 *
 * @param tags those that get a column; empty for all that are found
 * @param partitions the least number of tasks that read
 * @param pipeline the id of an installation; empty for the usual one
 * @param cassandra the given settings of the store, by the names of their variables
 */
record TableOptions(String metric, List<String> tags, int partitions, String pipeline, Map<String, String> cassandra) {
    private static final String NODES = "CASSANDRA_CONTACT_POINTS";
    private static final String PASSWORD = "CASSANDRA_PASSWORD";
    private static final List<String> NAMES = List.of(
            "metric",
            "pipeline",
            "tags",
            "partitions",
            "cassandra.contact-points",
            "cassandra.datacenter",
            "cassandra.keyspace",
            "cassandra.password");

    /**
     * @param given with names in lower case; {@code path} is the argument of {@code load}
     * @throws IllegalArgumentException with all problems
     */
    static TableOptions of(Map<String, String> given) {
        List<String> problems = new ArrayList<>();
        Map<String, String> cassandra = new HashMap<>();
        given.forEach((name, value) -> {
            if (!NAMES.contains(name) && !name.equals("path")) {
                problems.add("unknown option '" + name + "', expected one of " + String.join(", ", NAMES));
            } else if (name.startsWith("cassandra.")) {
                cassandra.put(name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), value);
            }
        });
        String metric = given.getOrDefault("metric", given.getOrDefault("path", ""));
        if (metric.isEmpty()) {
            problems.add("the option metric is missing, expected a name as in .option(\"metric\", \"crimes\")");
        }
        String partitions = given.getOrDefault("partitions", "8");
        if (!partitions.matches("[1-9][0-9]{0,3}")) {
            problems.add("the option partitions is '" + partitions + "', expected a whole number from 1 to 9999");
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        List<String> tags = Stream.of(given.getOrDefault("tags", "").split(","))
                .map(String::strip)
                .filter(tag -> !tag.isEmpty())
                .distinct()
                .toList();
        return new TableOptions(
                metric, tags, Integer.parseInt(partitions), given.getOrDefault("pipeline", ""), Map.copyOf(cassandra));
    }

    /** Where the points are: by the options, else by the driver's variables, else as the cluster says. */
    StoreAddress address(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        all.putAll(cassandra);
        if (pipeline.isEmpty() && all.containsKey(NODES)) {
            Settings settings = new Settings(new String[0], all);
            StoreAddress address = StoreAddress.from(settings);
            settings.check();
            return address;
        }
        if (!Set.of(PASSWORD).containsAll(cassandra.keySet())) {
            throw new IllegalArgumentException("a pipeline knows its nodes, data centre and keyspace; leave out these"
                    + " options, or give cassandra.contact-points and no pipeline");
        }
        if (!all.containsKey("SLIPWAY_URL")) {
            throw new IllegalArgumentException("cannot look for the pipeline, because this driver has no variable"
                    + " SLIPWAY_URL; set it to the address of a master, or give the option cassandra.contact-points");
        }
        try {
            return InstalledStore.find(pipeline, all.getOrDefault(PASSWORD, ""), environment)
                    .store();
        } catch (StoreException e) {
            throw CassandraAccess.explained(e);
        }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "options of " + metric;
    }
}
