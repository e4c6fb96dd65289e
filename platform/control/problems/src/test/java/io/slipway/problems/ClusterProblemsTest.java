package io.slipway.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.UsageFeed;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.json.Json;
import io.slipway.master.health.NodeHealth;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.view.MasterView;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.RestoreWait;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The list on a log, with nodes and jobs as its sources. */
class ClusterProblemsTest {
    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit("slipway-part", "Part", "Works");
    private static final String JOB = "shop.report";
    private static final long MIB = 1 << 20;

    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private final Metrics metrics = new Metrics();
    private final List<String> events = new ArrayList<>();
    private CompletableFuture<List<NodeHealth>> nodes = CompletableFuture.completedFuture(List.of());
    private JobsState jobs = JobsState.EMPTY.apply(new JobsRecord.JobPut(
            JobJson.job(Json.parse("{\"run\":{\"cmd\":\"true\",\"cpus\":1,\"mem\":32,\"disk\":0}}"), JOB)
                    .job()));
    private final Sight bank = new Sight() {
        @Override
        public boolean sees(String path) {
            return path.startsWith("/bank");
        }

        @Override
        public boolean seesTask(String id) {
            return false;
        }
    };
    private MemoryLog log;
    private ClusterProblems problems;
    private HttpHandler api;

    @BeforeEach
    void lead() {
        log = MemoryLog.single(disk);
        problems = new ClusterProblems(
                new ComponentContext(
                        time.newLoop("problems"), new Ids(new Random(1)), metrics, (kind, fields) -> events.add(kind)),
                log);
        MasterView view = new MasterView(
                "m",
                time.now(),
                time.now(),
                List.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Maintenance.NONE,
                List.of(),
                Map.of());
        api = problems.watch(
                        new ProblemSources(
                                Optional::empty,
                                Optional::empty,
                                List::of,
                                () -> CompletableFuture.completedFuture(jobs),
                                run -> "no room",
                                () -> CompletableFuture.completedFuture(view),
                                any -> nodes),
                        new UsageFeed())
                .handler();
        log.start();
        time.settle();
    }

    @AfterEach
    void close() {
        metrics.close();
    }

    private void failOver() {
        log.loseLeadership(0);
        time.settle();
        log.close();
        lead();
    }

    private List<Problem> after(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
        return problems.current().orElseThrow().problems();
    }

    private void node(String role, boolean answered, UnitHealth... units) {
        nodes = CompletableFuture.completedFuture(
                List.of(new NodeHealth(false, role, "n1", "n1", "", List.of(units), answered)));
    }

    private void followerWithFree(long mebibytes) {
        node(
                "master",
                true,
                UNIT.unless(mebibytes < 50 ? "full" : "", "")
                        .withSpaces(List.of(new Space("/var", "", (1000 - mebibytes) * MIB, 1000 * MIB))));
    }

    private void run(String id, Run.Outcome outcome, String reason) {
        jobs = jobs.apply(new JobsRecord.RunPut(
                Run.created(JOB, id, null, time.now(), time.now()).ended(outcome, time.now(), reason)));
    }

    private String get(String query, Sight sight) {
        var answer = api.handle(HttpRequest.get("/slipway/v1/problems" + query).with(Sight.class, sight))
                .toCompletableFuture();
        time.until(answer::isDone, Duration.ofSeconds(2));
        return ((HttpResponse.Full) answer.join()).text();
    }

    @Test
    void aFillingDiskIsOneProblemThatBeginsAsAWarning() {
        followerWithFree(160);
        assertThat(after(10)).isEmpty();
        followerWithFree(140);
        Problem warning = after(10).get(0);
        assertThat(warning.id()).isEqualTo("disk-full:n1:/var");
        assertThat(warning.isCritical()).isFalse();
        assertThat(warning.cause()).startsWith("the disk /var has 140 MiB of 1000 MiB free");

        followerWithFree(0);
        assertThat(after(30))
                .singleElement()
                .matches(one -> one.isCritical() && one.since().equals(warning.since()));
        followerWithFree(160);
        assertThat(after(60)).singleElement().matches(one -> !one.isCritical());
        followerWithFree(190);
        assertThat(after(10)).isEmpty();
        assertThat(events).containsExactly("problem-started", "problem-ended");
        assertThat(disk.size()).as("one write for each severity and the end").isEqualTo(4);
    }

