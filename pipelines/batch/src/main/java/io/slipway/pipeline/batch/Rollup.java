package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.rollups.Group;
import io.slipway.pipeline.timeseries.model.rollups.HotSpot;
import io.slipway.pipeline.timeseries.model.rollups.RollupRun;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.RollupStore;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterators;
import java.util.UUID;
import java.util.stream.StreamSupport;
import org.apache.spark.Partitioner;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaPairRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.PairFlatMapFunction;
import org.apache.spark.api.java.function.VoidFunction;
import org.apache.spark.storage.StorageLevel;
import org.apache.spark.util.TaskCompletionListener;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;

/** One run: executors read and count the points, and write the counts. */
final class Rollup {
    private static final int TASKS_PER_CORE = 3;

    private final JavaSparkContext spark;
    private final Options options;
    private final InstantSource clock;

    Rollup(JavaSparkContext spark, Options options, InstantSource clock) {
        this.spark = spark;
        this.options = options;
        this.clock = clock;
    }

    /**
     * The result of a run.
     *
     * @param points the number of points
     * @param located the number of points with a location
     */
    record Result(long points, long located, int days, List<HotSpot> hotSpots) {}

    /** Counts all points of the metric. Returns null, and stores nothing, if there are none. */
    @Nullable
    Result run() {
        String metric = options.metric();
        Grouping grouping = options.grouping();
        try (PointStore store = PointStore.open(options.store())) {
            List<Bucket> buckets = store.buckets(metric, Selection.ALL.startMs(), Selection.ALL.endMs());
            if (buckets.isEmpty()) {
                return null;
            }
            RollupStore rollups = store.rollups();
            RollupRun run = rollups.begin(metric, grouping.zone().getId(), grouping.tag(), grouping.cellDegrees());
            Result result = count(buckets, rollups, run.id());
            rollups.finish(metric, run, clock.instant(), result.points(), result.located());
            RollupRun.obsolete(rollups.runs(metric), clock.instant()).forEach(old -> rollups.remove(metric, old.id()));
            return result;
        }
    }

    private Result count(List<Bucket> buckets, RollupStore rollups, UUID run) {
        StoreAddress address = options.store();
        int tasks = TASKS_PER_CORE * Math.max(2, spark.defaultParallelism());
        JavaPairRDD<Group, Long> counts = spark.parallelize(Part.of(buckets, tasks), tasks)
                .mapPartitionsToPair(new PointReader(address, options.metric(), options.grouping()))
                .reduceByKey(new ByDay(tasks), Long::sum)
                .persist(StorageLevel.MEMORY_AND_DISK());
        Map<Group, Long> days = counts.mapToPair(
                        one -> new Tuple2<>(new Group(one._1().day(), one._1().type(), ""), one._2()))
                .reduceByKey(Long::sum)
                .collectAsMap();
        rollups.writeDays(run, days);
        counts.foreachPartition(new CellWriter(address, run));
        Map<String, Long> cells =
                new HashMap<>(counts.mapToPair(one -> new Tuple2<>(one._1().cell(), one._2()))
                        .reduceByKey(Long::sum)
                        .collectAsMap());
        long points = sum(cells);
        cells.remove("");
        List<HotSpot> spots = HotSpots.of(cells);
        rollups.writeHotSpots(run, spots);
        return new Result(
                points,
                sum(cells),
                (int) days.keySet().stream().map(Group::day).distinct().count(),
                spots);
    }

    private static long sum(Map<?, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Puts the groups of a day together, because they are a partition in the store. */
    private static final class ByDay extends Partitioner {
        private final int parts;

        ByDay(int parts) {
            this.parts = parts;
        }

        @Override
        public int numPartitions() {
            return parts;
        }

        @Override
        public int getPartition(Object key) {
            return (int) Math.floorMod(((Group) key).day().toEpochDay(), (long) parts);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof ByDay same && same.parts == parts;
        }

        @Override
        public int hashCode() {
            return parts;
        }
    }

    /** Reads points and counts them part by part, so that only counts are kept in memory and sent to others. */
    private record PointReader(StoreAddress address, String metric, Grouping grouping)
            implements PairFlatMapFunction<Iterator<Part>, Group, Long> {
        @Override
        public Iterator<Tuple2<Group, Long>> call(Iterator<Part> parts) {
            PointStore store = PointStore.open(address);
            TaskCompletionListener close = task -> store.close();
            TaskContext unused = TaskContext.get().addTaskCompletionListener(close);
            return StreamSupport.stream(Spliterators.spliteratorUnknownSize(parts, 0), false)
                    .flatMap(part -> count(store, part).entrySet().stream())
                    .map(one -> new Tuple2<>(one.getKey(), one.getValue()))
                    .iterator();
        }

        private Map<Group, Long> count(PointStore store, Part part) {
            var counts = new HashMap<Group, Long>();
            store.read(metric, part.startMs(), part.endMs(), part::has, (series, detail, atMs, value) -> {
                counts.merge(grouping.of(series, detail, atMs), 1L, Long::sum);
                return true;
            });
            return counts;
        }
    }

    private record CellWriter(StoreAddress address, UUID run) implements VoidFunction<Iterator<Tuple2<Group, Long>>> {
        @Override
        public void call(Iterator<Tuple2<Group, Long>> counts) {
            if (!counts.hasNext()) {
                return;
            }
            try (PointStore store = PointStore.open(address)) {
                store.rollups().writeCells(run, new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return counts.hasNext();
                    }

                    @Override
                    public Map.Entry<Group, Long> next() {
                        Tuple2<Group, Long> count = Objects.requireNonNull(counts.next());
                        return Map.entry(count._1(), count._2());
                    }
                });
            }
        }
    }
}
