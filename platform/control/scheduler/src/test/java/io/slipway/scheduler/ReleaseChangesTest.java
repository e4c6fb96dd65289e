package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.Strictness;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.ReleaseChange;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.StartedRelease;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.scheduler.tags.ImageUse;
import io.slipway.scheduler.tags.TagResolver;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release replaces tasks if something else would run, and only then. */
class ReleaseChangesTest {
    private static final String ONE = "sha256:" + "1".repeat(64);
    private static final String TWO = "sha256:" + "2".repeat(64);
    private static final String WEB =
            "{'id':'/web','cmd':'one','container':{'type':'DOCKER','docker':{'image':'api'}}}";
    private static final String POD =
            "{'id':'/pod','containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},'image':{'kind':'DOCKER','id':'api'}}]}";
    private static final String DB = "{'id':'/db','container':{'type':'DOCKER','docker':{'image':'db'},"
            + "'volumes':[{'containerPath':'d','mode':'RW','persistent':{'size':10}}]}}";
    private static final String JAR = "{'id':'/jar','cmd':'run','fetch':[{'uri':'http://ci.example/latest.jar'}]}";
    private static final String CANARY =
            "'strategy':'canary','steps':[{'weight':50,'holdSeconds':1}],'keepOldSeconds':0,";

    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;
    private final List<ImageUse> asked = new ArrayList<>();
    private final List<String> jobImages = new ArrayList<>();
    private TagResolver.Answer answer = TagResolver.Answer.ofRegistry(ONE);

    ReleaseChangesTest() {
        cluster.scheduler().resolveTagsWith((question, fleet) -> {
            asked.add(question.use());
            return CompletableFuture.completedFuture(answer);
        });
        cluster.scheduler().runJobsWith(new JobRunner() {
            @Override
            public void check(List<AppDefinition> jobs, ChangeReview review, boolean dryRun) {}

            @Override
            public CompletableFuture<Report> start(String run, AppDefinition job) {
                jobImages.addAll(job.images());
                return follow(run, job.id(), false);
            }

            @Override
            public CompletableFuture<Report> follow(String run, PathId job, boolean stop) {
                return CompletableFuture.completedFuture(new Report(true, true, ""));
            }
        });
    }

    private static String built(String app, String label, String value) {
        return "{'labels':{'" + label + "':'" + value + "'}," + app.substring(1);
    }

    private static String[] commit(String commit, String... apps) {
        return Stream.of(apps)
                .map(app -> built(app, ReleaseLabels.COMMIT, commit))
                .toArray(String[]::new);
    }

    private List<String> images() {
        return releases.tasks().stream()
                .map(task -> task.info.container().image())
                .toList();
    }

    @Test
    void aNewCommitChangesOnlyTheLabels() {
        releases.live(commit("a", WEB, POD, DB));
        var tasks = releases.tasks();
        assertThat(releases.dryRun(WEB, POD, DB).deployment().steps()).isEmpty();
        assertThat(releases.live(commit("b", WEB, POD, DB)).changes())
                .hasSize(3)
                .noneMatch(ReleaseChange::restarts);
        assertThat(releases.tasks()).isEqualTo(tasks);
        assertThat(List.of("/web", "/pod", "/db"))
                .allMatch(id -> "b".equals(releases.app(id).labels().get(ReleaseLabels.COMMIT)));
        RunSpec same = releases.app("/web");
        releases.live(commit("b", WEB));
        assertThat(releases.app("/web")).isEqualTo(same);
    }

    @Test
    void idleBuildsDoNotPushOutTheVersionForARollback() {
        releases.live(WEB.replace("one", "zero"));
        RunSpec first = releases.app("/web");
        IntStream.range(0, 55).forEach(i -> releases.live(commit("c" + i, WEB)));
        assertThat(cluster.scheduler().snapshot().versions().get(first.id())).contains(first);
    }

    @Test
    void aNewArtifactSparesTheDatabase() {
        releases.live(WEB, DB);
        assertThat(releases.live(built(WEB, ReleaseLabels.ARTIFACT, "a"), built(DB, ReleaseLabels.ARTIFACT, "a"))
                        .changes())
                .extracting(ReleaseChange::restarts)
                .containsExactly(true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CANARY, "'strategy':'blue-green','keepOldSeconds':0,"})
    void aMovedTagIsResolvedOnceForAppsPodsAndJobs(String policy) {
        releases.live(WEB, POD);
        asked.clear();
        answer = TagResolver.Answer.ofRegistry(TWO);
        StartedRelease started = releases.start(policy + "'jobs':[{'from':'/web','cmd':'migrate'}],", WEB, POD);
        assertThat(releases.end().state()).isEqualTo(State.LIVE);
        assertThat(asked).hasSize(1);
        assertThat(started.changes().get(0).reasons())
                .containsExactly("image api sha256:111111111111 -> sha256:222222222222");
        assertThat(images()).containsExactly("api@" + TWO, "api@" + TWO);
        assertThat(jobImages).containsOnly("api@" + TWO);
    }

