package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This node's Patroni, which starts, promotes and demotes PostgreSQL. Thread-safe. */
final class Patroni {
    private static final Duration CALL_LIMIT = Duration.ofMinutes(2);

    /** An agent that stops its tasks waits for a minute. A server that is stopped at once recovers from its WAL. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(35);

    /** One that stays away from a working etcd for so long hangs. */
    private static final int SILENT_ROUNDS_MAX = 60;

    private final NodeSettings node;
    private final Programs programs;
    private final DataFolders folders;
    private final Etcd etcd;
    private final Sql sql;
    private final BackRest backRest;

    private volatile @Nullable Process process;
    private @Nullable History history;
    private boolean held;
    private int silentRounds;

    Patroni(DataFolders folders, Etcd etcd, Sql sql, BackRest backRest) {
        this.node = folders.node();
        this.programs = folders.programs();
        this.folders = folders;
        this.etcd = etcd;
        this.sql = sql;
        this.backRest = backRest;
    }

    /** Patroni would only warn of a wrong parameter, and leave it out. */
    void checkParameters() throws IOException {
        Path server =
                folders.last().map(last -> programs.server(last.version())).orElseGet(programs::server);
        Files.writeString(node.file("postgresql.conf"), PatroniConfig.serverFile(node));
        try {
            programs.run(server + "/postgres", "-D", node.file("").toString(), "-C", "port");
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "correct the option postgresql.parameters: "
                            + String.valueOf(e.getMessage())
                                    .replaceFirst(".*?LOG: (.*?)( in file| \\S+ \\S+ \\S+ \\S+ FATAL).*", "$1"),
                    e);
        }
    }

    /** Runs it for the present history. */
    synchronized void follow(ClusterState state) throws IOException {
        History wanted = state.history();
        silentRounds = state.members().containsKey(node.name()) ? 0 : silentRounds + 1;
        Process running = process;
        if (held
                || (wanted.equals(history)
                        && running != null
                        && running.isAlive()
                        && silentRounds < SILENT_ROUNDS_MAX)) {
            return;
        }
        silentRounds = 0;
        stop(Duration.ofSeconds(node.leaseSeconds()));
        if (state.earlierLeader()) {
            throw new IllegalStateException("waiting until the primary from before the restore has stopped");
        }
        if (!folders.has(wanted)
                && state.primary().isPresent()
                && !state.leader().equals(node.name())) {
            folders.delete(wanted.id()::equals); // an interrupted copy
        }
        folders.use(wanted);
        etcd.merge(wanted.key("config"), PatroniConfig.shared(node));
        PatroniConfig.Places places =
                new PatroniConfig.Places(programs.server(wanted.version()), folders.of(wanted), sql.sockets());
        Path file = node.file("patroni.yml");
        WholeFile.replacePrivate(
                file,
                PatroniConfig.local(node, wanted, places, sql.password(), backRest.isOn())
                        .pretty());
        process = programs.start(
                List.of("patroni", file.toString()),
                backRest.variables(node.service(), wanted.id(), folders.of(wanted)));
        history = wanted;
    }

    /** Stops it until {@link #release}. A primary hands over to a replica. */
    synchronized void hold() {
        held = true;
        stop(STOP_LIMIT);
    }

    synchronized void release() {
        held = false;
    }

    /** Also stops a server that Patroni has left behind, because nothing would demote it. */
    synchronized void stop(Duration limit) {
        Programs.stop(process, limit);
        process = null;
        History last = history;
        history = null;
        if (last != null) {
            stopServer(last);
        }
    }

    /** Ends it and its server at once, also while another thread waits for them. It is started again. */
    void kill(History served) {
        Optional.ofNullable(process).ifPresent(Process::destroyForcibly);
        stopServer(served);
    }

    private void stopServer(History served) {
        if (folders.runs(served)) {
            programs.run(
                    programs.server(served.version()) + "/pg_ctl",
                    "stop",
                    "-m",
                    "immediate",
                    "-D",
                    folders.of(served).toString());
        }
    }

    /** Returns the new primary. */
    String switchover(ClusterState state) {
        String next = state.successors().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no replica can take over; that needs node.count=3 and one that is in sync"));
        call(
                "switchover",
                Json.object().with("leader", state.requirePrimary().name()).with("candidate", next));
        return next;
    }

    /** Replaces this replica's data by a new copy. */
    void reinitialize() {
        call("reinitialize", Json.object());
    }

    private void call(String path, Json body) {
        etcd.calls().post("https://" + node.address("patroni") + "/" + path, body, CALL_LIMIT);
    }
}
