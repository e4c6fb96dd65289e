package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.rollups.Group;
import io.slipway.pipeline.timeseries.model.rollups.HotSpot;
import io.slipway.pipeline.timeseries.model.rollups.RollupRun;
import io.slipway.pipeline.timeseries.model.rollups.Rollups;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the results of the batch program. A run writes under its own id, and {@link #finish} makes its result visible,
 * so an interrupted run changes nothing for readers. Throws {@link StoreException}s. Thread-safe.
 */
public final class RollupStore implements Rollups {
    private static final int MAX_BATCH = 100;
    private static final int MAX_BUFFERED = 10_000;
    private static final int MAX_IN_FLIGHT = 32;

    private final CqlSession session;
    private final String keyspace;

    RollupStore(CqlSession session, String keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /**
     * Begins a run.
     *
     * @param tag the tag by which points are counted
     */
    public RollupRun begin(String metric, String zone, String tag, BigDecimal cellDegrees) {
        UUID id = Uuids.timeBased();
        execute(
                "INSERT INTO %s.rollup_runs (metric, run, zone, tag, cell_degrees, points, located)"
                        + " VALUES (?, ?, ?, ?, ?, 0, 0)",
                metric, id, zone, tag, cellDegrees);
        return new RollupRun(id, started(id), null, zone, tag, cellDegrees, 0, 0);
    }

    private static Instant started(UUID run) {
        return Instant.ofEpochMilli(Uuids.unixTimestamp(run));
    }

    /**
     * Writes the totals by day and type. Must come before {@link #writeCells}, because {@link #remove} finds the cells
     * by these days.
     */
    public void writeDays(UUID run, Map<Group, Long> totals) {
        write(
                "INSERT INTO %s.rollup_days (run, day, type, points) VALUES (?, ?, ?, ?)",
                insert -> {
                    totals.forEach(
                            (group, points) -> insert.add(LocalDate.EPOCH, run, group.day(), group.type(), points));
                });
    }

    /** Writes counts by day, type and cell. */
    public void writeCells(UUID run, Iterator<Map.Entry<Group, Long>> counts) {
        write(
                "INSERT INTO %s.rollup_cells (run, day, type, cell, points) VALUES (?, ?, ?, ?, ?)",
                insert -> {
                    while (counts.hasNext()) {
                        Map.Entry<Group, Long> count = counts.next();
                        Group group = count.getKey();
                        insert.add(group.day(), run, group.day(), group.type(), group.cell(), count.getValue());
                    }
                });
    }

    /** Writes the hot spots, the one with the most points first. */
    public void writeHotSpots(UUID run, List<HotSpot> spots) {
        write(
                "INSERT INTO %s.rollup_hot_spots (run, place, cell, points) VALUES (?, ?, ?, ?)",
                insert -> {
                    for (int i = 0; i < spots.size(); i++) {
                        insert.add(
                                LocalDate.EPOCH,
                                run,
                                i,
                                spots.get(i).cell(),
                                spots.get(i).points());
                    }
                });
    }

    /** Makes the result of a run visible. All its rows must be written. */
    public void finish(String metric, RollupRun run, Instant now, long points, long located) {
        execute(
                "UPDATE %s.rollup_runs SET finished = ?, points = ?, located = ? WHERE metric = ? AND run = ?",
                now, points, located, metric, run.id());
    }

    /** All runs of a metric, the newest first. */
    public List<RollupRun> runs(String metric) {
        var runs = new ArrayList<RollupRun>();
        for (Row row : execute(
                "SELECT run, finished, zone, tag, cell_degrees, points, located FROM %s.rollup_runs WHERE metric = ?",
                metric)) {
            UUID id = Objects.requireNonNull(row.getUuid(0));
            runs.add(new RollupRun(
                    id,
                    started(id),
                    row.getInstant(1),
                    text(row, 2),
                    text(row, 3),
                    Objects.requireNonNull(row.getBigDecimal(4)),
                    row.getLong(5),
                    row.getLong(6)));
        }
        return runs;
    }

    /** Removes a run with all its rows. */
    public void remove(String metric, UUID run) {
        LocalDate last = null;
        for (Row row : execute("SELECT day FROM %s.rollup_days WHERE run = ?", run)) {
            LocalDate day = row.getLocalDate(0);
            if (!Objects.equals(day, last)) {
                execute("DELETE FROM %s.rollup_cells WHERE run = ? AND day = ?", run, day);
                last = day;
            }
        }
        execute("DELETE FROM %s.rollup_days WHERE run = ?", run);
        execute("DELETE FROM %s.rollup_hot_spots WHERE run = ?", run);
        execute("DELETE FROM %s.rollup_runs WHERE metric = ? AND run = ?", metric, run);
    }

    @Override
    public @Nullable RollupRun visible(String metric) {
        return RollupRun.visible(runs(metric));
    }

    @Override
    public SortedMap<LocalDate, Map<String, Long>> days(UUID run, int maxDays) {
        var days = new TreeMap<LocalDate, Map<String, Long>>(Comparator.reverseOrder());
        for (Row row : execute("SELECT day, type, points FROM %s.rollup_days WHERE run = ?", run)) {
            LocalDate day = Objects.requireNonNull(row.getLocalDate(0));
            if (days.size() == maxDays && !days.containsKey(day)) {
                break;
            }
            days.computeIfAbsent(day, key -> new TreeMap<>()).put(text(row, 1), row.getLong(2));
        }
        return days;
    }

    @Override
    public Map<Group, Long> cells(UUID run, LocalDate day) {
        var cells = new LinkedHashMap<Group, Long>();
        for (Row row : execute("SELECT type, cell, points FROM %s.rollup_cells WHERE run = ? AND day = ?", run, day)) {
            cells.put(new Group(day, text(row, 0), text(row, 1)), row.getLong(2));
        }
        return cells;
    }

    @Override
    public List<HotSpot> hotSpots(UUID run) {
        var spots = new ArrayList<HotSpot>();
        for (Row row : execute("SELECT cell, points FROM %s.rollup_hot_spots WHERE run = ?", run)) {
            spots.add(new HotSpot(text(row, 0), row.getLong(1)));
        }
        return spots;
    }

    private static String text(Row row, int column) {
        return Objects.requireNonNull(row.getString(column));
    }

    private ResultSet execute(String cql, @Nullable Object... values) {
        return converted(() -> session.execute(SimpleStatement.newInstance(cql.formatted(keyspace), values)));
    }

    private interface Rows {
        void writeTo(Inserts inserts);
    }

    private void write(String cql, Rows rows) {
        Boolean unused = converted(() -> {
            var inserts = new Inserts(session.prepare(cql.formatted(keyspace)));
            rows.writeTo(inserts);
            inserts.flush();
            inserts.await(0);
            return true;
        });
    }

    private <T> T converted(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw Connection.failure("roll-ups in keyspace " + keyspace, e);
        }
    }

    /** Writes rows in batches for one partition each. */
    private final class Inserts {
        private final PreparedStatement insert;
        private final Map<LocalDate, List<BatchableStatement<?>>> byPartition = new HashMap<>();
        private final Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        private int buffered;

        Inserts(PreparedStatement insert) {
            this.insert = insert;
        }

        /** @param partition the day in the key of the partition; any constant if there is none */
        void add(LocalDate partition, Object... values) {
            byPartition.computeIfAbsent(partition, key -> new ArrayList<>()).add(insert.bind(values));
            if (++buffered == MAX_BUFFERED) {
                flush();
            }
        }

        void flush() {
            for (List<BatchableStatement<?>> rows : byPartition.values()) {
                for (int i = 0; i < rows.size(); i += MAX_BATCH) {
                    await(MAX_IN_FLIGHT - 1);
                    var batch = BatchStatement.newInstance(
                            BatchType.UNLOGGED, rows.subList(i, Math.min(rows.size(), i + MAX_BATCH)));
                    inFlight.add(session.executeAsync(batch).toCompletableFuture());
                }
            }
            byPartition.clear();
            buffered = 0;
        }

        /** Waits until at most {@code left} batches are in flight. */
        void await(int left) {
            while (inFlight.size() > left) {
                Object unused = inFlight.remove().join();
            }
        }
    }
}