    @ParameterizedTest
    @ValueSource(strings = {WEB, POD})
    void aRollbackAfterAFailoverRestoresTheDigest(String app) {
        RunSpec first = releases.live(app).changes().get(0).after();
        answer = TagResolver.Answer.ofRegistry(TWO);
        releases.start("", app);
        releases.failOver();
        releases.end();
        assertThat(images()).containsExactly("api@" + TWO);
        cluster.scheduler().resolveTagsWith((question, fleet) -> CompletableFuture.completedFuture(answer));
        releases.live(RunSpecJson.write(first).toString());
        assertThat(images()).containsExactly("api@" + ONE);
    }

    @Test
    void aManualChangeKeepsTheDigestOfTheRelease() {
        releases.live(WEB);
        cluster.put("/web", "{'mem':80}");
        cluster.untilDone();
        assertThat(images()).containsExactly("api@" + ONE);
    }

    @Test
    void anImageThatCannotBeResolvedIsRefusedWithTheDigestThatRuns() {
        releases.checks = Checks.of(Strictness.HARMFUL);
        releases.live(commit("a", WEB));
        answer = TagResolver.Answer.failed("connection refused");

        for (String app : List.of(WEB, WEB.replace("one", "two"))) {
            assertThatThrownBy(() -> releases.dryRun(app))
                    .hasMessageContainingAll("/container/docker/image", "connection refused", "write api@" + ONE);
            assertThatThrownBy(() -> releases.start("", app)).hasMessageContaining("cannot be resolved");
        }
        assertThatThrownBy(() -> releases.start("", WEB.replace("'api'", "'apj'")))
                .hasMessageContaining("Check its name");
        releases.live(WEB.replace("'api'", "'api@" + ONE + "'"));
        assertThat(images()).containsExactly("api@" + ONE);
    }

    @Test
    void withALoginThatOnlyTasksHaveEachReleaseNeedsANewTag() {
        releases.checks = Checks.of(Strictness.HARMFUL);
        answer = TagResolver.Answer.failed("unauthorized");
        String app = WEB.replace("'cmd'", "'uris':['file:///etc/docker.tar.gz'],'cmd'");

        assertThat(releases.live(app).warnings()).singleElement().asString().contains("unauthorized");
        assertThatThrownBy(() -> releases.start("", app)).hasMessageContaining("cannot be resolved");
    }

    @Test
    void anImageOfTheEngineIsComparedByItsId() {
        answer = new TagResolver.Answer("", ONE, true, List.of(), false);
        cluster.put("/web", WEB);
        cluster.untilDone();
        assertThat(releases.live(WEB).changes()).noneMatch(ReleaseChange::restarts);
        answer = new TagResolver.Answer("", TWO, true, List.of(), true);
        assertThat(releases.live(WEB).changes()).allMatch(ReleaseChange::restarts);
        assertThat(releases.live(WEB).changes()).noneMatch(ReleaseChange::restarts);
        assertThat(images()).containsExactly("api");
    }

    @Test
    void aNewImageOfADatabaseDoesNotPreventACanary() {
        releases.live(WEB, DB);
        answer = TagResolver.Answer.ofRegistry(TWO);
        assertThat(releases.start(CANARY, WEB, DB).warnings())
                .singleElement()
                .asString()
                .startsWith("/db cannot run in two versions");
        releases.end();
        assertThat(images()).containsExactlyInAnyOrder("api@" + TWO, "db@" + ONE);
    }

