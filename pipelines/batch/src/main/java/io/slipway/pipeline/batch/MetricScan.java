package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.GenericInternalRow;
import org.apache.spark.sql.connector.read.Batch;
import org.apache.spark.sql.connector.read.InputPartition;
import org.apache.spark.sql.connector.read.PartitionReader;
import org.apache.spark.sql.connector.read.PartitionReaderFactory;
import org.apache.spark.sql.connector.read.Scan;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** What one query reads of a metric. The driver divides it into parts, and sends it to the executors. */
record MetricScan(StoreAccess access, String metric, List<MetricColumn> columns, Selection selection, int partitions)
        implements Scan, Batch, PartitionReaderFactory {
    private record Input(Part part) implements InputPartition {}

    @Override
    public StructType readSchema() {
        return MetricColumn.schema(columns);
    }

    @Override
    public String description() {
        return selection.toString();
    }

    @Override
    public Batch toBatch() {
        return this;
    }

    @Override
    public InputPartition[] planInputPartitions() {
        List<Bucket> buckets = selection.startMs() > selection.endMs()
                ? List.of()
                : access.use(store -> store.buckets(metric, selection.startMs(), selection.endMs()));
        return Part.of(buckets, partitions).stream().map(Input::new).toArray(InputPartition[]::new);
    }

    @Override
    public PartitionReaderFactory createReaderFactory() {
        return this;
    }

    @Override
    public PartitionReader<InternalRow> createReader(InputPartition input) {
        Part part = ((Input) input).part();
        return Handover.<InternalRow>start(taker -> access.use(store -> {
            Layout layout = store.layouts().of(metric);
            store.read(
                    metric,
                    Math.max(part.startMs(), selection.startMs()),
                    Math.min(part.endMs(), selection.endMs()),
                    series -> part.has(series) && selection.tags().mayPass(series, layout::isSeriesTag),
                    new Rows(columns, layout, taker));
            return part;
        }));
    }

    /** Makes rows of points. Those of a series share the cells of its tags. */
    private static final class Rows implements Store.Reader {
        private final List<MetricColumn> columns;
        private final boolean needsDetail;
        private final Predicate<InternalRow> taker;
        private @Nullable Tags lastTags;
        private @Nullable Object[] cells;

        Rows(List<MetricColumn> columns, Layout layout, Predicate<InternalRow> taker) {
            this.columns = columns;
            this.taker = taker;
            needsDetail = columns.stream().anyMatch(column -> column.isOfTags() && !layout.isSeriesTag(column.tag()));
            cells = new Object[columns.size()];
        }

        @Override
        public boolean accept(Tags series, String detail, long atMs, Value value) {
            Tags tags = needsDetail ? series.merge(Tags.parse(detail)) : series;
            boolean same = Objects.equals(tags, lastTags);
            lastTags = tags;
            cells = cells.clone();
            for (int i = 0; i < cells.length; i++) {
                if (!same || !columns.get(i).isOfTags()) {
                    cells[i] = columns.get(i).cell(tags, atMs, value);
                }
            }
            return taker.test(new GenericInternalRow(cells));
        }
    }
}
