package io.slipway.autoscale.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.autoscale.rule.Reading;
import io.slipway.endpoints.AppView;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.Prometheus;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.endpoints.Watch;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.Health;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodJson;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.VersionInfo;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeasurementsTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Instant begin = time.now();
    private final Proxies proxies = new Proxies(time::nanoTime);
    private final Rates rates = new Rates();
    private final List<String> asked = new ArrayList<>();
    private HttpResponse kafka = HttpResponse.text(404, "Element not found");
    private boolean engineFails;
    private CompletableFuture<OptionalDouble> value = new CompletableFuture<>();
    private final Measurements measurements = new Measurements(
            time.newLoop("autoscale"),
            new Sources(
                    agent -> CompletableFuture.completedFuture(Optional.of(request -> statistics(agent))),
                    proxies,
                    new LoopbackTransport(request -> {
                        asked.add(request.path() + request.query().written());
                        return CompletableFuture.completedFuture(kafka);
                    }),
                    query -> value));

    /** Each task uses 0.4 CPUs and 50 MiB. The agent "silent" never answers. */
    private CompletableFuture<HttpResponse> statistics(String agent) {
        asked.add(agent);
        double seconds = Duration.between(begin, time.now()).toSeconds();
        String used = engineFails
                ? "'cpus_user_time_secs':0,'cpus_system_time_secs':0,'mem_rss_bytes':0"
                : "'cpus_user_time_secs':" + seconds * 0.3 + ",'cpus_system_time_secs':" + seconds * 0.1
                        + ",'mem_rss_bytes':52428800";
        String tasks = Stream.of("old", "young")
                .map(task -> "{'source':'" + task + "','statistics':{'timestamp':" + seconds + "," + used + "}}")
                .collect(Collectors.joining(",", "[", "]"));
        return agent.equals("silent")
                ? new CompletableFuture<>()
                : CompletableFuture.completedFuture(HttpResponse.json(200, tasks.replace('\'', '"')));
    }

    private AppView.Member task(String id, String agent, int healthyFor) {
        Health health = new Health(true, 0, begin.minusSeconds(healthyFor), null, null, null, id);
        Task task = new Task(
                id,
                PathId.absolute("/a"),
                "host",
                "TASK_RUNNING",
                "*",
                List.of(),
                List.of(),
                List.of(),
                agent,
                null,
                begin.minusSeconds(999),
                begin,
                begin,
                List.of(health),
                List.of(),
                null,
                null,
                0,
                "",
                List.of(),
                false,
                null,
                null,
                "");
        return new AppView.Member(task, true, Map.of(), "");
    }

    private List<String> read(String metrics) {
        String json = "{'id':'/a','instances':4,'cpus':0.5,'mem':200,'autoscale':{'max':9," + metrics + "}}";
        AppDefinition app = AppJson.read(Json.parse(json.replace('\'', '"')))
                .with()
                .versionInfo(VersionInfo.at(begin))
                .build();
        List<AppView.Member> tasks = List.of(
                task("old", "one", 100),
                task("young", "one", 0),
                task("far", "silent", 100),
                task("sick", "one", 100),
                task("spare", "one", 100));
        List<Endpoint> endpoints = new ArrayList<>();
        Map.of(
                        "old",
                        Endpoint.State.READY,
                        "young",
                        Endpoint.State.READY,
                        "far",
                        Endpoint.State.READY,
                        "sick",
                        Endpoint.State.UNHEALTHY,
                        "spare",
                        Endpoint.State.STANDBY)
                .forEach((id, state) -> endpoints.add(new Endpoint(id, "host", List.of(), state)));
        AppView view = new AppView(app, List.of(app), tasks, "", false, Optional.empty(), Optional.empty(), "");
        return read(view, endpoints);
    }

    private List<String> read(AppView view, List<Endpoint> endpoints) {
        CompletableFuture<List<Reading>> readings =
                measurements.read(AppState.read(view.app(), view, endpoints).orElseThrow(), rates);
        time.advance(Duration.ofSeconds(10));
        assertThat(readings).isDone();
        return readings.join().stream().map(Reading::text).toList();
    }

    @Test
    void useIsRelativeToTheRequestAndOnlyThatOfWarmInstances() {
        String others = " on 1 instance, 1 without data, 1 warming up, 1 not ready, target 10 %";
        assertThat(read("'cpu':10,'mem':10"))
                .containsExactly(
                        "no data: no instance has been measured yet, or their agents do not answer", "25 %" + others);
        assertThat(asked).as("each agent is asked once").containsExactly("one", "silent");
        assertThat(read("'cpu':10")).containsExactly("80 %" + others);
        assertThat(read("'mem':10,'warmUpSeconds':600"))
                .containsExactly("no data: no instance has been ready for 600 s");
    }

    @Test
    void theZerosOfAFailedEngineAreNeitherIdleNorTheStartOfAPeak() {
        time.advance(Duration.ofHours(1));
        engineFails = true;
        assertThat(read("'cpu':10,'mem':10")).hasSize(2).allMatch(reading -> reading.startsWith("no data"));

        engineFails = false;
        assertThat(read("'cpu':10").get(0)).startsWith("no data");
        assertThat(read("'cpu':10").get(0)).startsWith("80 %");
    }

    @Test
    void withoutAProxyNoRequestsAreNoData() {
        assertThat(read("'requestsPerInstance':5"))
                .containsExactly("no data: no API port or edge reports requests to its instances");
        proxies.watch("test", List.of(new Watch("young", Set.of(ProxyKind.EDGE), 100, Watch.Purpose.COUNT)));
        report(0);
        assertThat(read("'requestsPerInstance':5")).containsExactly("no data: counting has just begun");
        report(300);
        assertThat(read("'requestsPerInstance':5"))
                .containsExactly("30/s on 1 instance, 2 without data, 1 not ready, target 5/s");
    }

    private void report(long requests) {
        proxies.report(
                "edge", "edge", ProxyKind.EDGE, Map.of("young", new TaskTraffic(100, 0, new Counts(requests, 0, 0))));
        proxies.answers("edge", Duration.ofMinutes(1));
    }

    @Test
    void lagComesFromTheService() {
        String lag = "'kafka':{'service':'data/bus','topic':'t','group':'g','lagPerInstance':10}";
        assertThat(read(lag)).singleElement().asString().contains("no data: /data/bus", "update its package");
        assertThat(asked)
                .singleElement()
                .asString()
                .startsWith("/services/data/bus/v1/show/lag?")
                .contains("topic=t", "group=g");
        kafka = HttpResponse.message(400, "there is no topic 't'");
        assertThat(read(lag)).containsExactly("no data: /data/bus: there is no topic 't'");
    }

    @Test
    void aQueryThatIsSlowWrongOrNegativeIsNoData() {
        String query = "'prometheus':{'query':'q','target':0.2}";
        assertThat(read(query)).containsExactly("no data: no answer within 10 s");
        value = Prometheus.NONE.value("q");
        assertThat(read(query)).singleElement().asString().contains("no data", "prometheus-url");
        value = CompletableFuture.completedFuture(OptionalDouble.of(-2));
        assertThat(read(query)).containsExactly("no data: the query returns -2.0, expected 0 or more");
        value = CompletableFuture.completedFuture(OptionalDouble.of(0.5));
        assertThat(read(query)).containsExactly("0.5 on 2 instances, 1 warming up, 1 not ready, target 0.2");
    }

    @Test
    void theContainersOfAPodAreAddedUp() {
        RunSpec pod = PodJson.read(Json.parse("""
                {"id":"/a","autoscale":{"max":9,"cpu":10,"mem":10},"containers":[
                 {"name":"a","resources":{"cpus":0.5,"mem":100}},{"name":"b","resources":{"cpus":1.5,"mem":400}}]}
                """)).withVersion(begin, VersionInfo.at(begin));
        AppView view = new AppView(
                pod, List.of(pod), List.of(task("old", "one", 100)), "", false, Optional.empty(), Optional.empty(), "");
        Endpoint instance =
                new Endpoint("old", "host", List.of(), Endpoint.State.READY, 1, Map.of("a", "old", "b", "young"));

        read(view, List.of(instance));
        assertThat(read(view, List.of(instance)))
                .containsExactly("40 % on 1 instance, target 10 %", "20 % on 1 instance, target 10 %");
    }
}
