package io.slipway.universe.spark;

import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.universe.spark.application.Executor;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.http.SparkAccess;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The service's metrics. */
final class SparkMetrics {
    private static final long TIMEOUT_MS = 2000;

    private SparkMetrics() {}

    static void register(Metrics metrics, SparkAccess spark) {
        metrics.declare(List.of(
                Meter.gauge("spark.executors", "executors by state", "state"),
                Meter.gauge("spark.executors.wanted", "executors that applications want"),
                Meter.gauge("spark.drivers", "submitted drivers by state", "state")));
        metrics.gauges(
                "spark.executors",
                () -> counts(
                        Executor.State.class,
                        spark.applications().orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).join().stream()
                                .flatMap(view -> view.executors().stream())
                                .map(Executor::state)));
        metrics.gauges(
                "spark.executors.wanted",
                () -> List.of(Metrics.Sample.of(
                        spark.applications().orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).join().stream()
                                .flatMap(view -> view.wanted().stream())
                                .mapToInt(wanted -> wanted.count())
                                .sum())));
        metrics.gauges(
                "spark.drivers",
                () -> counts(
                        Driver.State.class,
                        spark.drivers().orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS).join().stream()
                                .map(Driver::state)));
    }

    private static <S extends Enum<S>> List<Metrics.Sample> counts(Class<S> type, Stream<S> states) {
        Map<S, Integer> counts = new EnumMap<>(type);
        for (S state : type.getEnumConstants()) {
            counts.put(state, 0);
        }
        states.forEach(state -> counts.merge(state, 1, Integer::sum));
        List<Metrics.Sample> samples = new ArrayList<>();
        counts.forEach((state, count) ->
                samples.add(Metrics.Sample.of(count, "state", state.name().toLowerCase(Locale.ROOT))));
        return samples;
    }
}
