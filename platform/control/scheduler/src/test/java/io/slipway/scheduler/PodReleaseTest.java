package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.ProxyKind;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.scheduler.release.Stage.Phase;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Releases and autoscaling of a pod with the containers web and side, on simulated time. */
class PodReleaseTest {
    private static final PathId WEB = PathId.absolute("/web");
    private static final String POD = """
            {'id':'/web','scaling':{'instances':4},%s
             'labels':{'DCOS_SERVICE_NAME':'web','DCOS_SERVICE_SCHEME':'http','DCOS_SERVICE_PORT_INDEX':'0'},
             'containers':[{'name':'web','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'%s'}}},
              {'name':'side','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'side'}},
               'endpoints':[{'name':'http','hostPort':0,'labels':{'VIP_0':'/web:80'}}]}]}
            """;
    private static final String AUTOSCALED = "'autoscale':{'max':9,'cpu':50},";
    private static final String MANUAL = "'canary','steps':[{'weight':25,'approval':true}],'keepOldSeconds':5";

    private final TestCluster cluster = TestCluster.with("cpus:16;mem:16384;disk:10000;ports:[31000-31999]");
    private final FakeProxy proxy = new FakeProxy(cluster);

    @BeforeEach
    void theOldVersionRuns() {
        begin("'rolling'", AUTOSCALED, "old");
        assertEnds(State.LIVE, "old", 4);
    }

    private SchedulerApi.StartedRelease release(String strategy, String pod) {
        String json = "{'strategy':" + strategy + ",'minRunningSeconds':1,'apps':[" + pod + "]}";
        return cluster.await(cluster.api()
                .release(new AppRequests().release(Json.parse(json.replace('\'', '"'))), PLAIN));
    }

    private void begin(String strategy, String fields, String command) {
        release(strategy, POD.formatted(fields, command));
    }

    private Release last() {
        List<Release> all = cluster.snapshot().releases();
        return all.get(all.size() - 1);
    }

    private AppEndpoints endpoints() {
        return cluster.scheduler().endpoints().apps().get(WEB);
    }

    private void scale(int instances) {
        cluster.await(cluster.scheduler().view().scale(endpoints().scaled(), instances));
    }

    private void hold() {
        cluster.until(() -> last().status().stage().phase() == Phase.HOLDING);
    }

    private void assertEnds(State state, String command, int instances) {
        cluster.until(() -> last().status().state().isEnd(), Duration.ofHours(1));
        assertThat(last().status().state()).as("%s", last().status()).isEqualTo(state);
        cluster.untilDone();
        cluster.advance(Duration.ofSeconds(2));
        assertThat(cluster.master.tasks.live("web")).hasSize(instances);
        assertThat(proxy.share(command)).isEqualTo(100);
        assertThat(proxy.lost).isZero();
    }

    static Stream<Arguments> moments() {
        return Stream.of(
                        "'rolling'",
                        "'blue-green','keepOldSeconds':5",
                        "'canary','keepOldSeconds':5,'steps':[{'weight':25,'holdSeconds':5}]")
                .flatMap(strategy -> IntStream.range(0, 8).mapToObj(moment -> Arguments.of(strategy, moment)));
    }

    @ParameterizedTest
    @MethodSource("moments")
    @SlowTest
    void getsLiveOverAFailover(String strategy, int moment) {
        Instant named = endpoints().app().versionInfo().serviceNameSince();
        begin(strategy, AUTOSCALED, "new");
        cluster.advance(Duration.ofMillis(moment * 1300L));
        if (moment % 2 == 0) {
            cluster.takeSnapshots();
            cluster.time.settle();
        }
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());

        assertEnds(State.LIVE, "new", 4);
        assertThat(endpoints().app().versionInfo().serviceNameSince())
                .isNotNull()
                .isEqualTo(named);
        assertThat(endpoints().app().autoscale()).isNotNull();
    }

    @Test
    void aCanaryWithErrorsIsRolledBackAndCanBeRetried() {
        proxy.fails = "new"::equals;
        begin(MANUAL, "", "new");
        assertEnds(State.ROLLED_BACK, "old", 4);

        proxy.fails = any -> false;
        cluster.await(cluster.api().retryRelease(last().id(), PLAIN));
        hold();
        assertThat(proxy.share("new")).isCloseTo(25, within(0.5));
        assertThat(cluster.scheduler().proxies().wanted(ProxyKind.VIP))
                .hasSize(5)
                .allMatch(task -> task.contains(".side."));
    }

    @Test
    void theAutoscalerOwnsTheNumberOfInstancesAlsoOfAnOldVersion() {
        scale(6);
        cluster.untilDone();
        begin("'rolling'", AUTOSCALED, "second");
        assertEnds(State.LIVE, "second", 6);

        begin(MANUAL, "", "new");
        hold();
        scale(7);
        assertThat(endpoints().app().instances())
                .as("the new version is not autoscaled")
                .isEqualTo(4);
        cluster.await(cluster.api().abortRelease(last().id(), true, PLAIN));
        assertEnds(State.ROLLED_BACK, "second", 7);
    }

    @Test
    void startsAfterItsDependenciesAndIsToldOfLabelsWithoutEffect() {
        SchedulerApi.Deployment deployment = release("'rolling'", """
                {'id':'/a','dependencies':['/db'],'labels':{'HAPROXY_GROUP':'external'},'containers':[{'name':'c',
                 'labels':{'HAPROXY_0_VHOST':'a'},'resources':{'cpus':1,'mem':32},'exec':{'command':{'shell':'c'}}}]},
                {'id':'/db','cmd':'db'}
                """).deployment();

        assertThat(deployment.steps()).hasSize(3).last().asString().contains("app=/a");
        assertThat(deployment.remarks())
                .asString()
                .contains("move it to the labels of the pod", "edge has no route to /a");
    }
}
