package io.slipway.output.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.logs.search.LogLine;
import io.slipway.agent.logs.search.LogQuery;
import io.slipway.agent.logs.search.LogResult;
import io.slipway.client.Logs;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.JsonCodec;
import io.slipway.master.journal.Maintenance;
import io.slipway.master.journal.Registry;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogSearchApiTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Map<String, HttpResponse> answers = new ConcurrentHashMap<>();
    private final Map<String, LogQuery> asked = new ConcurrentHashMap<>();
    private final List<Registry.Unreachable> unreachable = new ArrayList<>();
    private int snapshots;

    private static AgentInfo info(String name) {
        return new AgentInfo(new AgentId(name), name, 5051, Resources.EMPTY, Attributes.NONE, "0.1.0");
    }

    private void has(String agent, boolean more, int... seconds) {
        List<LogLine> lines = IntStream.of(seconds)
                .mapToObj(second -> new LogLine(
                        Instant.ofEpochSecond(second),
                        "task",
                        agent,
                        "stdout",
                        second,
                        agent + second,
                        false,
                        false,
                        false))
                .toList();
        Logs.AgentCursor cursor = new Logs.AgentCursor(time.now(), lines.isEmpty() ? Map.of() : Map.of("c/stdout", 7L));
        answers.put(
                agent,
                HttpResponse.json(
                        200,
                        JsonCodec.PLAIN.bytes(
                                new LogResult(lines, more, Math.min(1, lines.size()), List.of(), cursor))));
    }

    private HttpResponse.Full ask(String method, String query, byte[] body) {
        MasterView view = new MasterView(
                "m",
                time.now(),
                time.now(),
                List.of(),
                answers.keySet().stream().collect(Collectors.toMap(AgentId::new, LogSearchApiTest::info)),
                unreachable,
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                Maintenance.NONE,
                List.of(),
                Map.of());
        LogSearchApi api = new LogSearchApi(
                () -> {
                    snapshots++;
                    return CompletableFuture.completedFuture(view);
                },
                id -> CompletableFuture.completedFuture(
                        Optional.of(info(id.value())).filter(any -> answers.containsKey(id.value()))),
                agent -> CompletableFuture.completedStage(Optional.of(request -> {
                    asked.put(agent.hostname(), JsonCodec.PLAIN.read(request.body(), LogQuery.class));
                    return CompletableFuture.completedStage(answers.get(agent.hostname()));
                })),
                time);
        return (HttpResponse.Full) api.handle(HttpRequest.of(method, "/slipway/v1/logs?" + query, Headers.NONE, body))
                .toCompletableFuture()
                .join();
    }

    private Logs.Page search(String query) {
        return JsonCodec.PLAIN.read(ask("GET", query, new byte[0]).body(), Logs.Page.class);
    }

    private Logs.Page follow(Logs.Page before) {
        return JsonCodec.PLAIN.read(
                ask("POST", "app=web", JsonCodec.PLAIN.bytes(before.cursor())).body(), Logs.Page.class);
    }

    @Test
    void mergesWithoutAHoleAndNamesTheAgentsThatItCouldNotSearch() {
        has("a", false, 1, 4, 6);
        has("b", true, 3, 5);
        answers.put("c", HttpResponse.message(502, "connection refused"));
        answers.put("d", HttpResponse.message(500, "failed"));
        unreachable.add(new Registry.Unreachable(info("e"), time.now()));
        Logs.Page page = search("app=web&since=2h");
        assertThat(page.lines()).extracting(Logs.Line::text).containsExactly("b3", "a4", "b5", "a6");
        assertThat(page.more()).isTrue();
        assertThat(page.unsearched())
                .extracting(gap -> gap.node() + " " + gap.cause())
                .containsExactly("c unreachable", "d unreachable", "e unreachable");
        assertThat(asked.get("a").since()).contains(time.now().minusSeconds(7200));
        assertThat(search("app=web&limit=2").lines())
                .extracting(Logs.Line::text)
                .containsExactly("b5", "a6");
    }

    @Test
    void searchesAllAgentsAndFollowsOnlyThoseWithTasksThroughTheirOutage() {
        IntStream.range(0, 500).forEach(i -> has("idle" + i, false));
        has("a", false, 1);
        Logs.Page first = search("app=web");
        assertThat(asked).hasSize(501);
        asked.clear();
        answers.put("a", HttpResponse.message(502, "connection refused"));
        Logs.Page failed = follow(first);
        has("a", false, 2);
        assertThat(follow(failed).lines()).extracting(Logs.Line::text).containsExactly("a2");
        assertThat(asked).containsOnlyKeys("a");
        assertThat(asked.get("a").cursor()).contains(first.cursor().of("a"));
    }

    @Test
    void oneRegisteredAgentIsAskedWithoutASnapshotOfTheCluster() {
        has("a", false, 1);
        has("b", false, 2);
        assertThat(search("agent=a&task=task").lines())
                .extracting(Logs.Line::text)
                .containsExactly("a1");
        assertThat(snapshots).isZero();

        unreachable.add(new Registry.Unreachable(info("e"), time.now()));
        assertThat(search("agent=e&task=task").unsearched())
                .extracting(Logs.Gap::cause)
                .containsExactly("unreachable");
    }

    @Test
    void refusesInvalidParametersBeforeItAsksAnAgent() {
        has("a", false, 1);
        for (String query : List.of(
                "",
                "app=a&job=b",
                "app=a&since=then",
                "app=a&since=1h&until=2h",
                "app=a&limit=10001",
                "app=a&limit=-1",
                "app=a&stream=in",
                "app=a&grep=(",
                "agent=a&since=1h")) {
            assertThat(ask("GET", query, new byte[0]).status()).as(query).isEqualTo(400);
        }
        assertThat(ask("POST", "app=a", new byte[0]).text()).contains("expected the cursor");
        assertThat(asked).isEmpty();
    }
}
