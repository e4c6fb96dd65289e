package io.slipway.runtime.metrics;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A gauge whose series are computed at each scrape. Micrometer's MultiGauge would keep a meter for each series, which
 * fills the heap of a master with many apps. Thread-safe.
 */
final class GaugeCollector implements Collector {
    private static final Logger LOG = LoggerFactory.getLogger(GaugeCollector.class);

    private final MetricMetadata metadata;
    private volatile Supplier<List<Metrics.Sample>> samples = List::of;

    GaugeCollector(String name, @Nullable String help) {
        metadata = new MetricMetadata(name.replace('.', '_'), help);
    }

    void readFrom(Supplier<List<Metrics.Sample>> source) {
        samples = source;
    }

    /** A gauge that cannot be read has no series, so that the scrape does not fail. */
    @Override
    public GaugeSnapshot collect() {
        Map<List<String>, GaugeDataPointSnapshot> series = new HashMap<>();
        try {
            for (Metrics.Sample sample : samples.get()) {
                Labels labels = Labels.of(sample.tags().toArray(String[]::new));
                series.put(sample.tags(), new GaugeDataPointSnapshot(sample.value(), labels, null));
            }
        } catch (RuntimeException e) {
            LOG.debug("cannot read {} now", metadata.getName(), e);
        }
        return new GaugeSnapshot(metadata, series.values());
    }
}
