package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.DeploymentInfo.Action;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.DeploymentInfo.Step;
import io.slipway.marathonapi.QueueItem.OffersSummary;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.QueueItem.Rejects;
import io.slipway.marathonapi.QueueItem.UnusedOffer;
import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the API shows of tasks, deployments and the launch queue. */
class TaskJsonTest {
    private static final PathId APP = PathId.absolute("/a");
    private static final PathId POD = PathId.absolute("/p");
    private static final Instant T1 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant T2 = Instant.parse("2026-01-02T00:00:00Z");
    private static final Instant T3 = Instant.parse("2026-01-03T00:00:00Z");
    private static final Instant T4 = Instant.parse("2026-01-04T00:00:00Z");

    private static String text(Object json) {
        return json.toString().replace('"', '\'').replaceAll("2026-01-0(\\d)T00:00:00.000Z", "T$1");
    }

    private static Task task(String state, List<Health> health) {
        return new Task(
                "t", APP, "h", state, "*", List.of(), List.of(), List.of(), null, null, null, null, null, health,
                List.of(), null, null, 0, "", List.of(), false, null, null, "");
    }

    private static Health health(boolean alive) {
        return new Health(alive, 2, T1, T2, T3, "refused", "i");
    }

    @Test
    void showsEverythingKnownOfATask() {
        TaskFailure failure = new TaskFailure(APP, "u", "TASK_FAILED", "m", "h", T1, T2, "s", "REASON", 3);
        Task task = new Task(
                "t",
                APP,
                "h",
                "TASK_RUNNING",
                "r",
                List.of(31000),
                List.of(10000),
                List.of(new Task.IpAddress("10.0.0.1", "IPv4")),
                "s",
                T1,
                T2,
                T3,
                T1,
                List.of(health(true)),
                List.of(new Task.LocalVolume(APP, "data", "uuid", "id")),
                "region",
                "zone",
                4,
                "up",
                List.of(failure),
                true,
                T4,
                null,
                "paused");

        assertThat(text(TaskJson.write(task)))
                .isEqualTo("{'appId':'/a','healthCheckResults':[{'alive':true,'consecutiveFailures':2,"
                        + "'firstSuccess':'T1','lastFailure':'T3','lastFailureCause':'refused','lastSuccess':'T2',"
                        + "'instanceId':'i'}],'host':'h','id':'t','ipAddresses':[{'ipAddress':'10.0.0.1',"
                        + "'protocol':'IPv4'}],'ports':[31000],'servicePorts':[10000],'slaveId':'s',"
                        + "'state':'TASK_RUNNING','stagedAt':'T1','startedAt':'T2','version':'T3','configVersion':'T1',"
                        + "'localVolumes':[{"
                        + "'runSpecId':'/a','containerPath':'data','uuid':'uuid','persistenceId':'id'}],"
                        + "'region':'region','zone':'zone','role':'r','instanceIndex':4,'instanceState':'paused',"
                        + "'statusMessage':'up',"
                        + "'lastFailures':[{'appId':'/a','host':'h','message':'m','state':'TASK_FAILED',"
                        + "'taskId':'u','timestamp':'T2','version':'T1','slaveId':'s','reason':'REASON',"
                        + "'exitCode':3}],'instancePaused':true,'unreachableSince':'T4'}");
    }

    @Test
    void leavesOutWhatIsNotKnownOfATask() {
        assertThat(text(TaskJson.write(task("TASK_STAGING", List.of()))))
                .isEqualTo("{'appId':'/a','healthCheckResults':[],'host':'h','id':'t','ports':[],"
                        + "'state':'TASK_STAGING','role':'*','instanceIndex':0}");
        assertThat(text(TaskJson.failure(new TaskFailure(APP, "u", "TASK_FAILED", "m", "", T1, T2, null, null, null))))
                .isEqualTo("{'appId':'/a','host':'','message':'m','state':'TASK_FAILED','taskId':'u',"
                        + "'timestamp':'T2','version':'T1'}");
    }

    @ParameterizedTest
    @CsvSource({
        "TASK_STAGING, '',         staged",
        "TASK_STARTING, '',        staged",
        "TASK_RUNNING, '',         running",
        "TASK_RUNNING, true,       running healthy",
        "TASK_RUNNING, true false, running unhealthy",
        "TASK_RUNNING, false,      running unhealthy",
        "TASK_STARTING, true,      staged",
        "TASK_KILLING, false,      ''"
    })
    void isCountedByItsStateAndItsChecks(String state, String checks, String expected) {
        Task task = task(
                state,
                Arrays.stream(checks.split(" "))
                        .filter(check -> !check.isEmpty())
                        .map(check -> health(check.equals("true")))
                        .toList());

        String counted = (task.isStaged() ? "staged " : "")
                + (task.isRunning() ? "running " : "")
                + (task.isHealthy() ? "healthy " : "")
                + (task.isUnhealthy() ? "unhealthy " : "");
        assertThat(counted.strip()).isEqualTo(expected);
    }

