package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.slipway.endpoints.Answers;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.RouteAnswers;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Strictness;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A release with a host is live when edge routes that host to it. */
class ReleaseHostsTest {
    private static final String WEB =
            "{'id':'/web','cmd':'one','labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'Shop.test'}}";
    private static final String PREVIEW = WEB.replace("/web", "/preview");
    private static final String EDGE = "{'cmd':'edge','env':{'EDGE_GROUP':'external','EDGE_HTTP_PORT':'8080'}}";

    private static final Checks USUAL = Checks.of(Strictness.HARMFUL);

    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;
    private String edgeHost = "lb";
    private boolean routes = true;
    private boolean reports = true;
    private String failure = "";
    private List<Proxies.Fault> faults = List.of();

    private void startEdge() {
        cluster.put("/edge", EDGE);
        cluster.untilDone();
        String task = cluster.master.tasks.live("edge").get(0).info.taskId().value();
        cluster.time.newLoop("edge").every(Duration.ofMillis(500), () -> {
            Proxies proxies = cluster.scheduler().proxies();
            Map<String, TaskTraffic> tasks = proxies.wanted(ProxyKind.EDGE).stream()
                    .collect(Collectors.toMap(
                            id -> id,
                            id -> new TaskTraffic(
                                    routes && !proxies.draining(ProxyKind.EDGE).contains(id) ? 100 : 0,
                                    0,
                                    Counts.NONE)));
            if (reports) {
                proxies.report(
                        "edge",
                        edgeHost,
                        ProxyKind.EDGE,
                        tasks,
                        new Proxies.About(task, List.of(), faults, List.of(new Proxies.Backends("/web", failure))));
            }
        });
        cluster.advance(Duration.ofSeconds(1));
    }

    private List<String> urls(String app) {
        return cluster.api().urls(TestCluster.id(app));
    }

    @Test
    void waitsForTheRouteAlsoUnderANewLeader() {
        startEdge();
        routes = false;
        releases.start("", WEB);
        cluster.advance(Duration.ofSeconds(20));
        reports = false;
        releases.failOver();
        cluster.advance(Duration.ofSeconds(30));
        assertThat(releases.status().state()).isEqualTo(State.DEPLOYING);
        reports = true;
        routes = true;
        assertThat(releases.end().state()).isEqualTo(State.LIVE);
        assertThat(urls("/web")).containsExactly("http://shop.test:8080/");
    }

    @ParameterizedTest
    @CsvSource({"0,LIVE", "1,FAILED"})
    void aNewAppIsNotLiveBeforeEdgeHasReportedItsFirstAnswers(int failed, State end) {
        startEdge();
        releases.start("", WEB.replace("'cmd'", "'healthChecks':[{'protocol':'MESOS_TCP'}],'cmd'"));
        cluster.until(() -> cluster.snapshot().deployments().isEmpty(), Duration.ofMinutes(1));
        cluster.advance(Duration.ofMillis(1500));
        var answers = new RouteAnswers.Report("/web", "shop.test", new Answers(1 - failed, 0, failed), 0);
        cluster.time
                .newLoop("clients")
                .every(
                        Duration.ofMillis(500),
                        () -> cluster.scheduler().proxies().routes().add(List.of(answers)));

        assertThat(releases.end().state()).isEqualTo(end);
    }

    @Test
    void namesNoUrlWithoutItsCertificate() {
        startEdge();
        releases.live(WEB);
        Proxies.Fault coded = new Proxies.Fault(
                "/web",
                "in any words",
                false,
                Optional.of("certificate-missing"),
                Optional.empty(),
                Optional.of("shop.test"));
        for (List<Proxies.Fault> reported : List.of(List.of(coded), List.<Proxies.Fault>of(), List.of(coded))) {
            faults = reported;
            cluster.advance(Duration.ofSeconds(1));
            assertThat(urls("/web").isEmpty()).isEqualTo(!reported.isEmpty());
        }
    }

    @Test
    void aHostThatMovesWithinAReleaseNeedsAnOrder() {
        startEdge();
        releases.live(WEB);
        String moved = WEB.replace("Shop", "old");
        assertThat(releases.dryRun(moved, PREVIEW).warnings())
                .singleElement()
                .asString()
                .endsWith("add 'dependencies: [/preview]' to /web");
        assertThat(releases.dryRun(moved.replace("'cmd'", "'dependencies':['/preview'],'cmd'"), PREVIEW)
                        .warnings())
                .isEmpty();
    }

    @Test
    void namesTheHostWhenItIsLate() {
        startEdge();
        routes = false;
        releases.start("", WEB);
        assertThat(releases.end().problem().message()).endsWith("edge on lb does not route shop.test to /web");
    }

