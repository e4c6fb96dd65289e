package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Patroni's configuration: the file of one node, and the part in etcd that all share. Pure. */
final class PatroniConfig {
    static final int LOOP_SECONDS = 2;

    /** Patroni keeps the settings of {@code initdb} in this file. */
    static final String BASE_FILE = "postgresql.base.conf";

    /** Patroni takes these only from etcd. */
    private static final Set<String> SHARED = Set.of(
            "wal_level",
            "max_connections",
            "max_wal_senders",
            "wal_keep_size",
            "max_prepared_transactions",
            "max_locks_per_transaction",
            "track_commit_timestamp",
            "max_replication_slots",
            "max_worker_processes");

    private PatroniConfig() {}

    static Map<String, String> parameters(NodeSettings node) {
        Map<String, String> all = new TreeMap<>(Map.of(
                "shared_buffers", node.memoryMb() / 4 + "MB",
                "effective_cache_size", node.memoryMb() / 2 + "MB",
                "max_wal_size", Math.min(16_384, node.diskMb() / 4) + "MB",
                "max_slot_wal_keep_size", node.diskMb() / 4 + "MB",
                "wal_level", "logical",
                "wal_retrieve_retry_interval", "1s",
                "tcp_keepalives_idle", "60"));
        if (node.tls() != NodeSettings.Tls.OFF) {
            // The paths begin at the data, because each task may see the volume in another place.
            all.putAll(Map.of(
                    "ssl",
                    "on",
                    "ssl_cert_file",
                    "../run/" + Identity.CERTIFICATE,
                    "ssl_key_file",
                    "../run/" + Identity.KEY));
        }
        all.putAll(node.parameters());
        return all;
    }

    /** The parameters as a {@code postgresql.conf}. */
    static String serverFile(NodeSettings node) {
        return lines(parameters(node));
    }

    /** The {@code postgresql.conf} that Patroni would write for a primary, so that it needs no restart. */
    static String primaryFile(NodeSettings node, History history, Places places, boolean archive) {
        Map<String, String> all = parameters(node);
        all.putAll(ofTask(node, places, archive));
        all.putAll(Map.of(
                "listen_addresses",
                node.self().host(),
                "port",
                Integer.toString(node.port("sql")),
                "cluster_name",
                history.id(),
                "wal_log_hints",
                "on"));
        return "include '" + BASE_FILE + "'\n" + lines(all);
    }

    private static Map<String, String> ofTask(NodeSettings node, Places places, boolean archive) {
        return Map.of(
                "unix_socket_directories",
                places.sockets.toString(),
                "archive_timeout",
                node.parameters().getOrDefault("archive_timeout", archive ? "60" : "0"),
                "archive_mode",
                archive ? "on" : "off",
                "archive_command",
                "pgbackrest archive-push %p");
    }

    private static String lines(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(one -> one.getKey() + " = '"
                        + one.getValue().replace("\\", "\\\\").replace("'", "''") + "'\n")
                .collect(Collectors.joining());
    }

    private static Json parameters(NodeSettings node, boolean shared) {
        Map<String, Json> some = new TreeMap<>();
        parameters(node).forEach((name, value) -> some.put(name, Json.of(value)));
        some.keySet().removeIf(name -> SHARED.contains(name) != shared);
        return Json.object(some);
    }

    /** A primary that cannot renew its lease stops before that ends: loop_wait + 2 * retry_timeout is less. */
    static Json shared(NodeSettings node) {
        return Json.object()
                .with("ttl", node.leaseSeconds())
                .with("loop_wait", LOOP_SECONDS)
                .with("retry_timeout", (node.leaseSeconds() - LOOP_SECONDS - 1) / 2)
                .with("primary_start_timeout", node.leaseSeconds())
                .with("max_timelines_history", 100)
                .with("ignore_slots", Json.array(List.of(Json.object().with("type", "logical"))))
                .with(
                        "postgresql",
                        Json.object()
                                .with("use_slots", true)
                                .with("use_pg_rewind", true)
                                .with("parameters", parameters(node, true)));
    }

    /** Commits begin to depend on a replica once there is one, so that a service can grow while it is used. */
    static Json replication(boolean synchronous, int voters, ClusterState state) {
        boolean on = synchronous && voters > 1;
        return Json.object()
                .with("synchronous_mode", on)
                .with(
                        "synchronous_mode_strict",
                        on && (state.isStrict() || !state.synchronous().isEmpty()))
                .with("failsafe_mode", voters == 1);
    }

    /** Patroni copies these slots to the replicas. */
    static Json slots(List<String> databases) {
        Map<String, Json> slots = new TreeMap<>();
        databases.forEach(database -> slots.put(
                database + Accounts.CAPTURE,
                Json.object().with("type", "logical").with("database", database).with("plugin", "pgoutput")));
        return Json.object().with("slots", Json.object(slots));
    }

    /** Where a node has its programs, its data and its Unix socket, which only its own user can reach. */
    record Places(Path server, Path data, Path sockets) {}

    /** It has no section {@code bootstrap}, so Patroni never creates an empty database in place of a lost one. */
    static Json local(NodeSettings node, History history, Places places, String password, boolean archive) {
        String authority = node.file(Identity.AUTHORITY).toString();
        String certificate = node.file(Identity.CERTIFICATE).toString();
        String key = node.file(Identity.KEY).toString();
        Json login = Json.object().with("username", "postgres").with("password", password);
        Map<String, Json> parameters = new TreeMap<>(parameters(node, false).fields());
        ofTask(node, places, archive).forEach((name, value) -> parameters.put(name, Json.of(value)));
        String host = node.tls() == NodeSettings.Tls.REQUIRED ? "hostssl" : "host";
        Json server = listening(node, "sql")
                .with("bin_dir", places.server.toString())
                .with("data_dir", places.data.toString())
                .with("pgpass", node.file("pgpass").toString())
                .with("use_unix_socket", true)
                .with("use_unix_socket_repl", true)
                .with("remove_data_directory_on_rewind_failure", true)
                .with("basebackup", Json.object().with("checkpoint", "fast"))
                .with("authentication", Json.object().with("superuser", login).with("replication", login))
                .with(
                        "pg_hba",
                        Json.texts(List.of(
                                "local all,replication postgres trust",
                                host + " all all all scram-sha-256",
                                host + " replication postgres all scram-sha-256")))
                .with("parameters", Json.object(parameters));
        Json client = Json.object()
                .with("cacert", authority)
                .with("certfile", certificate)
                .with("keyfile", key);
        Json api = listening(node, "patroni")
                .with("cafile", authority)
                .with("certfile", certificate)
                .with("keyfile", key)
                .with("verify_client", "required");
        Json etcd = Json.object()
                .with("hosts", node.address("etcd"))
                .with("use_proxies", true)
                .with("protocol", "https")
                .with("cacert", authority)
                .with("cert", certificate)
                .with("key", key);
        return Json.object()
                .with("scope", history.id())
                .with("name", node.name())
                .with(
                        "log",
                        Json.object()
                                .with("traceback_level", "DEBUG")
                                .with("loggers", Json.object().with("patroni.__main__", "WARNING")))
                .with("watchdog", Json.object().with("mode", "off"))
                .with("restapi", api)
                .with("ctl", client)
                .with("etcd3", etcd)
                .with("postgresql", server);
    }

    private static Json listening(NodeSettings node, String port) {
        return Json.object().with("listen", node.address(port)).with("connect_address", node.address(port));
    }
}
