package io.slipway.universe.cassandra;

/** Renders {@code cassandra.yaml} and {@code cassandra-rackdc.properties} of one node. */
final class CassandraYaml {
    /**
     * Each table is repaired every five days, one node after the other. That must be more often than deletions are
     * forgotten (gc_grace_seconds, ten days).
     */
    private static final String AUTO_REPAIR = """
        auto_repair:
          enabled: true
          global_settings:
            repair_by_keyspace: true
            parallel_repair_count: 1
          repair_type_overrides:
            full:
              enabled: true
              min_repair_interval: 5d
        """;

    private CassandraYaml() {}

    /**
     * @param address the node's IP address
     * @param start the seeds and the copies to choose tokens for
     * @param data the persistent data folder
     * @param autoRepair {@link AutoRepair} of the cluster
     */
    static String render(NodeSettings node, String address, Membership.Start start, String data, boolean autoRepair) {
        String all = String.join(
                "\n",
                "cluster_name: " + quoted(node.appId()),
                "num_tokens: " + node.tokens(),
                "allocate_tokens_for_local_replication_factor: " + start.tokenCopies(),
                "partitioner: org.apache.cassandra.dht.Murmur3Partitioner",
                "endpoint_snitch: GossipingPropertyFileSnitch",
                "seed_provider:",
                "  - class_name: org.apache.cassandra.locator.SimpleSeedProvider",
                "    parameters: [ { seeds: " + quoted(String.join(",", start.seeds())) + " } ]",
                "listen_address: " + quoted(address),
                "rpc_address: " + quoted(address),
                "storage_port: " + node.storagePort(),
                "native_transport_port: " + node.cqlPort(),
                // A write is acknowledged once it is on disk. Writers share a sync, so many of them must run at once.
                "commitlog_sync: group",
                "commitlog_sync_group_window: 10ms",
                "commitlog_segment_size: 8MiB",
                "commitlog_total_space: 256MiB",
                "concurrent_reads: 8",
                "concurrent_writes: 128",
                "concurrent_counter_writes: 8",
                "memtable_heap_space: " + node.heapMb() / 4 + "MiB",
                "memtable_offheap_space: " + node.heapMb() / 4 + "MiB",
                "file_cache_size: " + Math.max(32, node.heapMb() / 8) + "MiB",
                "networking_cache_size: 16MiB",
                "key_cache_size: " + Math.max(8, node.heapMb() / 20) + "MiB",
                "counter_cache_size: 2MiB",
                "batch_size_warn_threshold: 64KiB",
                "batch_size_fail_threshold: 640KiB",
                "data_file_directories: [ " + quoted(data + "/data") + " ]",
                "commitlog_directory: " + quoted(data + "/commitlog"),
                "hints_directory: " + quoted(data + "/hints"),
                // Restarts wait for missed writes, which they only see in files.
                "hints_flush_period: 1000ms",
                "saved_caches_directory: " + quoted(data + "/saved_caches"),
                "cdc_raw_directory: " + quoted(data + "/cdc_raw"),
                "sstable:",
                "  selected_format: bti",
                "storage_compatibility_mode: NONE",
                "");
        return autoRepair ? all + AUTO_REPAIR : all;
    }

    /** Lets only those who have the key in this PEM file use the storage port, which reaches all data. */
    static String nodeTls(String file) {
        return """
            server_encryption_options:
              internode_encryption: all
              optional: false
              require_client_auth: true
              ssl_context_factory:
                class_name: org.apache.cassandra.security.PEMBasedSslContextFactory
              keystore: %1$s
              truststore: %1$s
            """.formatted(quoted(file));
    }

    /** The rack and the data centre, for the snitch. */
    static String rackProperties(NodeSettings node, String rack) {
        return "dc=" + node.datacenter() + "\nrack=" + rack + "\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
