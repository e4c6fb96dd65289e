package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.runtime.time.Pause;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What users have set for metrics: layouts, and which metrics they have deleted. Thread-safe. */
final class MetricTable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricTable.class);

    /** How long a writer uses the layouts that it has read. */
    private static final Duration LAYOUT_AGE = Duration.ofSeconds(2);

    /** How long a deleted metric counts as empty, unless this process writes to it. */
    private static final Duration EMPTY_AGE = Duration.ofMinutes(1);

    private final CqlSession session;
    private final String table;
    private final SimpleStatement select;
    private final Map<String, Long> emptyAtNanos = new ConcurrentHashMap<>();
    private @Nullable Layouts layouts;
    private long readAtNanos;

    MetricTable(CqlSession session, String keyspace) {
        this.session = session;
        table = keyspace + ".metrics";
        select = SimpleStatement.newInstance(
                "SELECT metric, series_tags, identity_tag, unlisted FROM " + table + " WHERE part = 0");
    }

    /** While Cassandra does not answer, these are the last known layouts: a sink has to keep polling. */
    synchronized Layouts layouts() {
        long now = System.nanoTime();
        if (layouts == null) {
            layouts = read(select);
            readAtNanos = now;
        } else if (now - readAtNanos >= LAYOUT_AGE.toNanos()) {
            try {
                layouts = read(select.setTimeout(Duration.ofSeconds(5)));
                readAtNanos = now;
            } catch (DriverException e) {
                LOG.debug("keeping the last known layouts: {}", e.getMessage());
                readAtNanos = System.nanoTime();
            }
        }
        return layouts;
    }

    private Layouts read(SimpleStatement statement) {
        Map<String, Layout> stored = new HashMap<>();
        for (Row row : session.execute(statement)) {
            if (!row.isNull(1)) {
                stored.put(
                        row.getString(0),
                        new Layout(Objects.requireNonNull(row.getList(1, String.class)), row.getString(2)));
            }
        }
        return Layouts.DEFAULTS.with(stored);
    }

    void setLayout(String metric, Layout layout) {
        session.execute(session.prepare(
                        "UPDATE " + table + " SET series_tags = ?, identity_tag = ? WHERE part = 0 AND metric = ?")
                .bind(layout.seriesTags(), layout.identity(), metric));
        Pause.unlessInterrupted(LAYOUT_AGE);
    }

    void setUnlisted(String metric, boolean unlisted) {
        session.execute("UPDATE " + table + " SET unlisted = ? WHERE part = 0 AND metric = ?", unlisted, metric);
    }

    void onWritten(String metric) {
        emptyAtNanos.remove(metric);
    }

    /** The deleted metrics that are still empty. The others are listed again. */
    Set<String> unlisted(Predicate<String> hasPoints) {
        Set<String> empty = new HashSet<>();
        for (Row row : session.execute(select)) {
            String metric = Objects.requireNonNull(row.getString(0));
            if (!row.getBoolean(3)) {
                continue;
            }
            long now = System.nanoTime();
            Long checked = emptyAtNanos.get(metric);
            if (checked == null || now - checked > EMPTY_AGE.toNanos()) {
                emptyAtNanos.put(metric, now);
                if (hasPoints.test(metric)) {
                    setUnlisted(metric, false);
                    emptyAtNanos.remove(metric);
                    continue;
                }
            }
            empty.add(metric);
        }
        return empty;
    }
}