    @Test
    void aRefusedCallerSendsNoLoginToARegistry() {
        String app = "{'secrets':{'pull':{'source':'bank/login'}},"
                + WEB.substring(1).replace("DOCKER", "MESOS").replace("'api'", "'api','pullConfig':{'secret':'pull'}");
        ChangeReview refusing = (before, after) -> {
            throw new ApiError(403, "not yours");
        };
        assertThatThrownBy(() -> releases.start(new SchedulerApi.Options(false, false, null, refusing), "", app))
                .hasMessage("not yours");
        assertThat(asked).isEmpty();
        releases.dryRun(app);
        assertThat(asked).containsExactly(new ImageUse("api", false, "bank/login"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        'cmd':'run'                                                            | true  | false
        'cmd':'curl -O http://ci/app && run'                                   | true  | true
        'cmd':'run','fetch':[{'uri':'http://ci/app'}]                          | true  | true
        'cmd':'run','fetch':[{'uri':'http://ci/app','sha256':'SUM'}]           | true  | false
        'container':{'docker':{'image':'a'}}                                   | false | false
        'container':{'docker':{'image':'a'}},'fetch':[{'uri':'http://ci/app'}] | true  | true
        'containers':[{SIZE,'exec':{'command':{'shell':'run'}}}]               | true  | false
        'containers':[{SIZE,IMAGE}]                                            | false | false
        'containers':[{SIZE,IMAGE,'artifacts':[{'uri':'http://ci/app'}]}]      | true  | true
        """)
    void aNewCommitKeepsTasksOnlyWhereTheSameIsKnownToRun(String fields, boolean alone, boolean inGroup) {
        String app = "{'id':'/x',"
                + fields.replace("SUM", "0".repeat(64))
                        .replace("SIZE", "'name':'a','resources':{'cpus':0.1,'mem':32}")
                        .replace("IMAGE", "'image':{'kind':'DOCKER','id':'a'}")
                + "}";
        releases.live(commit("a", app, WEB));

        assertThat(restarts(commit("a", app))).as("the same commit").containsExactly(false);
        assertThat(restarts(commit("b", app))).containsExactly(alone);
        assertThat(restarts(commit("b", app, WEB))).containsExactly(inGroup, false);
        releases.choices = new ReleaseRequest.Choices(ReleaseRequest.OnNewCommit.KEEP, Set.of(), false);
        assertThat(restarts(commit("b", app))).containsExactly(false);
        releases.choices = new ReleaseRequest.Choices(ReleaseRequest.OnNewCommit.REPLACE, Set.of(), false);
        assertThat(restarts(commit("b", app, WEB))).containsExactly(true, true);
    }

    private List<Boolean> restarts(String... apps) {
        return releases.dryRun(apps).changes().stream()
                .sorted(Comparator.comparing(
                                (ReleaseChange change) -> change.after().id())
                        .reversed())
                .map(ReleaseChange::restarts)
                .toList();
    }

    @Test
    void anAppGetsTheFileThatTheJobOfANewCommitFetches() {
        releases.live(commit("a", JAR));

        assertThat(releases.start("'jobs':[{'from':'/jar','cmd':'migrate'}],", commit("b", JAR))
                        .changes())
                .singleElement()
                .matches(ReleaseChange::restarts);
    }

    @Test
    void aRollbackSaysThatAFixedAddressHasOnlyTheNewestArtifact() {
        releases.live(built(JAR, ReleaseLabels.ARTIFACT, "1"));
        String first = RunSpecJson.write(releases.app("/jar")).toString();
        assertThat(releases.live(built(JAR, ReleaseLabels.ARTIFACT, "2")).warnings())
                .isEmpty();

        assertThat(releases.dryRun(first).warnings()).singleElement().asString().contains("may not get the artifact");
    }

    @Test
    void aRestartOfADatabaseThatNoFileAsksForIsAWarning() {
        releases.live(WEB, DB);
        answer = TagResolver.Answer.ofRegistry(TWO);
        assertThat(releases.dryRun(WEB, DB).warnings())
                .singleElement()
                .asString()
                .startsWith("/db has data, and is stopped and started only because a tag has moved: image db sha256:1");
        assertThat(releases.dryRun(WEB, DB.replace("{'id':'/db',", "{'id':'/db','mem':99,"))
                        .warnings())
                .isEmpty();
    }

    @Test
    void aCanaryBehindAVirtualIpWarnsOfClientsThatStayConnected() {
        String app = "{'id':'/api','cmd':'one','portDefinitions':[{'port':0,'labels':{'VIP_0':'/api:80'}}]}";
        releases.live(app, WEB);
        assertThat(releases.dryRun(app.replace("one", "two")).deployment().warnings())
                .isEmpty();
        assertThat(releases.start(CANARY, app.replace("one", "two"), WEB.replace("one", "two"))
                        .deployment()
                        .warnings())
                .singleElement()
                .asString()
                .contains("the virtual IP of /api divides only new connections");
    }

    @Test
    void theWorkOfADryRunGrowsNoFasterThanItsApps() {
        long _ = allocatedByDryRun(10); // The first run loads the classes.
        long few = allocatedByDryRun(100);

        assertThat(allocatedByDryRun(2000)).isLessThan(20 * few);
    }

    private static long allocatedByDryRun(int count) {
        ReleaseCluster own = new ReleaseCluster();
        String[] apps = IntStream.range(0, count)
                .mapToObj(i -> "{'id':'/g" + i % 40 + "/a" + i + "','cmd':'run','instances':0,'portDefinitions':[]}")
                .toArray(String[]::new);
        own.live(apps);
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(own.dryRun(apps).changes()).hasSize(count);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
