package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Answers;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.RouteAnswers;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A release is not live if its clients get clearly worse answers. */
class ReleaseAnswersTest {
    private static final String LABELS = "'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'shop.test'}";
    private static final String APP = "{'id':'/web','cmd':'one'," + LABELS + "}";
    private static final String POD =
            "{'id':'/web'," + LABELS + ",'containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},"
                    + "'exec':{'command':{'shell':'one'}},'endpoints':[{'name':'http','hostPort':0}]}]}";

    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;
    private String answers = "-";
    private int second;
    private String host = "shop.test";
    private String hostAfter = host;

    /** One letter for each second, repeated: good, 404, 500, an open request, none, or a scan beside a good one. */
    private void startClients() {
        cluster.time.newLoop("edge").every(Duration.ofSeconds(1), () -> {
            char kind = answers.charAt(second++ % answers.length());
            Answers got = new Answers(
                    kind == 'g' || kind == 's' ? 1 : 0, kind == '4' ? 1 : kind == 's' ? 200 : 0, kind == '5' ? 1 : 0);
            cluster.scheduler()
                    .proxies()
                    .routes()
                    .add(
                            kind == '-'
                                    ? List.of()
                                    : List.of(new RouteAnswers.Report("/web", host, got, kind == 'o' ? 1 : 0)));
        });
    }

    private ReleaseStatus release(String first, String policy, String next, String before, String after) {
        startClients();
        releases.live(first);
        answers = before;
        cluster.advance(Duration.ofMinutes(1));
        releases.start(policy, next);
        cluster.until(() -> cluster.snapshot().deployments().isEmpty(), Duration.ofMinutes(1));
        answers = after;
        host = hostAfter;
        second = 0;
        return releases.end();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        g          | 5                                        | ROLLED_BACK
        g          | 4                                        | ROLLED_BACK
        g          | 55g                                      | ROLLED_BACK
        g----      | 5----                                    | ROLLED_BACK
        g          | oooooooooooooooooooooooo5555555555555555 | ROLLED_BACK
        g          | g                                        | LIVE
        g          | ggggggggggggggggggg5                     | LIVE
        g          | 555555gggggggggggggggggggggggggggggggggg | LIVE
        g          | ooooooooooooooooooooooooooooog           | LIVE
        g          | s                                        | LIVE
        g          | -                                        | LIVE
        -          | 4                                        | LIVE
        5          | 5                                        | ROLLED_BACK
        5555555ggg | 5                                        | ROLLED_BACK
        5          | 5555555555555555555g                     | ROLLED_BACK
        5          | 55g                                      | LIVE
        5          | g                                        | LIVE
        4          | 4                                        | LIVE
        """)
    void comparesTheAnswersBeforeAndAfter(String before, String after, State end) {
        assertThat(release(APP, "'autoRollback':true,", APP.replace("one", "two"), before, after)
                        .state())
                .isEqualTo(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {APP, POD})
    void withoutARollbackItFailsAndSaysWhy(String first) {
        ReleaseStatus end = release(first, "'autoRollback':false,", first.replace("one", "two"), "g", "5");

        assertThat(end.state()).isEqualTo(State.FAILED);
        assertThat(end.problem().message()).startsWith("/web answers worse than before at shop.test");
    }

    @ParameterizedTest
    @CsvSource({"g,5,ROLLED_BACK", "g,g,LIVE", "5g,5g,LIVE"})
    void soItDoesIfTheRouteGetsAnotherHost(String before, String after, State end) {
        hostAfter = "a.test";
        assertThat(release(APP, "", APP.replace("shop.test", "a.test,shop.test"), before, after)
                        .state())
                .isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource({"5,FAILED", "5g,LIVE"})
    void aNewAppFailsOnlyIfNearlyAllRequestsDo(String after, State end) {
        startClients();
        answers = after;
        releases.start("", APP);
        assertThat(releases.end().state()).isEqualTo(end);
    }

    /** Edge counts five requests a second for each task, which fail if it has this command. */
    private void countByTask(String failing) {
        cluster.time.newLoop("tasks").every(Duration.ofSeconds(1), () -> {
            Map<String, TaskTraffic> report = new HashMap<>();
            releases.tasks()
                    .forEach(task -> report.put(
                            task.info.taskId().value(),
                            new TaskTraffic(
                                    100,
                                    0,
                                    new Counts(
                                            5L * second,
                                            task.info.command().value().equals(failing) ? 5L * second : 0,
                                            0))));
            cluster.scheduler().proxies().report("edge", "lb", ProxyKind.EDGE, report);
        });
    }

    @ParameterizedTest
    @CsvSource({"two,ROLLED_BACK", "one,LIVE", "none,LIVE"})
    void theLastOldInstanceStaysUntilTheNewOnesHaveAnsweredWell(String failing, State end) {
        String app = APP.replace("'cmd'", "'instances':3,'cmd'");
        startClients();
        answers = "g";
        releases.live(app);
        countByTask(failing);
        cluster.advance(Duration.ofMinutes(1));
        var old = releases.tasks();

        releases.start("", app.replace("one", "two"));

        assertThat(releases.end().state()).as("%s", releases.status()).isEqualTo(end);
        assertThat(releases.tasks()).hasSize(3).filteredOn(old::contains).hasSize(end == State.LIVE ? 0 : 1);
    }

    @Test
    void theLabelAcceptsWorseAnswers() {
        String next = APP.replace("'labels':{", "'labels':{'SLIPWAY_ROUTE_CHECK':'false',");
        assertThat(release(APP, "", next, "g", "5").state()).isEqualTo(State.LIVE);
    }

    @Test
    void anUpdateOutsideAReleaseKeepsTheOldInstanceUntilTheNewOneListensOrAMinuteHasPassed() {
        releases.live(APP);
        var old = releases.tasks().get(0);
        cluster.scheduler()
                .probePortsWith((agent, task, ports) -> CompletableFuture.completedFuture(
                        Optional.of(task.equals(old.info.taskId()) ? ports : Set.of())));

        cluster.put("/web", "{'cmd':'two'}");
        cluster.advance(Duration.ofSeconds(40));
        assertThat(releases.tasks()).hasSize(2).contains(old);

        cluster.advance(Duration.ofSeconds(40));
        assertThat(releases.tasks()).hasSize(1).doesNotContain(old);
    }
}