    @ParameterizedTest
    @CsvSource({
        "external,externl,but edge serves external,HOST_UNSERVED",
        "HAPROXY_GROUP,HA_PROXY_GROUP,no label HAPROXY_GROUP,HOST_UNSERVED",
        "/web,/preview,while /web has it,HOST_TAKEN"
    })
    void refusesAHostThatWouldNotLeadToTheApp(String right, String wrong, String why, WarningCode code) {
        startEdge();
        assertThat(releases.live(WEB).warnings()).isEmpty();
        String app = WEB.replace(right, wrong);
        assertThat(releases.dryRun(app).coded())
                .extracting(Warning::code, Warning::subject)
                .containsExactly(tuple(code, "shop.test"));
        releases.checks = USUAL;
        assertThatThrownBy(() -> releases.dryRun(app)).hasMessageContainingAll("/labels/HAPROXY_0_VHOST", why);
        assertThatThrownBy(() -> releases.start("'strategy':'canary',", app)).hasMessageContaining(why);
        releases.live(app.replace("HA_PROXY", "OWN").replace("'labels':{", "'labels':{'SLIPWAY_ROUTE_CHECK':'false',"));
    }

    @Test
    void onlyTheOwnerOfAContestedHostIsReleasedAndItsNameMayBeHidden() {
        startEdge();
        releases.live(WEB);
        cluster.put("/preview", PREVIEW);
        faults = List.of(new Proxies.Fault(
                "/preview",
                "/preview does not get shop.test: /web has it; change the labels of one of them",
                false,
                Optional.of("claim-taken"),
                Optional.of("/preview"),
                Optional.of("shop.test")));
        releases.live(WEB.replace("one", "two"));
        assertThat(releases.live(PREVIEW.replace("one", "two")).warnings())
                .singleElement()
                .asString()
                .contains("--move-hosts");
        releases.checks = USUAL;
        ChangeReview other = new ChangeReview() {
            @Override
            public void check(Group before, Group after) {}

            @Override
            public void checkEnding(Set<PathId> apps) {
                throw new ApiError(403, "not yours");
            }
        };
        assertThatThrownBy(() -> releases.start(new SchedulerApi.Options(false, false, null, other), "", PREVIEW))
                .hasMessageContaining("while another app has it");
        assertThat(urls("/preview")).isEmpty();
    }

    @Test
    void aHostCanBeSharedByPathsOrMovedInOneRelease() {
        startEdge();
        releases.live(WEB, PREVIEW.replace("}}", ",'HAPROXY_0_PATH':'/new','HAPROXY_0_REDIRECT_TO_HTTPS':'true'}}"));
        assertThat(urls("/preview")).containsExactly("https://shop.test/new");
        releases.live(WEB.replace("Shop", "old"), PREVIEW);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.21,https://shop.test/", "127.0.0.2,http://shop.test:8080/"})
    void aLoginLeadsToHttpsUnlessEdgeIsOnLoopback(String agent, String url) {
        edgeHost = agent;
        startEdge();
        releases.live(WEB.replace("}}", ",'HAPROXY_0_LOGIN':'key'},'secrets':{'key':{'source':'key'}}}"));
        assertThat(urls("/web")).containsExactly(url);
    }

    @Test
    void aRenamedComposeServiceGetsItsHostAfterTheRelease() {
        startEdge();
        releases.live(WEB.replace("}}", ",'SLIPWAY_COMPOSE_SERVICE':'web'}}"));
        routes = false;
        assertThat(releases.live(PREVIEW.replace("}}", ",'SLIPWAY_COMPOSE_SERVICE':'preview'}}"))
                        .warnings())
                .hasSize(1);
    }

    @Test
    void withoutARunningEdgeItWarnsAndHasNoUrl() {
        cluster.scheduler()
                .proxies()
                .report(
                        "other",
                        "lb",
                        ProxyKind.EDGE,
                        Map.of(),
                        new Proxies.About("No Task_...instance-1", List.of(), List.of()));
        assertThat(releases.live(WEB).warnings()).singleElement().asString().endsWith("edge is not installed");
        cluster.put("/edge", EDGE.replace("'cmd'", "'cpus':1000,'cmd'"));
        assertThat(releases.live(WEB).warnings()).singleElement().asString().startsWith("no running edge");
        assertThat(urls("/web")).isEmpty();
    }

    @Test
    void groupsOfOtherLoadBalancersStillDeploy() {
        releases.live(WEB.replace("external", "outside"));
        startEdge();
        assertThat(releases.live(WEB.replace("external", "outside").replace("one", "two"))
                        .warnings())
                .hasSize(1);
        cluster.put("/marathon-lb", "{'cmd':'lb'}");
        assertThat(releases.live(PREVIEW.replace("external", "internal")).warnings())
                .isEmpty();
    }

    @Test
    void aHealthyVersionThatOthersCannotReachReplacesNothing() {
        startEdge();
        String checked = WEB.replace("'cmd'", "'healthChecks':[{'protocol':'MESOS_TCP'}],'cmd'");
        releases.live(checked);
        var before = releases.tasks();
        cluster.scheduler()
                .probePortsWith((agent, id, ports) -> CompletableFuture.completedFuture(Optional.of(Set.of())));

        releases.start("'autoRollback':true,", checked.replace("one", "two"));

        assertThat(releases.end().state()).isEqualTo(State.ROLLED_BACK);
        assertThat(releases.tasks()).isEqualTo(before);
    }

    @Test
    void anUnchangedAppIsNotLiveWhileEdgeHasNoWorkingBackend() {
        startEdge();
        releases.live(WEB);
        failure = "edge has no working backend for shop.test";

        releases.start("", WEB);

        assertThat(releases.end().problem().message()).endsWith(failure);
    }
}
