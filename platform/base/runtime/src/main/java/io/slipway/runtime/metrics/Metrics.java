package io.slipway.runtime.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of the process. Names are dotted and lower-case ({@code master.offers.sent}); tags are passed as
 * alternating keys and values. Thread-safe.
 *
 * <p>The metrics of the JVM are registered at the first scrape, so that they do not delay the start.
 */
public final class Metrics implements AutoCloseable {

    private static final Duration[] BUCKETS = {
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(20),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
    };

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<String, Meter> declared = new ConcurrentHashMap<>();
    private final Map<Key, Counter> counters = new ConcurrentHashMap<>();
    private final Map<Key, Timer> timers = new ConcurrentHashMap<>();
    private final Map<Key, Source> gauges = new ConcurrentHashMap<>();
    private final Map<String, GaugeCollector> tables = new ConcurrentHashMap<>();
    private @Nullable JvmMeters jvm;

    private record Key(String name, List<String> tags) {}

    /**
     * One value of a metric.
     *
     * @param tags alternating keys and values
     */
    public record Sample(double value, List<String> tags) {
        /** Copies the tags. */
        public Sample {
            tags = List.copyOf(tags);
        }

        /** A value with its tags as alternating keys and values. */
        public static Sample of(double value, String... tags) {
            return new Sample(value, List.of(tags));
        }
    }

    /** Declares metrics before their first use: their help is exposed, and counters without tags start at 0. */
    public void declare(Collection<Meter> meters) {
        meters.forEach(meter -> declared.put(meter.name(), meter));
        for (Meter meter : meters) {
            if (meter.kind() == Meter.Kind.COUNTER && meter.tags().isEmpty()) {
                count(meter.name(), 0);
            }
        }
    }

    /** Adds 1 to the counter. */
    public void count(String name, String... tags) {
        count(name, 1, tags);
    }

    /** Adds {@code amount} to the counter. */
    public void count(String name, double amount, String... tags) {
        counters.computeIfAbsent(
                        new Key(name, List.of(tags)),
                        key -> Counter.builder(name)
                                .description(help(name))
                                .tags(tags)
                                .register(registry))
                .increment(amount);
    }

    /** The present value of a counter; 0 if it was never used. */
    public double counted(String name, String... tags) {
        Counter counter = counters.get(new Key(name, List.of(tags)));
        return counter == null ? 0 : counter.count();
    }

    /** Records a duration. */
    public void time(String name, Duration duration, String... tags) {
        timers.computeIfAbsent(
                        new Key(name, List.of(tags)),
                        key -> Timer.builder(name)
                                .description(help(name))
                                .serviceLevelObjectives(BUCKETS)
                                .tags(tags)
                                .register(registry))
                .record(duration);
    }

    /**
     * Registers a gauge. Its value is read at each scrape, from any thread, and must be cheap. A later registration
     * with the same name and tags replaces it, for example when a component restarts in the same process.
     */
    public void gauge(String name, Supplier<Number> value, String... tags) {
        gauges.compute(new Key(name, List.of(tags)), (key, known) -> {
            if (known != null) {
                known.value = value;
                return known;
            }
            Source source = new Source(value);
            Gauge.builder(name, source).description(help(name)).tags(tags).register(registry);
            return source;
        });
    }

    /**
     * Registers a gauge whose tags change. It is read at each scrape, from any thread. A later registration with the
     * same name replaces it.
     */
    public void gauges(String name, Supplier<List<Sample>> samples) {
        tables.computeIfAbsent(name, key -> {
                    var collector = new GaugeCollector(name, help(name));
                    registry.getPrometheusRegistry().register(collector);
                    return collector;
                })
                .readFrom(samples);
    }

    /** All metrics in the Prometheus text format. */
    public String scrape() {
        bindJvm();

        return registry.scrape();
    }

    private synchronized void bindJvm() {
        if (jvm == null) {
            jvm = JvmMeters.bind(registry);
        }
    }

    private @Nullable String help(String name) {
        Meter meter = declared.get(name);
        return meter == null ? null : meter.help();
    }

    /** Unregisters the metrics of the JVM. */
    @Override
    public synchronized void close() {
        if (jvm != null) {
            jvm.close();
        }
        registry.close();
    }

    /** The replaceable source of a gauge. */
    private static final class Source implements Supplier<Number> {
        private volatile Supplier<Number> value;

        Source(Supplier<Number> value) {
            this.value = value;
        }

        @Override
        public Number get() {
            return value.get();
        }
    }
}
