package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installerchecks.Pager.Alert;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The bad nights of one installed cluster with TLS and logins, under load. Its log ends with the table of {@code
 * docs/reference/failures.md}; the times in it are reported, not asserted. The last step compares what an observer got
 * with what the alerts said.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "replication", "membership", "master", "backups", "alerts"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DrillTest {
    private static final String WEB = "/shop/web";
    private static final Duration LOSS = Duration.ofSeconds(10);
    private static final Duration ERRORS_MAX = Duration.ofSeconds(5);
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(70);
    private static final String TLS = "/etc/slipway/tls/master";
    private static final String WORKER = "{'id':'/shop/worker','cpus':0.1,'mem':32,'cmd':'%s'}";

    private final List<String> table = new ArrayList<>();
    private final List<DrillComparison.Danger> dangers = new ArrayList<>();
    private final List<String> mismatches = new ArrayList<>();
    private DrillCluster cluster;
    private Instant observing;
    private DrillLoad load;
    private DrillObserver observer;

    @BeforeAll
    void install() {
        cluster = new DrillCluster();
        cluster.start();
        load = new DrillLoad(cluster::agentAddresses, cluster::brokers);
        observing = Instant.now();
        observer = new DrillObserver(cluster::agentAddresses);
    }

    @AfterAll
    void report() {
        if (load != null) {
            load.close();
            observer.close();
            List<DrillObserver.Request> requests = observer.since(observing);
            System.out.println("the observer has sent " + requests.size() + " requests since " + observing);
            DrillComparison.errors(requests).forEach(System.out::println);
            dangers.forEach(System.out::println);
            cluster.pager.alerts().forEach(alert -> System.out.println("to operators: " + alert));
            cluster.pager.teamAlerts().forEach(alert -> System.out.println("to the team: " + alert));
        }
        System.out.println("| case | seconds to the alert | commands to recover | requests lost | writes lost |");
        table.forEach(System.out::println);
    }

    @Test
    @Order(1)
    void crashLoop() {
        cluster.createApp(WORKER.formatted("sleep 86400"));
        cluster.createApp(
                WORKER.formatted("until [ -e /srv/poison ]; do sleep 1; done; echo FATAL poison >&2; exit 1"));
        Instant start = Instant.now();
        cluster.agents.forEach(host -> host.root("touch /srv/poison"));

        Alert alert = awaitDanger("app-failing", "/shop/worker", start);
        assertThat(cluster.attempt("", "app log /shop/worker --since 10m --grep FATAL")
                        .said())
                .contains("FATAL poison");
        cluster.cli("app rollback /shop/worker");

        cluster.pager.awaitEnd(alert);
        assertThat(row("crash loop", seconds(start, alert), "1: `app rollback`").requestsLost())
                .isZero();
    }

    @Test
    @Order(2)
    void failedNightlyJob() {
        ZonedDateTime due = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(80).truncatedTo(ChronoUnit.MINUTES);
        String cron = due.getMinute() + " " + due.getHour() + " * * *";
        cluster.cli("job add shop.report --cpus 0.1 --timezone UTC --cron", cron, "--cmd", "cat /srv/sales");

        Alert alert = awaitDanger("job-failed", "shop.report", due.toInstant());
        assertThat(follow(alert).said()).contains("/srv/sales: No such file");
        cluster.agents.forEach(host -> host.root("touch /srv/sales"));
        cluster.cli("job run shop.report --wait");

        cluster.pager.awaitEnd(alert);
        assertThat(row("failed nightly job", seconds(due.toInstant(), alert), "1: `job run`")
                        .requestsLost())
                .isZero();
    }

    @Test
    @Order(3)
    void certificateNearItsEnd() {
        TestHost master = cluster.masters().get(1);
        master.root("rm " + TLS + "/masters-ca.key");
        Instant start = Instant.now();
        ageCertificate(master);
        Alert alert = awaitDanger("certificate", master.address(), start);
        assertThat(alert.next()).isEqualTo("slipway install deploy");
        cluster.install("deploy").orFail();

        cluster.pager.awaitEnd(alert);
        assertThat(row("certificate near its end, and renewal fails", seconds(start, alert), "1: `install deploy`")
                        .requestsLost())
                .isZero();

        String old = ageCertificate(master);
        Await.until(
                "the master to renew it",
                () -> !master.root("cat " + TLS + "/node.pem").equals(old));
        master.root("openssl x509 -checkend " + Duration.ofDays(300).toSeconds() + " -in " + TLS + "/node.pem");
        assertThat(row("certificate near its end, renewed by its master", "none needed", "0")
                        .requestsLost())
                .isZero();
    }

    /** Signs the master's certificate again, as if that had been 364 days ago. Returns the new content of its file. */
    private String ageCertificate(TestHost master) {
        master.copy(cluster.installer().state("ca/."), "/srv/ca");
        return master.root("""
                set -e; cd /srv/ca
                openssl x509 -x509toreq -in %1$s/node.pem -key %1$s/node.key -copy_extensions copyall -out request.pem
                LD_PRELOAD=$(echo /usr/lib/*/faketime/libfaketime.so.1) FAKETIME=-364d \\
                  openssl x509 -req -in request.pem -copy_extensions copyall \\
                  -CA masters-ca.pem -CAkey masters-ca.key -days 365 -out old.pem
                cat masters-ca.pem >>old.pem
                install -o slipway -m 644 old.pem %1$s/old.pem
                mv %1$s/old.pem %1$s/node.pem
                cat old.pem""".formatted(TLS));
    }

    @Test
    @Order(4)
    void patchingAllHosts() {
        cluster.hosts().forEach(TestHost::allowReboot);
        TestHost broken = cluster.agents.get(1);
        broken.root("touch /srv/locked");
        String[] patch = {
            "patch", "--run", "test ! -e /srv/locked && echo once | tee -a /srv/patched /run/patched", "--reboot"
        };

        Commands.Outcome stopped = cluster.install(patch);
        assertThat(stopped.exitCode()).isOne();
        assertThat(cluster.agents.get(2).root("ls /srv")).doesNotContain("patched");
        broken.root("rm /srv/locked");
        cluster.install(patch).orFail();

        assertThat(cluster.hosts())
                .allSatisfy(host -> assertThat(host.root("test ! -e /run/patched && cat /srv/patched")
                                .strip())
                        .isEqualTo("once"));
        assertThat(row("patching all hosts", "none needed", "1: `install patch`")
                        .requestsLost())
                .isZero();
    }

    /** Each loss is too short for the masters to act, so edge alone has to keep the app up. */
    @Test
    @Order(5)
    void losingEachAgentOfTheAppAfterThePatch() {
        for (TestHost agent : agentsOfTheApp()) {
            Instant start = Instant.now();
            List<DrillObserver.Request> requests = without(List.of(agent), () -> hasPassed(start, LOSS));
            Duration errors = DrillComparison.errors(requests).stream()
                    .map(DrillComparison.Errors::length)
                    .reduce(Duration.ZERO, Duration::plus);
            String result =
                    "losing " + agent.name() + " after the patch: " + errors.toMillis() / 1000.0 + " s of errors";
            row(result, "none needed", "0");
        }
    }

    private List<TestHost> agentsOfTheApp() {
        List<TestHost> found = cluster.agents.stream()
                .filter(host -> !host.root("pgrep -f '^busybox httpd' || true").isBlank())
                .toList();
        if (found.size() < 2) {
            mismatches.add(WEB + " runs on " + found.size() + " agents at " + Instant.now());
        }
        return found;
    }

    /** Cuts hosts off until a condition holds, and returns the requests of that time once the app answers again. */
    private List<DrillObserver.Request> without(List<TestHost> hosts, BooleanSupplier over) {
        Instant start = Instant.now();
        List<DrillObserver.Request> requests;
        boolean worker = hosts.stream().anyMatch(this::hasWorker);
        hosts.forEach(TestHost::cutOff);
        try {
            Await.value("the end of the loss", DrillCluster.SOON, () -> over.getAsBoolean() ? true : null);
            requests = observer.since(start); // a request that hangs must not be saved by the host's return
        } finally {
            hosts.forEach(TestHost::reconnect);
            hosts.forEach(host -> noteLoss(host.address(), worker, start));
        }
        Instant back = Instant.now();
        Await.value(
                "the app to answer for a while",
                DrillCluster.SOON,
                () -> hasPassed(back, ERRORS_MAX)
                                && DrillComparison.errors(
                                                observer.since(Instant.now().minusSeconds(3)))
                                        .isEmpty()
                        ? true
                        : null);
        return requests;
    }

    private static boolean hasPassed(Instant start, Duration time) {
        return Instant.now().isAfter(start.plus(time));
    }

    @Test
    @Order(6)
    void changedAddress() {
        TestHost agent = cluster.agents.get(0);
        String old = agent.address();
        boolean worker = hasWorker(agent);
        Instant start = Instant.now();
        agent.powerOff();
        agent.powerOnAt(old.replaceFirst("[0-9]+$", "99"));

        Alert alert = awaitDanger("node-down", old, start);
        cluster.describeHosts();
        cluster.install("deploy").orFail();

        cluster.pager.awaitEnd(alert);
        awaitNoProblem();
        noteLoss(old, worker, start);
        noteLoss(agent.address(), false, start);
        assertThat(cluster.brokers()).contains(agent.address()).doesNotContain(old);
        row("power cut, and a changed address", seconds(start, alert), "1: `install deploy`");
    }

    @Test
    @Order(7)
    void allMastersLost() {
        String backup = cluster.workstation + "/last.backup";
        cluster.cli("secret create shop/before --generate");
        cluster.cli("backup run");
        cluster.cli("backup fetch --output", backup);
        cluster.cli("secret create shop/after --generate");
        cluster.cli("app restart /shop/web --wait"); // tasks that the backup does not know

        Instant start = Instant.now();
        cluster.masters().forEach(TestHost::powerOff);
        Instant missed = cluster.pager.lastHeartbeat().orElseThrow().plus(DrillCluster.HEARTBEAT.multipliedBy(2));
        aCrashedTaskIsRestarted();
        List<String> running = processes();
        cluster.replaceMasters(cluster.site.boot("master4", "master5", "master6"));
        Commands.Outcome refused = cluster.install("deploy");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.said()).contains("slipway install restore");
        Instant restoring = Instant.now();
        restoreWithoutTheInstallersFolder(backup);

        cluster.logIn(cluster.masters());
        assertThat(cluster.cli("secret list")).contains("shop/before").doesNotContain("shop/after");
        Await.until(
                "a heartbeat", () -> cluster.pager.lastHeartbeat().orElseThrow().isAfter(restoring));
        String alert = Duration.between(start, missed).toSeconds() + " (two missed heartbeats)";
        assertThat(row("all masters lost", alert, "1: `install restore`").requestsLost())
                .isZero();
        assertThat(processes()).isEqualTo(running);
    }

    private void aCrashedTaskIsRestarted() {
        String find = "pgrep -f '^sleep 86400' || true";
        TestHost agent = cluster.agents.stream()
                .filter(host -> !host.root(find).isBlank())
                .findFirst()
                .orElseThrow();
        String pid = agent.root(find).strip();
        agent.root("kill -9 " + pid);
        Await.despiteErrors(
                "its agent to restart it",
                DrillCluster.SOON,
                () -> !List.of("", pid).contains(agent.root(find).strip()));
    }

    private void restoreWithoutTheInstallersFolder(String backup) {
        cluster.masters()
                .forEach(host -> host.root("mount --mkdir -t tmpfs -o size=20g,mode=755 home /var/lib/slipway"));
        cluster.loseInstallerFolder();
        String masters = cluster.masters().stream().map(TestHost::address).collect(Collectors.joining(","));
        cluster.install("restore", backup, "--key-file", cluster.backupKey.toString(), "--masters", masters)
                .orFail();
    }

    /** The oldest process of each workload on each agent. */
    private List<String> processes() {
        String find =
                "for p in '^busybox httpd' '^sleep 86400' '^/usr/sbin/haproxy' 'universe[.]kafka'; do pgrep -of \"$p\"; done; true";
        List<String> all = cluster.agents.stream()
                .flatMap(host -> host.root(find).lines().map(pid -> host.name() + ":" + pid))
                .toList();
        assertThat(all).hasSize(2 + 1 + 2 + 3);
        return all;
    }

    /** Needs the restored masters, whose homes are file systems of their own. */
    @Test
    @Order(8)
    void diskFillingUp() {
        TestHost master = cluster.masters().get(2);
        master.root("mount -o remount,size=1g /var/lib/slipway");
        Instant start = Instant.now();
        master.root("cd /var/lib/slipway && fallocate -l $(($(df -m --output=avail . | tail -1) - 120))M core");

        Alert alert = awaitDanger("disk-full", master.address(), start);
        cluster.cli("secret create shop/meanwhile --generate");
        master.root("rm /var/lib/slipway/core");

        cluster.pager.awaitEnd(alert);
        assertThat(row("disk filling up", seconds(start, alert), "1: delete the file")
                        .requestsLost())
                .isZero();
    }

    /** The only real outage, without which the comparison would prove little. */
    @Test
    @Order(9)
    void losingAllAgentsOfTheApp() {
        List<TestHost> agents = agentsOfTheApp();
        Instant start = Instant.now();
        List<DrillObserver.Request> requests = without(
                agents,
                () -> hasPassed(start, OUTAGE_MAX)
                        || (hasPassed(start, DrillComparison.OUTAGE.plus(ERRORS_MAX))
                                && firstDown(cluster.pager.alerts(), start).isPresent()
                                && firstDown(cluster.pager.teamAlerts(), start).isPresent()));
        // Kafka has lost its quorum, and edge may have lost both instances.
        List.of("app-failing:/kafka", "app-failing:/edge")
                .forEach(id -> dangers.add(new DrillComparison.Danger(id, start, Instant.now())));
        if (DrillComparison.errors(requests).stream()
                .allMatch(one -> one.length().compareTo(DrillComparison.OUTAGE) < 0)) {
            mismatches.add("the observer has missed the outage from " + start);
        }
        row(
                "all agents of the app cut off",
                firstDown(cluster.pager.teamAlerts(), start)
                        .map(alert -> seconds(start, alert))
                        .orElse("none"),
                "0");
    }

    private static Optional<Alert> firstDown(List<Alert> alerts, Instant since) {
        return alerts.stream()
                .filter(one -> one.received().isAfter(since) && DrillComparison.saysDown(one, WEB))
                .findFirst();
    }

    @Test
    @Order(10)
    void theAlertsMatchWhatTheObserverGot() {
        DrillComparison comparison =
                new DrillComparison(WEB, DrillComparison.errors(observer.since(observing)), dangers);
        comparison.mismatches(cluster.pager.alerts()).forEach(one -> mismatches.add("operators: " + one));
        comparison.mismatches(cluster.pager.teamAlerts()).forEach(one -> mismatches.add("team: " + one));
        assertThat(mismatches).isEmpty();
    }

    /** Waits for the alert about a fault that the drill has caused. */
    private Alert awaitDanger(String kind, String subject, Instant start) {
        Alert alert = cluster.pager.awaitFiring(kind, subject, start);
        dangers.add(new DrillComparison.Danger(alert.id(), start, alert.received()));
        return alert;
    }

    /** The only instance of the worker is down with its agent, and the observer does not see that. */
    private void noteLoss(String address, boolean withWorker, Instant start) {
        dangers.add(new DrillComparison.Danger("node-down:" + address, start, Instant.now()));
        if (withWorker) {
            dangers.add(new DrillComparison.Danger("app-failing:/shop/worker", start, Instant.now()));
        }
    }

    private boolean hasWorker(TestHost agent) {
        return !agent.root("pgrep -f '^sleep 86400' || true").isBlank();
    }

    /** Runs the command that an alert recommends. */
    private Commands.Outcome follow(Alert alert) {
        return cluster.attempt("", alert.next().replaceFirst("^slipway ", ""));
    }

    private void awaitNoProblem() {
        UserDoor door = UserDoor.logIn(cluster.installer(), cluster.masters().get(0));
        Await.despiteErrors(
                "all problems to end",
                DrillCluster.SOON,
                () -> TwoTeams.parse(door.get("/slipway/v1/problems"))
                        .required("problems")
                        .isEmpty());
    }

    private static String seconds(Instant start, Alert alert) {
        assertThat(alert.cause()).isNotBlank();
        assertThat(alert.next()).isNotBlank();
        return String.valueOf(Duration.between(start, alert.received()).toSeconds());
    }

    /** Ends a case. None may lose an acknowledged write. */
    private DrillLoad.Counts row(String name, String alert, String commands) {
        DrillLoad.Counts counts = load.count();
        table.add("| %s | %s | %s | %d of %d | %d of %d |"
                .formatted(
                        name,
                        alert,
                        commands,
                        counts.requestsLost(),
                        counts.requests(),
                        counts.recordsLost(),
                        counts.records()));
        assertThat(counts.requests()).isPositive();
        assertThat(counts.recordsLost()).isZero();
        return counts;
    }
}
