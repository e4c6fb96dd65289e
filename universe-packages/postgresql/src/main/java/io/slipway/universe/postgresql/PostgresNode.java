package io.slipway.universe.postgresql;

import io.slipway.client.ServiceUser;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.jdk.LaunchMechanism;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.TaskConnection;
import io.slipway.universe.discovery.TaskSettings;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OperationServer;
import io.slipway.universe.discovery.shutdown.GracefulShutdown;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The program of a node: it runs etcd and Patroni, and answers health checks and plans. */
public final class PostgresNode {
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final NodeSettings node;
    private final EtcdServer member;
    private final Membership membership;
    private final Patroni patroni;
    private final Role role;
    private final Accounts accounts;
    private final Upkeep upkeep;
    private final Backups backups;
    private final Restore restore;
    private final Upgrade upgrade;
    private final DataFolders folders;
    private final Etcd etcd;
    private final Departure departure;

    private PostgresNode(Map<String, String> environment, Path sockets) throws IOException, GeneralSecurityException {
        node = NodeSettings.read(environment);
        Clock clock = Clock.system();
        TaskSettings task = new TaskSettings(environment);
        Programs programs = new Programs(environment);
        BackRest backRest = new BackRest(node, programs, sockets, task);
        programs.requireAll(backRest.isOn());
        SlipwayClient cluster = new SlipwayClient(TaskConnection.of(environment));
        ServiceSecrets secrets = new ServiceSecrets(cluster.secrets(), node.service());
        folders = new DataFolders(node, programs);
        new RestoredCopy(folders).claim();
        member = new EtcdServer(node, programs);
        if (!member.isSeated() && folders.last().isEmpty()) {
            Identity.forget(node);
        }
        Identity identity = Identity.obtain(node, programs, secrets);
        etcd = new Etcd(Calls.with(identity.tls()), node.address("etcd"));
        Sql sql = new Sql(programs, programs.server(), sockets, identity.password());
        membership = new Membership(node, member, etcd, folders, cluster);
        patroni = new Patroni(folders, etcd, sql, backRest);
        FirstData firstData = new FirstData(folders, etcd, sql, backRest.isOn(), clock);
        role = new Role(folders, etcd, member, patroni, firstData, identity.password(), clock);
        accounts = new Accounts(node, sql, secrets);
        upkeep = new Upkeep(role, etcd, accounts, folders, membership, patroni);
        backups = new Backups(folders, role, etcd, backRest, sql, Schedule.read(task), clock);
        Arrival arrival = new Arrival(node, role, upkeep, cluster, clock);
        restore = new Restore(folders, role, etcd, backRest, secrets, sql, arrival, clock);
        upgrade = new Upgrade(folders, role, etcd, patroni, backRest, sql, arrival);
        departure = new Departure(folders, membership, patroni);
        task.throwIfAny();
    }

    /** Runs until SIGTERM. */
    public static void main(String[] args) throws InterruptedException {
        LaunchMechanism.choose();
        try {
            // The path of the volume is too long for a socket.
            Path sockets = Files.createTempDirectory("slipway-postgresql");
            sockets.toFile().deleteOnExit();
            new PostgresNode(System.getenv(), sockets).start(System.getenv());
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            System.err.println(e instanceof RuntimeException ? e.getMessage() : e.toString());
            System.exit(1);
        }
        Thread.currentThread().join();
    }

    private void start(Map<String, String> environment) throws IOException {
        Programs programs = folders.programs();
        int version = folders.last().map(History::version).orElseGet(() -> programs.version(programs.server()));
        new Preflight(folders).requireParameters(version, Optional.empty());
        Files.writeString(node.file("postgresql.conf"), PatroniConfig.serverFile(node));
        node.shortLease().ifPresent(warning -> System.err.println("warning: " + warning));
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        GracefulShutdown.onSigterm(environment, node.app(), node.self().index(), departure);
        Duty.start("watchdog", ROUND.dividedBy(4), role::guard);
        List<Duty> duties = List.of(
                Duty.attempt("membership", ROUND, membership::keep),
                Duty.attempt("role", ROUND, role::follow),
                Duty.attempt("upkeep", ROUND, upkeep::round));
        Duty.start("passwords", Passwords.EVERY, new Passwords(role, upkeep, accounts)::round);
        Duty.start("copies", ROUND, new VolumeCopy(folders, role, accounts.sql())::round);
        Duty.start("backups", ROUND, () -> {
            if (upkeep.isReady()) {
                backups.round();
            }
        });
        FullDisk full = new FullDisk();
        Duty disk = Duty.attempt(
                "disk",
                ROUND,
                () -> full.check(
                        folders.freeBytes(), role.serves(), Clock.system().nanoTime()));
        Supplier<Optional<String>> problem = () -> disk.problem()
                .or(() -> upkeep.isReady() && !role.lacksPrimary()
                        ? Optional.empty()
                        : duties.stream()
                                .flatMap(duty -> duty.problem().stream())
                                .findFirst()
                                .or(() -> Optional.of(progress())));
        Map<String, NodeOperation> all = new HashMap<>(operations());
        all.putAll(upgrades());
        all.putAll(questions(problem, environment));
        all.putAll(reports());
        HealthServer server = HealthServer.start(node.self().host(), node.port("health"), problem);
        server.serve("/metrics", new Metrics(node, role, accounts.sql(), backups));
        OperationServer.serve(server, environment, node.app(), node.self().index(), all);
    }