    @Test
    void aProblemOutlastsFailoversAndTheSilenceOfItsNode() {
        followerWithFree(100);
        List<Problem> before = after(10);
        nodes = new CompletableFuture<>();
        failOver();
        assertThat(after(600)).isEqualTo(before);
        assertThat(problems.current().orElseThrow().unchecked()).contains("nodes");

        node("master", false);
        log.takeSnapshots();
        time.settle();
        failOver();
        assertThat(after(600)).isEqualTo(before);
        assertThat(problems.current().orElseThrow().unchecked()).contains("master n1");

        node("master", true);
        assertThat(after(10)).as("it has not measured yet").isEqualTo(before);
        followerWithFree(100);
        assertThat(after(60)).isEqualTo(before);

        nodes = CompletableFuture.completedFuture(List.of());
        assertThat(after(10)).as("the node was removed").isEmpty();
        assertThat(events).containsExactly("problem-started", "problem-ended");
    }

    @Test
    void theApiShowsTheCodeOfAProblemAndTheLogDoesNotKeepIt() {
        Problem down = Problem.critical(NodeHealth.DOWN, Problem.THIS_NODE, "silent", "look");
        node("agent", false, UNIT.reporting(List.of(down.with(ProblemCode.CERTIFICATE_REFUSED)), ""));
        assertThat(after(30)).singleElement().matches(one -> one.cause().endsWith("with that of the leader"));
        assertThat(get("", Sight.ALL)).contains("\"code\":\"certificate-refused\"");

        nodes = new CompletableFuture<>();
        failOver();

        assertThat(after(10)).singleElement().matches(one -> one.code().isEmpty());
        assertThat(get("", Sight.ALL)).contains("\"code\":\"node-down\"");
    }

    @Test
    void whatOnlyALeaderReportsEndsWithoutThatMaster() {
        node("master", true, UNIT.reporting(List.of(Problem.critical("plan-failed", "/db", "a step", "retry")), ""));
        assertThat(after(30)).extracting(Problem::id).containsExactly("plan-failed:/db");
        node(
                "master",
                false,
                UNIT.reporting(List.of(Problem.critical(NodeHealth.DOWN, Problem.THIS_NODE, "silent", "look")), ""));
        failOver();
        assertThat(after(40)).extracting(Problem::id).containsExactly("node-down:n1");
    }

    @Test
    void anUnhealthyUnitIsAProblemIfItLasts() {
        node("agent", true, UNIT.unwell("stuck"));
        assertThat(after(4)).isEmpty();
        node("agent", true, UNIT.well(""));
        assertThat(after(20)).isEmpty();
        node(
                "agent",
                true,
                UNIT.unwell("stuck").withProblems(List.of(Problem.warning("other", "x", "beside", "look"))));
        assertThat(after(20)).extracting(Problem::cause).containsExactly("slipway-part: stuck", "beside");
    }

    @Test
    void aJobFailsUntilItsNextSuccess() {
        run("1", Run.Outcome.FAILED, Run.STOPPED_ON_REQUEST);
        assertThat(after(60)).isEmpty();
        Instant first = time.now();
        run("2", Run.Outcome.FAILED, "exit 1");
        assertThat(after(60)).singleElement().matches(one -> !one.isCritical());
        jobs = jobs.apply(new JobsRecord.SchedulePut(
                JOB,
                JobJson.schedule(Json.parse("{\"cron\":\"0 3 * * *\"}"), "nightly", Set.of())
                        .schedule(),
                time.now()));
        run("3", Run.Outcome.FAILED, "exit 2");
        assertThat(after(60))
                .containsExactly(Problem.critical(
                                "job-failed", JOB, "its last 2 runs failed: exit 2", "slipway job runs shop.report")
                        .withPath("/shop/report")
                        .withSince(first));

        jobs = jobs.apply(new JobsRecord.RunPut(Run.created(JOB, "4", null, time.now(), time.now())));
        assertThat(after(310)).extracting(Problem::kind).containsExactly("job-failed", "job-waiting");
        run("4", Run.Outcome.SUCCESS, "");
        assertThat(after(4)).isEmpty();
    }

    private List<Problem> withVolume(long usedMb, @Nullable String remedy) {
        node(
                "agent",
                true,
                UNIT.well("")
                        .withSpaces(List.of(
                                new Space("v1", "shop_db.instance-1._app.1", usedMb * MIB, 100 * MIB, remedy))));
        return after(10);
    }

    @Test
    void anEnforcedVolumeWarnsEarlierAndBecomesCritical() {
        assertThat(withVolume(80, null)).isEmpty();
        assertThat(withVolume(75, "grow it")).isEmpty();
        assertThat(withVolume(76, "grow it")).extracting(Problem::isCritical).containsExactly(false);
        assertThat(withVolume(120, null)).extracting(Problem::isCritical).containsExactly(false);
        assertThat(withVolume(91, "grow it")).extracting(Problem::isCritical).containsExactly(true);
        assertThat(withVolume(120, "grow it").get(0).cause())
                .contains("holds 120 MiB of 100 MiB; its task cannot run; grow it");
    }

