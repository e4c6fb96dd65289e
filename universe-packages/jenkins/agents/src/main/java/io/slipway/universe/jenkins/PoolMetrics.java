package io.slipway.universe.jenkins;

import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.jenkins.http.PoolAccess;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.QueueItem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The pool's metrics. */
final class PoolMetrics {
    private static final long TIMEOUT_MS = 2000;

    private PoolMetrics() {}

    /** @param clock for the time that builds have waited */
    static void register(Metrics metrics, PoolAccess pool, Clock clock) {
        metrics.declare(List.of(
                Meter.gauge("jenkins.agents", "agents by template and state", "template", "state"),
                Meter.gauge("jenkins.queue", "builds waiting for a node, by label", "label"),
                Meter.gauge("jenkins.queue.seconds", "how long the oldest of them has waited, by label", "label"),
                Meter.gauge("jenkins.wait.seconds", "time in the queue, of the last builds", "label", "quantile"),
                Meter.gauge("jenkins.controller.reachable", "whether a controller is reachable", "controller"),
                Meter.gauge("jenkins.job.cpu.seconds", "CPUs of agents times duration of builds", "job")));
        register(metrics, pool, "jenkins.agents", PoolMetrics::agents);
        register(metrics, pool, "jenkins.queue", status -> queue(status, item -> 1.0, Double::sum));
        register(
                metrics,
                pool,
                "jenkins.queue.seconds",
                status -> queue(status, item -> waited(item, clock.now()), Math::max));
        register(metrics, pool, "jenkins.wait.seconds", PoolMetrics::waits);
        register(
                metrics,
                pool,
                "jenkins.controller.reachable",
                status -> status.controllers().stream()
                        .map(controller -> Metrics.Sample.of(
                                controller.problem() == null ? 1 : 0, "controller", controller.name()))
                        .toList());
        register(
                metrics,
                pool,
                "jenkins.job.cpu.seconds",
                status -> status.jobs().entrySet().stream()
                        .map(job -> Metrics.Sample.of(job.getValue().cpuSeconds(), "job", job.getKey()))
                        .toList());
    }

    private static void register(
            Metrics metrics, PoolAccess pool, String name, Function<PoolStatus, List<Metrics.Sample>> samples) {
        metrics.gauges(
                name,
                () -> samples.apply(pool.status()
                        .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                        .join()
                        .status()));
    }

    private static List<Metrics.Sample> agents(PoolStatus status) {
        Map<List<String>, Integer> counts = new java.util.LinkedHashMap<>();
        status.templates().forEach(template -> {
            for (PoolStatus.State state : PoolStatus.State.values()) {
                counts.put(tags(template.template().name(), state), 0);
            }
        });
        status.agents().forEach(agent -> counts.merge(tags(agent.template(), agent.state()), 1, Integer::sum));
        List<Metrics.Sample> samples = new ArrayList<>();
        counts.forEach((tags, count) -> samples.add(new Metrics.Sample(count, tags)));
        return samples;
    }

    private static List<String> tags(String template, PoolStatus.State state) {
        return List.of("template", template, "state", state.name().toLowerCase(Locale.ROOT));
    }

    /** A metric of the builds waiting for a node, by label. */
    private static List<Metrics.Sample> queue(
            PoolStatus status, ToDoubleFunction<QueueItem> value, BinaryOperator<Double> combine) {
        Map<String, Double> values = new TreeMap<>();
        status.controllers().stream()
                .flatMap(controller -> controller.queue().stream())
                .filter(waiting -> waiting.item().needsNode())
                .forEach(waiting -> {
                    String label = waiting.label();
                    values.merge(
                            label == null ? "unknown" : label.isEmpty() ? "any" : label,
                            value.applyAsDouble(waiting.item()),
                            combine);
                });
        return values.entrySet().stream()
                .map(entry -> Metrics.Sample.of(entry.getValue(), "label", entry.getKey()))
                .toList();
    }

    private static double waited(QueueItem item, Instant now) {
        return Math.max(0, Duration.between(item.since(), now).toMillis() / 1000.0);
    }

    private static List<Metrics.Sample> waits(PoolStatus status) {
        List<Metrics.Sample> samples = new ArrayList<>();
        status.waits().forEach((label, waits) -> {
            samples.add(Metrics.Sample.of(waits.p50(), "label", label, "quantile", "0.5"));
            samples.add(Metrics.Sample.of(waits.p95(), "label", label, "quantile", "0.95"));
        });
        return samples;
    }
}
