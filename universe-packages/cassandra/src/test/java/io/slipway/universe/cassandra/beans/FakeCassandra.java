package io.slipway.universe.cassandra.beans;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** MBeans with the names and signatures of Cassandra 5.0.9, and a state that tests set. */
public final class FakeCassandra {
    /** The calls that change something, as {@code name(arguments)}. */
    public final List<String> calls = new CopyOnWriteArrayList<>();

    /** What {@code OperationMode} returns. */
    public volatile String mode = "NORMAL";

    /** The "non-system" keyspaces. */
    public volatile List<String> keyspaces = List.of("shop", "system_auth");

    /** The ids of the members. */
    public volatile Map<String, String> members = Map.of("10.0.0.1:7000", "a", "10.0.0.2:7000", "b");
    /** The replicas of each keyspace. */
    public volatile int replicas = 2;
    /** Members that do not answer. */
    public volatile List<String> unreachable = List.of();

    /** Members that join. */
    public volatile List<String> joining = List.of();

    /** The status of cleanups and upgrades; throws for failures. */
    public volatile Function<String, Integer> status = table -> 0;

    /** The status of repairs. */
    public volatile List<String> repair = List.of("COMPLETED");

    /** Nodes by the version that they run. */
    public volatile Map<String, List<String>> versions = Map.of("5.0.9", List.of("10.0.0.1:7000"));

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final Path folder;

    /** @param folder for the files of tables */
    public FakeCassandra(Path folder) {
        this.folder = folder;
        register(StorageService.NAME, new Storage(), StorageMBean.class);
        GossiperMBean gossiper = () -> versions;
        register("org.apache.cassandra.net:type=Gossiper", gossiper, GossiperMBean.class);
        register("org.apache.cassandra.db:type=CompactionManager", new Compactions(), CompactionsMBean.class);
    }

    /** Adds a table with files of these sizes. */
    public void table(String keyspace, String name, int... sizes) throws IOException {
        Path files = Files.createDirectories(folder.resolve(keyspace).resolve(name + "-1"));
        for (int i = 0; i < sizes.length; i++) {
            Files.write(files.resolve("da-" + i + "-bti-Data.db"), new byte[sizes[i]]);
        }
        TableMBean table = () -> List.of(files.toString());
        register(Tables.bean(new Table(keyspace, name)), table, TableMBean.class);
    }

    /** Access to these MBeans. */
    public MBeans beans() {
        return new MBeans(server);
    }

