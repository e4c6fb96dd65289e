package io.slipway.universe.postgresql;

import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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

    private volatile @Nullable ClusterState state;
    private volatile long seenAt;
    private volatile boolean primary;
    private String shellAt = "";

    Role(DataFolders folders, Etcd etcd, EtcdServer member, Patroni patroni, String password, Clock clock) {
        this.node = folders.node();
        this.etcd = etcd;
        this.member = member;
        this.folders = folders;
        this.patroni = patroni;
        this.password = password;
        this.clock = clock;
        this.watchdog = new Watchdog(clock::nanoTime);
        this.vacancy = new Vacancy(clock::nanoTime);
        this.writes = new Gate(node, "writes");
        this.reads = new Gate(node, "reads");
    }

    /** Empty if this node has been without a quorum for as long as a lease lasts. */
    Optional<ClusterState> state() {
        return Optional.ofNullable(state)
                .filter(any ->
                        voters() == 1 || clock.nanoTime() - seenAt < TimeUnit.SECONDS.toNanos(node.leaseSeconds()));
    }

    /** Reads it now. */
    ClusterState fresh() {
        return ClusterState.of(etcd.all())
                .orElseThrow(() -> new IllegalStateException("the database is being created"));
    }

    int voters() {
        return member.seat().voters();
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

    void follow() throws IOException {
        ClusterState now;
        try {
            now = read();
        } finally {
            route();
        }
        patroni.follow(now);
        Json replication = PatroniConfig.replication(node.synchronous(), voters(), now);
        if (primary
                && !now.config()
                        .fields()
                        .entrySet()
                        .containsAll(replication.fields().entrySet())) {
            etcd.merge(now.history().key("config"), replication);
        }
    }

    private ClusterState read() throws IOException {
        long askedAt = clock.nanoTime();
        ClusterState now = ClusterState.of(etcd.all()).orElse(null);
        if (now == null) {
            patroni.stop(Duration.ZERO);
            Optional<History> last = folders.last();
            etcd.replace(
                    History.KEY,
                    Optional.empty(),
                    (last.isPresent() ? last.get() : folders.create(clock.now(), password)).text());
            now = fresh();
        }
        seenAt = askedAt;
        state = now;
        if (voters() > 1 && now.leader().equals(node.name())) {
            long before = clock.nanoTime();
            History history = now.history();
            etcd.timeToLive(history.key("leader"), node.name())
                    .ifPresent(left -> watchdog.renew(history, before, left));
        } else if (voters() == 1 || !isWritable(now.history())) {
            watchdog.disarm();
        }
        return now;
    }

    /** Stops a primary whose lease ends. For a thread of its own, which never waits for etcd. */
    void guard() {
        watchdog.expired().filter(this::isWritable).ifPresent(history -> {
            System.err.println(clock.now() + " the lease ends, and Patroni has not demoted the primary: stopping both");
            patroni.kill(history);
            watchdog.disarm();
        });
    }

    private void route() throws IOException {
        ClusterState now = state().orElse(null);
        boolean leads = now != null && now.leader().equals(node.name());
        boolean was = primary;
        primary = now != null && leads && isWritable(now.history());
        vacancy.note(leads ? primary : now != null && now.primary().isPresent());
        writes.set(primary);
        reads.set(now != null && folders.serves(now.history()) && now.servesReads(node.name()));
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
