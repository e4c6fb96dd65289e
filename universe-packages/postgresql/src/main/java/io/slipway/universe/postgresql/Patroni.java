package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This node's Patroni, which starts, promotes and demotes PostgreSQL. Thread-safe. */
final class Patroni {
    private static final Duration CALL_LIMIT = Duration.ofMinutes(2);

    /** An agent that stops its tasks waits for a minute. A server that is stopped at once recovers from its WAL. */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(35);

    private static final String END_READERS =
            "SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE slot_type = 'logical'";

    private final NodeSettings node;
    private final Programs programs;
    private final DataFolders folders;
    private final Etcd etcd;
    private final Sql sql;
    private final BackRest backRest;

    private volatile @Nullable Process process;
    private @Nullable History history;
    private @Nullable History suspended;
    private boolean resumed;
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

    /**
     * Runs Patroni for the present history, and returns what that waits for.
     *
     * @param alone see {@link RoleRules#start}
     */
    synchronized Optional<String> follow(ClusterState state, boolean alone) throws IOException {
        History wanted = state.history();
        if (suspended != null) {
            takeLease(suspended, node.name());
            return Optional.of("the plan 'upgrade' converts the data");
        } else if (resumed) {
            resumed = false; // the state may be from before the switch, and the old data must not accept writes again
            return Optional.empty();
        }
        silentRounds = state.members().containsKey(node.name()) ? 0 : silentRounds + 1;
        Process running = process;
        Optional<History> served =
                running != null && running.isAlive() ? Optional.ofNullable(history) : Optional.empty();
        if (held || RoleRules.keepsPatroni(state, served, silentRounds)) {
            return Optional.empty();
        }
        silentRounds = 0;
        stop(Duration.ofSeconds(node.leaseSeconds()));
        RoleRules.Start start =
                RoleRules.start(state, node.name(), folders.has(wanted), alone, folders.isShutDown(wanted));
        if (start == RoleRules.Start.WAIT) {
            state.earlier().forEach(this::close);
            return Optional.of("waiting until the primary from before the restore has stopped");
        } else if (start == RoleRules.Start.COPY) {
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
        Map<String, String> variables = backRest.variables(node.service(), wanted.id(), folders.of(wanted));
        history = wanted;
        if (start == RoleRules.Start.PRIMARY && takeLease(wanted, state.leader())) {
            startPrimary(wanted, places, variables);
        }
        process = programs.start(List.of("patroni", file.toString()), variables);
        return Optional.empty();
    }

    /** Takes the free lease of an earlier history and pauses it, so that a node which is late is never promoted. */
    private void close(String id, String leader) {
        if (leader.equals(ClusterState.NOBODY)
                || etcd.lease(History.key(id, "leader"), Optional.empty(), ClusterState.NOBODY, node.leaseSeconds())) {
            etcd.merge(History.key(id, "config"), Json.object().with("pause", true));
        }
    }

    /** @param holder who has the lease now; empty for nobody */
    private boolean takeLease(History served, String holder) {
        return etcd.lease(
                served.key("leader"),
                Optional.of(holder).filter(name -> !name.isEmpty()),
                node.name(),
                node.leaseSeconds());
    }

    /** If the server does not come up, Patroni makes its own attempt. */
    private void startPrimary(History wanted, PatroniConfig.Places places, Map<String, String> variables)
            throws IOException {
        Path settings = places.data().resolve("postgresql.conf");
        Path base = places.data().resolve(PatroniConfig.BASE_FILE);
        if (!Files.exists(base)) {
            WholeFile.replacePrivate(base, Files.readString(settings));
        }
        WholeFile.replacePrivate(settings, PatroniConfig.primaryFile(node, wanted, places, backRest.isOn()));
        Process server = programs.start(
                List.of(places.server() + "/postgres", "-D", places.data().toString()), variables);
        Retry.every(Duration.ofMillis(100))
                .attempts(node.leaseSeconds() * 5L)
                .poll(() -> !server.isAlive() || folders.serves(wanted), done -> done);
        if (!folders.serves(wanted)) {
            Programs.stop(server, STOP_LIMIT);
        }
    }

    /** Shuts the primary down until {@link #resume}. The node keeps the lease, so no replica takes over. */
    void suspend(History served) {
        synchronized (this) {
            suspended = served;
            Optional.ofNullable(process)
                    .ifPresent(running -> running.destroyForcibly().onExit().join());
            if (!takeLease(served, node.name())) {
                throw new IllegalStateException(node.name() + " is no longer the primary");
            }
        }
        endReaders();
        folders.stop(served, "fast");
    }

    synchronized void resume() {
        resumed = suspended != null;
        suspended = null;
    }

    /** A shutdown waits until each reader of changes has confirmed all WAL, which Debezium never does. */
    private void endReaders() {
        try {
            sql.at(sql.sockets() + ":" + node.port("sql"), END_READERS);
        } catch (IllegalStateException e) {
            System.err.println("cannot disconnect the readers of changes: " + e.getMessage());
        }
    }

    /** Stops it until {@link #release}. A primary hands over to a replica. */
    synchronized void hold() {
        held = true;
        if (history != null && !node.capture().isEmpty() && folders.serves(history)) {
            endReaders();
        }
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
            folders.stop(last, "immediate");
        }
    }

    /** Ends it and its server at once, also while another thread waits for them. It is started again. */
    void kill(History served) {
        Optional.ofNullable(process).ifPresent(Process::destroyForcibly);
        folders.stop(served, "immediate");
    }

    /** Returns the new primary. */
    String switchover(ClusterState state) {
        String next = state.successors().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no replica can take over; that needs node.count=3 and one that is in sync"));
        Json request =
                Json.object().with("leader", state.requirePrimary().name()).with("candidate", next);
        Switchover.run(
                () -> call("switchover", request),
                () -> ClusterState.of(etcd.all())
                        .flatMap(ClusterState::primary)
                        .filter(primary -> primary.name().equals(next))
                        .isPresent(),
                Retry.every(Duration.ofSeconds(1)).within(Clock.system(), CALL_LIMIT));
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
