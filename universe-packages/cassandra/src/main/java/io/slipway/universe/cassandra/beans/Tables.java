package io.slipway.universe.cassandra.beans;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The tables of this node with their files. Thread-safe. */
public record Tables(MBeans beans) {
    private static final String COMPACTIONS = "org.apache.cassandra.db:type=CompactionManager";

    /** Cassandra's keyspaces that it lists among the "non-system" ones. Clients may use similar names. */
    private static final Set<String> OWN_KEYSPACES = Set.of("system_auth", "system_distributed", "system_traces");

    /** The name of a table's MBean. */
    public static String bean(Table table) {
        return "org.apache.cassandra.db:type=Tables,keyspace=" + table.keyspace() + ",table=" + table.name();
    }

    /** Keyspaces that are stored on several nodes: those of clients, and some of Cassandra's own. */
    public List<String> sharedKeyspaces() {
        return beans.texts(StorageService.NAME, "NonLocalStrategyKeyspaces").stream()
                .sorted()
                .toList();
    }

    /** Keyspaces that clients have created. */
    public List<String> clientKeyspaces() {
        return beans.texts(StorageService.NAME, "NonSystemKeyspaces").stream()
                .filter(name -> !OWN_KEYSPACES.contains(name))
                .sorted()
                .toList();
    }

    /** The tables of keyspaces, in a fixed order. */
    public List<Table> of(List<String> keyspaces) {
        return beans.names("org.apache.cassandra.db:type=Tables,*").stream()
                .map(name -> new Table(name.getKeyProperty("keyspace"), name.getKeyProperty("table")))
                .filter(table -> keyspaces.contains(table.keyspace()))
                .sorted()
                .toList();
    }

    /** Sizes of the table's data files. */
    public List<Long> fileSizes(Table table) {
        List<Long> sizes = new ArrayList<>();
        for (String path : beans.texts(bean(table), "DataPaths")) {
            Path folder = Path.of(path);
            if (Files.notExists(folder)) {
                continue;
            }
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file :
                        files.filter(f -> f.toString().endsWith("-Data.db")).toList()) {
                    if (Files.exists(file)) { // a compaction may just have deleted it
                        sizes.add(file.toFile().length());
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the files of " + table + ": " + e.getMessage(), e);
            }
        }
        return sizes;
    }

    /** The size of the table's data. */
    public long bytes(Table table) {
        return fileSizes(table).stream().mapToLong(Long::longValue).sum();
    }

    /** Bytes that compactions of this table have processed so far. */
    public long processed(Table table) {
        long bytes = 0;
        for (Object each : (List<?>) beans.get(COMPACTIONS, "Compactions")) {
            Map<?, ?> compaction = (Map<?, ?>) each;
            if (table.keyspace().equals(compaction.get("keyspace"))
                    && table.name().equals(compaction.get("columnfamily"))
                    && "bytes".equals(compaction.get("unit"))) {
                bytes += Long.parseLong(String.valueOf(compaction.get("completed")));
            }
        }
        return bytes;
    }

    /**
     * Stops compactions.
     *
     * @param kind such as {@code CLEANUP}
     */
    public void stop(String kind) {
        Object unused = beans.call(COMPACTIONS, "stopCompaction", kind);
    }
}