    @Test
    void seriesEndWithTheirSubjectAndWithTheLeadership() {
        run("1", Run.Outcome.FAILED, "exit 1");
        node(
                "agent",
                true,
                UNIT.well("")
                        .withSpaces(List.of(new Space(
                                "v1", "shop_db.instance-e1b725f9-0162-11f2-b641-4595892efcd2._app.1", 90, 100))));
        assertThat(after(10)).extracting(Problem::path).containsExactly("/shop/db", "/shop/report");
        assertThat(metrics.scrape())
                .contains(
                        "problems_open{severity=\"warning\"} 2.0",
                        "job_failing{job_id=\"shop.report\"} 1.0",
                        "volume_used_bytes{app=\"/shop/db\",node=\"n1\",volume=\"v1\"} 90.0")
                .doesNotContain("job_last_success_seconds{");

        jobs = JobsState.EMPTY;
        assertThat(after(4)).hasSize(1);
        assertThat(metrics.scrape()).doesNotContain(JOB).contains("problems_open{severity=\"warning\"} 1.0");

        log.loseLeadership(0);
        time.settle();
        assertThat(problems.current()).isEmpty();
        assertThat(metrics.scrape()).doesNotContain("/shop/db", "problems_open{");
        assertThat(get("", Sight.ALL)).contains("volume-full:/shop/db:v1", "no leader answers");
    }

    @Test
    void callersSeeTheClusterAndTheirOwnWorkloads() {
        run("1", Run.Outcome.FAILED, "exit 1");
        followerWithFree(0);

        assertThat(get("", Sight.ALL)).contains(JOB, "\"severity\":\"critical\"", "\"total\":2");
        assertThat(get("", bank)).doesNotContain(JOB).contains("disk-full", "\"total\":1");
        assertThat(get("?limit=1", Sight.ALL)).doesNotContain(JOB).contains("\"total\":2");
        assertThat(get("?subject=" + JOB, Sight.ALL)).contains(JOB).doesNotContain("disk-full");
        assertThat(get("?limit=-1", Sight.ALL)).contains("expected a number");
    }

    @Test
    void aLoadBalancerHasOneProblemForEachAppAndOneOfItsOwn() {
        Proxies.About edge = new Proxies.About(
                "edge_inner.instance-e1b725f9-0162-11f2-b641-4595892efcd2._app.1",
                List.of(),
                List.of(
                        fault("/web", "no host", false),
                        fault("", "no certificate", false),
                        fault("/web", "no port", false)));
        String next = "slipway edge list --name edge/inner";
        assertThat(RouteProblems.find(edge).map(Finding::problem))
                .containsExactly(
                        Problem.warning("edge-failing", "/edge/inner", "no certificate", next)
                                .withPath("/edge/inner"),
                        Problem.warning("route-refused", "/web", "no host; no port", next)
                                .withPath("/web"));
    }

    @Test
    void aLoadBalancerThatCannotApplyItsConfigurationIsCritical() {
        Proxies.About edge = new Proxies.About(
                "", List.of(), List.of(fault("", "no reload", true), fault("/web", "no host", false)));
        assertThat(RouteProblems.find(edge)
                        .map(Finding::problem)
                        .filter(Problem::isCritical)
                        .map(Problem::kind))
                .containsExactly("edge-failing");
    }

    @Test
    void aRestoreIsOneProblemAndOnlyIfItsAgentsStayAway() {
        node(
                "master",
                true,
                RestoreWait.of(UNIT),
                RestoreWait.of(new UnitHealth.Unit("other", "", "")),
                UNIT.reporting(List.of(Problem.critical(NodeHealth.DOWN, "agent", "not back", "")), ""));
        assertThat(after(290)).isEmpty();
        assertThat(after(20)).extracting(Problem::id).containsExactly("restore-waiting:cluster");
    }

    @Test
    void aCauseNamesOnlyTheEffectsThatTheCallerMaySee() {
        node(
                "master",
                true,
                UNIT.reporting(
                        List.of(
                                Problem.warning("backup-failed", "backups", "403", ""),
                                Problem.warning("volume-backup-failed", "/shop/data", "403", "")
                                        .withPath("/shop/db")),
                        ""));
        assertThat(after(10)).hasSize(2);
        assertThat(get("", Sight.ALL)).contains("403; effects: volume-backup-failed:/shop/data");
        assertThat(get("", bank)).contains("backup-failed").doesNotContain("shop");
    }

    private static Proxies.Fault fault(String app, String reason, boolean critical) {
        return new Proxies.Fault(app, reason, critical, Optional.of("other"), Optional.empty(), Optional.empty());
    }
}