    private String progress() {
        return role.serves()
                ? "waiting for a primary"
                : "the state of PostgreSQL is: "
                        + role.state()
                                .map(state -> state.members().get(node.name()))
                                .filter(own -> !own.runs())
                                .map(ClusterState.Member::state)
                                .orElse("starting");
    }

    private void stop() {
        try {
            patroni.hold();
        } finally {
            member.close();
        }
    }

    private Map<String, NodeOperation> operations() {
        return Map.of(
                "backup",
                (values, progress) -> backups.order(values),
                "delete-backups",
                (values, progress) -> backups.delete(values),
                "restore",
                restore::run,
                "discard-copies",
                (values, progress) -> new RestoredCopy(folders).discard(etcd),
                "switchover",
                (values, progress) -> patroni.switchover(role.fresh()) + " is the primary",
                "recover",
                (values, progress) -> membership.recover(),
                "user-set",
                (values, progress) -> accounts.set(role.fresh(), values),
                "user-delete",
                (values, progress) -> accounts.delete(role.fresh(), values));
    }

    private Map<String, NodeOperation> upgrades() {
        return Map.of(
                "upgrade-check",
                (values, progress) -> upgrade.check(values),
                "upgrade",
                (values, progress) -> upgrade.convert(values),
                "upgrade-wait",
                (values, progress) -> upgrade.await(values));
    }

    private Optional<String> whyNeeded(Map<String, String> environment, String pending) {
        if (!upkeep.isReady()) {
            return Optional.empty();
        }
        ClusterState state = role.fresh();
        Preflight.requireStart(environment, membership.app(), state.history());
        return state.whyNeeded(node.name(), role.voters(), !pending.isEmpty());
    }

    private Map<String, NodeOperation> questions(Supplier<Optional<String>> problem, Map<String, String> environment) {
        return Map.of(
                "may-stop",
                (values, progress) -> unless(whyNeeded(environment, values.getOrDefault("pending", ""))),
                "in-sync",
                (values, progress) -> unless(problem.get().or(() -> upkeep.whyBehind(role.fresh()))),
                "may-replace",
                (values, progress) -> unless(role.fresh()
                        .whyIrreplaceable(
                                NodeSettings.nameOf(Integer.parseInt(values.getOrDefault("node", ""))),
                                "true".equals(values.get("healthy")))),
                "has-left",
                (values, progress) -> unless(departure.obstacle()));
    }

    private static String unless(Optional<String> obstacle) {
        if (obstacle.isPresent()) {
            throw new IllegalStateException(obstacle.get());
        }
        return "yes";
    }

    private Map<String, NodeOperation> reports() {
        Reports reports = new Reports(role, accounts.sql(), backups, node);
        return Map.of(
                "show-members",
                (values, progress) -> reports.members(),
                "show-warnings",
                (values, progress) -> reports.warnings(),
                "show-seat",
                (values, progress) -> membership
                        .report()
                        .json()
                        .with(Membership.GUARDED, role.isGuarded())
                        .toString(),
                "show-client",
                (values, progress) -> accounts.client(role.fresh(), values).toString(),
                "show-users",
                (values, progress) -> new ServiceUser.Listing(accounts.users(role.fresh()).stream()
                                .map(Accounts.User::response)
                                .toList())
                        .json()
                        .toString(),
                "show-backups",
                (values, progress) -> Reports.list(
                        "backups",
                        backups.backRest().wholeCatalog(node.service()).backups().stream()
                                .map(Catalog.Backup::json)));
    }
}
