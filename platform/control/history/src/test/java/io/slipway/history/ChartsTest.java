package io.slipway.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Counts;
import io.slipway.history.store.HistoryStore;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From what the leader observes to the answers of the API. */
class ChartsTest {
    private static final String WEB = "services/shop/web";

    private FakeCluster cluster;
    private Instance first;
    private Instant start;

    @BeforeEach
    void runOneInstance(@TempDir Path folder) throws IOException {
        cluster = new FakeCluster(new HistoryStore(folder, 1 << 20, () -> cluster.time.now()));
        cluster.deploy();
        first = cluster.start("a");
        cluster.round();
        start = cluster.time.now();
    }

    private HttpResponse.Full ask(String path) {
        return new LoopbackTransport(cluster.api)
                .send(HttpRequest.get("/slipway/v1/history/" + path))
                .join();
    }

    private String at(String subject, String pointer) {
        return Json.parse(ask(subject + "?since=" + start).body()).at(pointer).toString();
    }

    @Test
    void silentAgentsAndTimesWithoutALeaderAreGaps() throws IOException {
        cluster.start("b");
        cluster.round();
        cluster.answering.remove("b");
        cluster.round();
        cluster.changeLeader();
        cluster.answering.clear();
        cluster.round();

        assertThat(at(WEB, "/series/cpus")).isEqualTo("[null,1,0.5,null,null]");
        assertThat(at(WEB, "/series/unmeasured")).isEqualTo("[0,0,1,null,2]");
        assertThat(at(WEB, "/series/requestsPerSecond")).isEqualTo("[null,0,0,null,null]");
        assertThat(at("nodes/b", "/series/memoryBytes")).isEqualTo("[0,1048576,null,null,null]");
        assertThat(at("cluster", "/series/memoryBytes")).isEqualTo("[1048576,2097152,1048576,null,null]");
    }

    @Test
    void restartsCountOnceWhereTheTaskEndedAlsoDuringAFailover() throws IOException {
        cluster.exhaustMemory(first);
        Instance third = cluster.start(first.id(), 3, "b");
        cluster.round();
        cluster.changeLeader();
        cluster.exhaustMemory(third);
        cluster.start(first.id(), 4, "b");
        cluster.round();
        cluster.deploy();
        cluster.start(first.id(), 5, "b");
        cluster.round();

        assertThat(at(WEB, "/series/restarts")).isEqualTo("[0,2,null,1,0]");
        assertThat(at("nodes/b", "/series/restarts")).isEqualTo("[0,0,null,1,0]");
        assertThat(Json.parse(ask(WEB).body()).findValuesAsText("kind"))
                .containsExactly("deployment", "out-of-memory", "out-of-memory", "deployment");
    }

    @Test
    void aReleaseHasOldBesideNew() throws IOException {
        Release.AppChange change = Release.AppChange.of(cluster.versions.get(0), cluster.deploy());
        cluster.releases.add(Release.started(
                "r1",
                new Release.Plan(
                        ReleasePolicy.read(Json.object()),
                        start,
                        new TreeMap<>(Map.of(FakeCluster.ID, change)),
                        new TreeMap<>()),
                "d1"));
        cluster.requests.put(first.taskId().value(), new Counts(90, 0, 900));
        cluster.requests.put(cluster.start("b").taskId().value(), new Counts(10, 5, 2000));
        cluster.round();

        assertThat(at("releases/r1", "/old/ready")).isEqualTo("[1,1]");
        assertThat(at("releases/r1", "/old/latencyMs")).isEqualTo("[null,10]");
        assertThat(at("releases/r1", "/series/errorPercent")).isEqualTo("[null,50]");
        assertThat(at(WEB, "/series/latencyMs")).isEqualTo("[null,29]");
        assertThat(ask("releases/r1?service=other").text()).contains("services: /shop/web");
    }

    @Test
    void aServiceThatIsDownHasErrors() throws IOException {
        cluster.instances.clear();
        cluster.requests.put("/shop/web", new Counts(30, 30, 0));
        cluster.round();
        assertThat(at(WEB, "/series/errorsPerSecond")).isEqualTo("[null,3]");
        assertThat(at("cluster", "/series/errorPercent")).isEqualTo("[null,100]");
    }

    @Test
    void aRemovedServiceKeepsItsHistory() throws IOException {
        cluster.versions.clear();
        cluster.instances.clear();
        cluster.round();
        assertThat(at(WEB, "/series/taskMemoryLimitBytes")).isEqualTo("[2097152,null]");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster?since=999999999d,200,'\"stepSeconds\":300'",
        "cluster?since=yesterday,400,such as 90m",
        "cluster?since=1h&until=2h,400,before the end",
        "cluster?until=2d,404,last 24 hours",
        "cluster?points=0,400,from 1 to",
        "services/shop,404,no app or pod /shop",
        "nodes/c,404,no node c",
        "releases/r2,404,r2"
    })
    void explainsWhatItCannotShow(String path, int status, String text) {
        assertThat(ask(path).status()).isEqualTo(status);
        assertThat(ask(path).text()).contains(text);
    }
}
