package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows etcd: runs Patroni, and opens the gates of the role that Patroni has given this node.
 * One thread calls {@link #follow}.
 */
final class Role {
    private final NodeSettings node;
    private final Etcd etcd;
    private final EtcdServer member;
    private final DataFolders folders;
    private final Patroni patroni;
    private final String password;
    private final Clock clock;
    private final Gate writes;
    private final Gate reads;
    private final Watchdog watchdog;
    private final Vacancy vacancy;

    private final FirstData firstData;
    private final Duration lease;
    private final boolean startedAlone;
    private volatile RoleRules.@Nullable Reading reading;
    private volatile boolean primary;
    private String shellAt = "";

    Role(
            DataFolders folders,
            Etcd etcd,
            EtcdServer member,
            Patroni patroni,
            FirstData firstData,
            String password,
            Clock clock) {
        this.node = folders.node();
        this.etcd = etcd;
        this.member = member;
        this.folders = folders;
        this.patroni = patroni;
        this.password = password;
        this.clock = clock;
        this.firstData = firstData;
        this.lease = Duration.ofSeconds(node.leaseSeconds());
        this.startedAlone = member.seat().voters() <= 1;
        this.watchdog = new Watchdog(clock::nanoTime);
        this.vacancy = new Vacancy(clock::nanoTime);
        this.writes = new Gate(node, "writes");
        this.reads = new Gate(node, "reads");
    }

    /** Empty if this node has been without a quorum for as long as a lease lasts. */
    Optional<ClusterState> state() {
        return Optional.ofNullable(reading)
                .filter(last -> last.isValid(clock.nanoTime(), voters(), lease))
                .map(RoleRules.Reading::state);
    }

    /** Reads it now. */
    ClusterState fresh() {
        return ClusterState.of(etcd.all())
                .orElseThrow(() -> new IllegalStateException("the database is being created"));
    }

    int voters() {
        return member.seat().voters();
    }

    boolean isGuarded() {
        return watchdog.isArmed();
    }

    boolean isPrimary() {
        return primary;
    }

    /** A failover does not count: unhealthy nodes get no clients, and the new primary needs them at once. */
    boolean lacksPrimary() {
        return vacancy.hasLasted(Duration.ofSeconds(voters() == 1 ? 0 : node.leaseSeconds()));
    }

    boolean serves() {
        return state().filter(now -> folders.serves(now.history())).isPresent();
    }

    /** Returns what the node waits for. */
    Optional<String> follow() throws IOException {
        ClusterState now;
        try {
            now = read();
        } finally {
            route();
        }
        Optional<String> waiting = patroni.follow(now, startedAlone && voters() == 1);
        Json replication = PatroniConfig.replication(node.synchronous(), voters(), now);
        if (primary
                && !now.config()
                        .fields()
                        .entrySet()
                        .containsAll(replication.fields().entrySet())) {
            etcd.merge(now.history().key("config"), replication);
        }
        return waiting;
    }

    private ClusterState read() throws IOException {
        long askedAt = clock.nanoTime();
        ClusterState now = ClusterState.of(etcd.all()).orElse(null);
        if (now == null) {
            patroni.stop(Duration.ZERO);
            etcd.replace(History.KEY, Optional.empty(), firstData.provide().text());
            askedAt = clock.nanoTime();
            now = fresh();
        }
        reading = new RoleRules.Reading(now, askedAt);
        History history = now.history();
        boolean alone = member.isAlone();
        watchdog.observe(reading, node.name(), alone, lease, this::isWritable);
        if (!alone && now.leader().equals(node.name())) {
            long before = clock.nanoTime();
            etcd.timeToLive(history.key("leader"), node.name())
                    .ifPresent(left -> watchdog.renew(history, before, left));
        }
        return now;
    }

    /** Stops a primary whose lease ends. For a thread of its own, which never waits for etcd. */
    void guard() {
        watchdog.expired().filter(this::isWritable).ifPresent(history -> {
            System.err.println(clock.now() + " the lease ends, and Patroni has not demoted the primary: stopping both");
            patroni.kill(history);
        });
    }

    private void route() throws IOException {
        ClusterState now = state().orElse(null);
        RoleRules.Routes routes = now == null
                ? RoleRules.Routes.NONE
                : RoleRules.routes(now, node.name(), folders.serves(now.history()), isWritable(now.history()));
        boolean was = primary;
        primary = routes.writes();
        vacancy.note(routes.hasPrimary());
        writes.set(routes.writes());
        reads.set(routes.reads());
        if (was != primary) {
            System.err.println(
                    clock.now() + " " + node.name() + (primary ? " is the primary" : " is no longer the primary"));
        }
        if (now != null) {
            pointShell(now.primary().map(ClusterState.Member::address).orElse(node.address("sql")));
        }
    }

    private boolean isWritable(History history) {
        return folders.serves(history) && !folders.isStandby(history);
    }

    /** The connection of {@code slipway service NAME shell}. */
    private void pointShell(String address) throws IOException {
        if (!address.equals(shellAt)) {
            WholeFile.replacePrivate(
                    node.file("shell.conf"),
                    String.join(
                            "\n",
                            "[primary]",
                            "host=" + address.replace(":", "\nport="),
                            "user=" + Accounts.SHELL,
                            "password=" + password,
                            "dbname=" + node.databases().stream().findFirst().orElse("postgres"),
                            ""));
            shellAt = address;
        }
    }
}
