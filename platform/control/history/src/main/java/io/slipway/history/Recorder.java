package io.slipway.history;

import io.slipway.endpoints.TrafficLedger;
import io.slipway.endpoints.UsageFeed;
import io.slipway.history.measure.AgentReading;
import io.slipway.history.measure.Observation;
import io.slipway.history.measure.Round;
import io.slipway.history.series.Figure;
import io.slipway.history.series.Point;
import io.slipway.history.series.Row;
import io.slipway.history.series.Span;
import io.slipway.history.store.HistoryStore;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.RunSpec;
import io.slipway.master.view.AgentView;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's part of a round: asks all agents, and stores the result. Blocks; for one thread at a time. */
final class Recorder {
    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    private static final long ANSWER_SECONDS = 5;

    /** After a longer pause, proxies have been forgotten and another master may have led. */
    private static final int MISSED_ROUNDS_MAX = 2;

    private final Sources sources;
    private final HistoryStore store;
    private final UsageFeed usage;
    private @Nullable Observation last;

    Recorder(Sources sources, HistoryStore store, UsageFeed usage) {
        this.sources = sources;
        this.store = store;
        this.usage = usage;
    }

    /** This master does not lead. */
    void standBy() {
        last = null;
        usage.publish(Map.of(), Map.of());
    }

    void record(long round) throws IOException {
        TrafficLedger.Period traffic = sources.traffic().get();
        List<AgentView> agents = sources.master()
                .get()
                .copy()
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .join()
                .agents();
        Observation now = new Observation(
                round,
                sources.scheduler().get(),
                agents.stream()
                        .map(one -> new Observation.Node(
                                one.id().value(), one.info().resources(), one.used()))
                        .toList(),
                read(agents),
                traffic);
        if (!sources.leads().getAsBoolean()) {
            return;
        }
        boolean continues = last != null && round > last.round() && round - last.round() - 1 <= MISSED_ROUNDS_MAX;
        // Not the failures of a long pause, which would all count for this round.
        Instant recorded = Span.time(Math.max(store.lastBefore(round), round - Span.FIVE_MINUTES));
        Map<String, Row> rows = Round.rows(now, continues ? last : null, recorded);
        last = now;
        usage.publish(
                now.scheduler()
                        .root()
                        .allRunSpecs()
                        .collect(Collectors.toMap(
                                RunSpec::id,
                                spec -> usage(rows, Row.service(spec.id().toString())))),
                now.nodes().stream()
                        .collect(Collectors.toMap(Observation.Node::id, node -> usage(rows, Row.node(node.id())))));
        store.record(round, List.copyOf(rows.values()));
    }

    private Map<String, AgentReading> read(List<AgentView> agents) {
        Map<String, CompletableFuture<HttpResponse.Full>> asked = new HashMap<>();
        for (AgentView agent : agents) {
            if (agent.connected()) {
                asked.put(
                        agent.id().value(),
                        CompletableFuture.completedFuture(agent.info())
                                .thenCompose(sources.routes())
                                .thenCompose(api -> new LoopbackTransport(api.orElseThrow())
                                        .send(HttpRequest.get("/monitor/statistics?machine=true")))
                                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS));
            }
        }
        Map<String, AgentReading> readings = new HashMap<>();
        asked.forEach((id, answer) -> {
            try {
                if (answer.join().status() == 200) {
                    readings.put(id, AgentReading.parse(answer.join().body()));
                }
            } catch (CompletionException | JsonException e) {
                LOG.debug("the history has a gap for the agent {}", id, e);
            }
        });
        return readings;
    }

    private static UsageFeed.Usage usage(Map<String, Row> rows, String key) {
        Point point = Objects.requireNonNull(rows.get(key))
                .points()
                .values()
                .iterator()
                .next();
        return new UsageFeed.Usage(
                Figure.CPUS.of(point),
                Figure.MEMORY.of(point),
                Figure.TASK_MEMORY.of(point) / Figure.TASK_LIMIT.of(point),
                Figure.REQUESTS.of(point),
                Figure.ERRORS.of(point),
                Figure.LATENCY.of(point) / 1000);
    }
}