    @Test
    void showsWhatADeploymentDoesToAppsAndPods() {
        ReadinessResult ready =
                new ReadinessResult("check", "t", true, new ReadinessResult.Response(200, "text/plain", "ok"));
        ReadinessResult unknown = new ReadinessResult("check", "u", false, null);
        DeploymentInfo deployment = new DeploymentInfo(
                "d",
                T1,
                Set.of(POD, APP),
                List.of(
                        new Step(List.of(Action.of(ActionType.StartApplication, POD, true))),
                        new Step(List.of(
                                Action.of(ActionType.ScaleApplication, POD, true),
                                Action.of(ActionType.RestartApplication, APP, false)))),
                List.of(new Action(ActionType.RestartApplication, APP, false, List.of(ready, unknown))),
                2,
                List.of(new WaitReason(WaitCode.NO_OFFERS, "waits")));

        assertThat(text(DeploymentJson.write(deployment)))
                .isEqualTo(
                        "{'id':'d','version':'T1','affectedApps':['/a'],'affectedPods':['/p'],'steps':["
                                + "{'actions':[{'action':'StartPod','pod':'/p'}]},{'actions':[{'action':'ScalePod','pod':'/p'},"
                                + "{'action':'RestartApplication','app':'/a'}]}],'currentActions':[{"
                                + "'action':'RestartApplication','app':'/a','readinessCheckResults':[{'name':'check',"
                                + "'taskId':'t','ready':true,'lastResponse':{'status':200,'contentType':'text/plain',"
                                + "'body':'ok'}},{'name':'check','taskId':'u','ready':false}]}],'currentStep':2,"
                                + "'totalSteps':2,'reasonsInWords':['waits'],'waitReasons':[{'code':'no-offers','message':'waits'}]}");
    }

    private static QueueItem queued(RunSpec spec, Duration timeLeft, OffersSummary summary) {
        UnusedOffer unused = new UnusedOffer("o", "s", "h", List.of(RejectReason.InsufficientCpus), T2, List.of());
        return new QueueItem(
                spec,
                2,
                timeLeft,
                false,
                T1,
                summary,
                List.of(unused),
                List.of(new WaitReason(WaitCode.NO_OFFERS, "waits")));
    }

    @Test
    void showsWhatWaitsInTheQueueAndWhy() {
        AppDefinition app = AppDefinition.of(APP).cmd("sleep 1").role("r").build();
        OffersSummary summary = new OffersSummary(
                5,
                4,
                T3,
                T4,
                List.of(new Rejects(RejectReason.InsufficientCpus, 1, 2)),
                List.of(new Rejects(RejectReason.UnfulfilledRole, 3, 4)));

        assertThat(text(QueueJson.write(queued(app, Duration.ofMillis(1001), summary), true)))
                .isEqualTo(
                        "{'count':2,'delay':{'timeLeftSeconds':2,'overdue':false},'since':'T1',"
                                + "'processedOffersSummary':{'processedOffersCount':5,'unusedOffersCount':4,"
                                + "'lastUnusedOfferAt':'T3','lastUsedOfferAt':'T4','rejectSummaryLastOffers':[{"
                                + "'reason':'InsufficientCpus','declined':1,'processed':2}],'rejectSummaryLaunchAttempt':[{"
                                + "'reason':'UnfulfilledRole','declined':3,'processed':4}]},'lastUnusedOffers':[{'offer':{"
                                + "'id':'o','hostname':'h','agentId':'s'},'reason':['InsufficientCpus'],'timestamp':'T2'}],"
                                + "'app':" + text(AppJson.write(app))
                                + ",'role':'r','reasonsInWords':['waits'],'waitReasons':[{'code':'no-offers','message':'waits'}]}");
    }

    @Test
    void showsPodsInTheQueueAndOffersOnlyOnRequest() {
        PodDefinition pod = PodJson.read(AppSpecsTest.json("{'id':'/p','containers':[]}"));
        OffersSummary summary = new OffersSummary(0, 0, null, null, List.of(), List.of());

        assertThat(text(QueueJson.write(queued(pod, Duration.ofSeconds(1), summary), false)))
                .isEqualTo(
                        "{'count':2,'delay':{'timeLeftSeconds':1,'overdue':false},'since':'T1',"
                                + "'processedOffersSummary':{'processedOffersCount':0,'unusedOffersCount':0,"
                                + "'rejectSummaryLastOffers':[],'rejectSummaryLaunchAttempt':[]},'pod':"
                                + text(PodJson.write(pod))
                                + ",'role':'*','reasonsInWords':['waits'],'waitReasons':[{'code':'no-offers','message':'waits'}]}");
    }
}