    private <T> void register(String name, T bean, Class<T> type) {
        try {
            server.registerMBean(new StandardMBean(bean, type), new ObjectName(name));
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A part of {@code ColumnFamilyStoreMBean}. */
    public interface TableMBean {
        /** Folders with its files. */
        List<String> getDataPaths();
    }

    /** A part of {@code CompactionManagerMBean}. */
    public interface CompactionsMBean {
        /** Compactions that run. */
        List<Map<String, String>> getCompactions();

        /** Stops those of a kind. */
        void stopCompaction(String kind);
    }

    /** A part of {@code GossiperMBean}. */
    public interface GossiperMBean {
        /** Nodes by version. */
        Map<String, List<String>> getReleaseVersionsWithPort();
    }

    /** A part of {@code StorageServiceMBean}. */
    public interface StorageMBean {
        String getOperationMode();

        String getReleaseVersion();

        Map<String, String> getEndpointWithPortToHostId();

        String getKeyspaceReplicationInfo(String keyspace);

        List<String> getUnreachableNodesWithPort();

        List<String> getJoiningNodesWithPort();

        List<String> getLeavingNodesWithPort();

        List<String> getMovingNodesWithPort();

        List<String> getNonLocalStrategyKeyspaces();

        List<String> getNonSystemKeyspaces();

        int forceKeyspaceCleanup(String keyspace, String... tables);

        int forceKeyspaceCleanup(int jobs, String keyspace, String... tables);

        int upgradeSSTables(String keyspace, boolean excludeCurrent, int jobs, String... tables);

        void forceKeyspaceCompaction(boolean split, String keyspace, String... tables);

        void forceKeyspaceFlush(String keyspace, String... tables);

        int repairAsync(String keyspace, Map<String, String> options);

        List<String> getParentRepairStatus(int command);

        void forceTerminateAllRepairSessions();

        void takeSnapshot(String tag, String... keyspaces);

        void takeSnapshot(String tag, Map<String, String> options, String... entities);

        void clearSnapshot(String tag, String... keyspaces);

        void clearSnapshot(Map<String, Object> options, String tag, String... keyspaces);

        long trueSnapshotsSize();
    }

    private final class Compactions implements CompactionsMBean {
        @Override
        public List<Map<String, String>> getCompactions() {
            return List.of();
        }

        @Override
        public void stopCompaction(String kind) {
            calls.add("stopCompaction(" + kind + ")");
        }
    }

    private final class Storage implements StorageMBean {
        private final Map<String, Integer> snapshots = new TreeMap<>();

        private int rewrite(String call, String keyspace, String... tables) {
            calls.add(call + "(" + keyspace + "," + String.join(",", tables) + ")");
            return status.apply(keyspace + "." + tables[0]);
        }

        @Override
        public String getOperationMode() {
            return mode;
        }

        @Override
        public Map<String, String> getEndpointWithPortToHostId() {
            return members;
        }

        @Override
        public String getKeyspaceReplicationInfo(String keyspace) {
            return "NetworkTopologyStrategy {datacenter1=" + replicas + "}";
        }

        @Override
        public String getReleaseVersion() {
            return "5.0.9";
        }

        @Override
        public List<String> getUnreachableNodesWithPort() {
            return unreachable;
        }

        @Override
        public List<String> getJoiningNodesWithPort() {
            return joining;
        }

        @Override
        public List<String> getLeavingNodesWithPort() {
            return List.of();
        }

        @Override
        public List<String> getMovingNodesWithPort() {
            return List.of();
        }

        @Override
        public List<String> getNonLocalStrategyKeyspaces() {
            return List.of("system_auth", "shop");
        }

        @Override
        public List<String> getNonSystemKeyspaces() {
            return keyspaces;
        }

        @Override
        public int forceKeyspaceCleanup(String keyspace, String... tables) {
            throw new AssertionError("without jobs");
        }

        @Override
        public int forceKeyspaceCleanup(int jobs, String keyspace, String... tables) {
            return rewrite("cleanup", keyspace, tables);
        }

        @Override
        public int upgradeSSTables(String keyspace, boolean excludeCurrent, int jobs, String... tables) {
            return rewrite("upgrade", keyspace, tables);
        }

        @Override
        public void forceKeyspaceCompaction(boolean split, String keyspace, String... tables) {
            int unused = rewrite("compact", keyspace, tables);
        }

        @Override
        public void forceKeyspaceFlush(String keyspace, String... tables) {
            calls.add("flush(" + keyspace + ")");
        }

        @Override
        public int repairAsync(String keyspace, Map<String, String> options) {
            calls.add("repair(" + keyspace + "," + new TreeMap<>(options) + ")");
            return 7;
        }

        @Override
        public List<String> getParentRepairStatus(int command) {
            return command == 7 ? repair : List.of();
        }

        @Override
        public void forceTerminateAllRepairSessions() {
            calls.add("stopRepairs");
        }

        @Override
        public void takeSnapshot(String tag, String... keyspaces) {
            throw new AssertionError("without options");
        }

        @Override
        public void takeSnapshot(String tag, Map<String, String> options, String... entities) {
            if (snapshots.putIfAbsent(tag, 1000) != null) {
                throw new IllegalStateException("Snapshot " + tag + " already exists.");
            }
            calls.add("snapshot(" + tag + "," + options + "," + Arrays.asList(entities) + ")");
        }

        @Override
        public void clearSnapshot(String tag, String... keyspaces) {
            throw new AssertionError("without options");
        }

        @Override
        public void clearSnapshot(Map<String, Object> options, String tag, String... keyspaces) {
            if (tag.isEmpty()) {
                snapshots.clear();
            } else {
                snapshots.remove(tag);
            }
        }

        @Override
        public long trueSnapshotsSize() {
            return snapshots.values().stream().mapToLong(Integer::longValue).sum();
        }
    }
}
