package io.slipway.universe.postgresql;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The plan {@code restore}. It recovers a backup beside the running database, and only then makes that the new {@link
 * History} of all nodes. So one that fails changes nothing.
 */
record Restore(
        DataFolders folders,
        Role role,
        Etcd etcd,
        BackRest backRest,
        Sql sql,
        Upkeep upkeep,
        SlipwayClient cluster,
        Clock clock) {
    private static final Set<String> VALUES = Set.of("time", "backup", "history", "from", "pod");
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long WAL_ROOM_MB = 256;

    /** Only in the name of a socket. */
    private static final int PORT = 1;

    /** PostgreSQL takes all exit codes up to 125 for the end of the archive. */
    private static final String FETCH = "pgbackrest archive-get %f \"%p\" || exit $(($? == 1 ? 1 : 126))";

    String run(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        String own = folders.node().service();
        String from = values.getOrDefault("from", own).replaceFirst("^/", "");
        if (!VALUES.containsAll(values.keySet()) || !from.matches("[a-z0-9-]+(/[a-z0-9-]+)*")) {
            throw new IllegalArgumentException(
                    "got " + values + ", expected time, backup or history, and optionally from=SERVICE");
        }
        Catalog.Target target = backRest.catalog(from).target(values, clock.now());
        History before = role.fresh().history();
        History next = before.next(clock.now(), target.base().history().version());
        progress.report(0, 2, "stages");
        archiveLatest();
        try {
            prepare(from, target, before, next);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        archiveLatest();
        if (!etcd.replace(History.KEY, Optional.of(before.text()), next.text())) {
            throw new IllegalStateException("another restore has ended meanwhile; this one has changed nothing");
        }
        progress.report(1, 2, "stages");
        Retry.every(POLL)
                .await(() -> role.state()
                                .filter(state -> state.history().equals(next))
                                .isPresent()
                        && upkeep.isReady());
        Retry.every(POLL).within(clock, Duration.ofMinutes(1)).await(this::isSeenAsHealthy);
        return "restored from the backup " + target.base().name() + "; the data before is the history " + before.id();
    }

    /** Commands and virtual IPs only use the node once its next health check has passed. */
    private boolean isSeenAsHealthy() {
        NodeSettings node = folders.node();
        try {
            return cluster.apps().get(node.app()).tasks().stream()
                    .anyMatch(task -> task.instanceIndex() == node.self().index()
                            && task.healthy().orElse(false));
        } catch (ClientException e) {
            return false; // the masters elect a leader
        }
    }

    private void archiveLatest() throws InterruptedException {
        try {
            ClusterState state = role.fresh();
            String file = sql.atPrimary(state, Sql.COMMIT_NOW + " SELECT pg_walfile_name(pg_switch_wal() - 1);")
                    .get(1);
            String waiting = "SELECT name FROM pg_ls_archive_statusdir() WHERE name = " + Sql.text(file + ".ready");
            Retry.every(POLL)
                    .within(clock, Duration.ofMinutes(1))
                    .await(() -> sql.atPrimary(state, waiting).isEmpty());
        } catch (IllegalStateException e) {
            System.err.println("restoring without the newest WAL: " + e.getMessage());
        }
    }

    private void prepare(String from, Catalog.Target target, History before, History next)
            throws IOException, InterruptedException {
        Predicate<String> unfinished = id -> id.compareTo(before.id()) > 0;
        folders.delete(unfinished);
        requireRoom(
                target.base().dataBytes(),
                Files.getFileStore(folders.node().volume()).getUsableSpace());
        Path data = folders.of(next);
        try {
            backRest.run(
                    from,
                    target.base().history().id(),
                    data,
                    "restore",
                    "--set=" + target.base().name());
            Path settings = data.resolve("postgresql.auto.conf");
            Files.write(
                    settings,
                    Files.readAllLines(settings).stream()
                            .filter(line -> !line.matches("(restore_command|recovery_|# Recovery).*"))
                            .toList());
            Files.deleteIfExists(data.resolve("patroni.dynamic.json"));
            recover(from, target, next);
        } catch (IOException | InterruptedException | RuntimeException e) {
            folders.delete(unfinished);
            throw e;
        }
    }

    /** A full disk would stop the running database. */
    static void requireRoom(long dataBytes, long freeBytes) {
        long neededMb = (dataBytes >> 20) + WAL_ROOM_MB;
        if (neededMb > freeBytes >> 20) {
            throw new IllegalStateException(
                    "the restore needs " + neededMb + " MB beside the present data, and the disk has "
                            + (freeBytes >> 20) + " MB free. Make room, or restore into a new service");
        }
    }

    private void recover(String from, Catalog.Target target, History next) throws IOException, InterruptedException {
        NodeSettings node = folders.node();
        Path access = Files.writeString(node.file("restore-hba.conf"), "local all postgres trust\n");
        List<String> command = new ArrayList<>(List.of(
                folders.programs().server(next.version()) + "/postgres",
                "-D",
                folders.of(next).toString()));
        Stream.concat(
                        target.settings().stream(),
                        Stream.of(
                                "config_file=" + node.file("postgresql.conf"),
                                "hba_file=" + access,
                                "listen_addresses=",
                                "port=" + PORT,
                                "unix_socket_directories=" + sql.sockets(),
                                "shared_buffers=32MB",
                                "hot_standby=off",
                                "archive_mode=off",
                                "wal_log_hints=on",
                                "max_logical_replication_workers=0",
                                "recovery_target_action=promote",
                                "restore_command=" + FETCH))
                .forEach(setting -> command.add("--" + setting));
        String history = target.base().history().id();
        Process server = folders.programs().start(command, backRest.variables(from, history, folders.of(next)));
        try {
            Retry.every(POLL).await(() -> !server.isAlive() || folders.serves(next));
            if (!server.isAlive()) {
                throw new IllegalStateException(
                        "the recovery did not reach its target, and nothing was changed; the log of " + node.name()
                                + " says why. If the archive ends before that time, -p history=" + history
                                + " restores all of it");
            }
            sql.at(sql.sockets() + ":" + PORT, "ALTER ROLE postgres PASSWORD " + Sql.text(sql.password()));
        } finally {
            Programs.stop(server, Duration.ofMinutes(10));
        }
    }
}
