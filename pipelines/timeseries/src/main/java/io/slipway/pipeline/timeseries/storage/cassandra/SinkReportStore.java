package io.slipway.pipeline.timeseries.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.slipway.pipeline.timeseries.model.SinkReport;
import io.slipway.pipeline.timeseries.model.SinkReports;
import io.slipway.pipeline.timeseries.model.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Keeps reports in Cassandra. Throws {@link StoreException}s. Thread-safe. */
final class SinkReportStore implements SinkReports {
    private final CqlSession session;
    private final String table;
    private final WatchTables watch;

    SinkReportStore(CqlSession session, String keyspace) {
        this.session = session;
        table = keyspace + ".sink_reports";
        watch = new WatchTables(session, keyspace);
    }

    @Override
    public void report(SinkReport report) {
        execute(
                "INSERT INTO " + table + " (topic, reported, problem) VALUES (?, ?, ?)",
                report.topic(),
                report.at(),
                report.problem());
    }

    @Override
    public void remove(String topic) {
        execute("DELETE FROM " + table + " WHERE topic = ?", topic);
    }

    @Override
    public List<SinkReport> latest() {
        List<SinkReport> reports = new ArrayList<>();
        for (Row row : execute("SELECT topic, reported, problem FROM " + table)) {
            reports.add(new SinkReport(
                    Objects.requireNonNull(row.getString(0)),
                    Objects.requireNonNull(row.getInstant(1)),
                    row.getString(2)));
        }
        return reports;
    }

    @Override
    public List<String> warnings() {
        return watch.warnings();
    }

    private Iterable<Row> execute(String query, @Nullable Object... values) {
        try {
            return session.execute(SimpleStatement.newInstance(query, values));
        } catch (RuntimeException e) {
            throw Connection.failure("cannot read or write the reports of sinks", e);
        }
    }
}
