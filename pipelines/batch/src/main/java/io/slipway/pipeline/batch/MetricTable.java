package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Tags;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.spark.sql.connector.catalog.SupportsRead;
import org.apache.spark.sql.connector.catalog.TableCapability;
import org.apache.spark.sql.connector.read.ScanBuilder;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.util.CaseInsensitiveStringMap;

/** The points of a metric. Its columns are fixed when it is loaded; each query reads the points anew. */
record MetricTable(StoreAccess access, String metric, List<MetricColumn> all, int partitions) implements SupportsRead {
    /** No index has the detail tags of a metric, so they are looked for in so many points of each bucket. */
    private static final int SAMPLE_POINTS = 200;

    private static final int NAMES_SHOWN = 20;

    /** @throws IllegalArgumentException if there is no such metric */
    static MetricTable of(StoreAccess access, TableOptions options) {
        String metric = options.metric();
        Collection<String> tags = access.use(store -> {
            List<Bucket> buckets = store.buckets(metric, Selection.ALL.startMs(), Selection.ALL.endMs());
            if (buckets.isEmpty()) {
                throw unknown(metric, store.listedMetrics());
            }
            return options.tags().isEmpty() ? tagNames(store, metric, buckets) : options.tags();
        });
        return new MetricTable(access, metric, MetricColumn.of(tags), options.partitions());
    }

    private static IllegalArgumentException unknown(String metric, List<String> known) {
        String some = String.join(", ", known.subList(0, Math.min(known.size(), NAMES_SHOWN)))
                + (known.size() > NAMES_SHOWN ? " and " + (known.size() - NAMES_SHOWN) + " more" : "");
        return new IllegalArgumentException("there is no metric '" + metric + "'; "
                + (known.isEmpty() ? "load points first, or check the option pipeline" : "the pipeline has " + some));
    }

    private static Set<String> tagNames(Store store, String metric, List<Bucket> buckets) {
        Set<String> names = new ConcurrentSkipListSet<>();
        Predicate<Tags> onlyNames = series -> {
            names.addAll(series.values().keySet());
            return false;
        };
        store.read(
                metric,
                Selection.ALL.startMs(),
                Selection.ALL.endMs(),
                onlyNames,
                (series, detail, atMs, value) -> false);
        if (store.layouts().of(metric).hasDetail()) {
            for (Part part : Part.of(buckets, 1)) {
                AtomicInteger points = new AtomicInteger();
                store.read(metric, part.startMs(), part.endMs(), part::has, (series, detail, atMs, value) -> {
                    Tags.forEachName(detail, names::add);
                    return points.incrementAndGet() < SAMPLE_POINTS;
                });
            }
        }
        return names;
    }

    @Override
    public String name() {
        return metric;
    }

    @Override
    @SuppressWarnings("deprecation") // Spark derives its successor from it
    public StructType schema() {
        return MetricColumn.schema(all);
    }

    @Override
    public Set<TableCapability> capabilities() {
        return Set.of(TableCapability.BATCH_READ);
    }

    @Override
    public ScanBuilder newScanBuilder(CaseInsensitiveStringMap options) {
        return new Pushdown(this);
    }
}
