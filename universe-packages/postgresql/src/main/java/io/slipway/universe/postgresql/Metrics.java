package io.slipway.universe.postgresql;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Serves a node's figures to Prometheus. They are read on request, and not on the thread of the health checks. */
final class Metrics implements HttpHandler {
    private static final String QUERIES = """
            SET statement_timeout = '8s';
            SELECT 'up 1';
            SELECT 'max_connections ' || current_setting('max_connections');
            SELECT 'wal_bytes ' || sum(size) FROM pg_ls_waldir();
            SELECT 'unarchived_files ' || count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready';
            SELECT format('%s{database=%s} %s', name, to_json(datname), value) FROM pg_stat_database,
              LATERAL (VALUES ('connections', numbackends), ('database_bytes', pg_database_size(nullif(datid, 0))),
                ('commits_total', xact_commit), ('rollbacks_total', xact_rollback), ('deadlocks_total', deadlocks),
                ('blocks_read_total', blks_read), ('blocks_hit_total', blks_hit)) figures(name, value)
              WHERE datname !~ '^template[01]$|[[:cntrl:]]' AND value IS NOT NULL ORDER BY name, datname;
            SELECT format('slot_behind_bytes{slot="%s"} %s', slot_name, pg_current_wal_lsn() - restart_lsn)
              FROM pg_replication_slots WHERE restart_lsn IS NOT NULL AND NOT pg_is_in_recovery();
            """;

    private final NodeSettings node;
    private final Role role;
    private final Sql sql;
    private final Backups backups;
    private final Executor thread =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(4), Daemons.named("metrics"));

    Metrics(NodeSettings node, Role role, Sql sql, Backups backups) {
        this.node = node;
        this.role = role;
        this.sql = sql;
        this.backups = backups;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try {
            thread.execute(() -> answer(exchange));
        } catch (RejectedExecutionException e) {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        }
    }

    private void answer(HttpExchange exchange) {
        try (exchange) {
            List<String> samples = new ArrayList<>(ofServer());
            samples.add("primary " + (role.isPrimary() ? 1 : 0));
            samples.addAll(ofBackups());
            byte[] body = text(samples).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        } catch (IOException e) {
            System.err.println("cannot send the metrics: " + e.getMessage());
        }
    }

    private List<String> ofServer() {
        try {
            return sql.at(node.address("sql"), QUERIES);
        } catch (IllegalStateException e) {
            return List.of("up 0");
        }
    }

    private List<String> ofBackups() {
        if (!backups.backRest().isOn()) {
            return List.of();
        }
        try {
            Backups.Outcome last = backups.outcome();
            return List.of(
                    "backup_timestamp_seconds " + last.finished().getEpochSecond(),
                    "backup_failed " + (last.failure().isEmpty() ? 0 : 1));
        } catch (IllegalStateException e) {
            return List.of(); // unknown without a quorum
        }
    }

    /** @param samples without the prefix of their names; those of one name follow each other */
    private static String text(List<String> samples) {
        StringBuilder text = new StringBuilder();
        String family = "";
        for (String sample : samples) {
            String name = sample.split("[{ ]", 2)[0];
            if (!name.equals(family)) {
                text.append("# TYPE postgresql_" + name + (name.endsWith("_total") ? " counter\n" : " gauge\n"));
                family = name;
            }
            text.append("postgresql_").append(sample).append('\n');
        }
        return text.toString();
    }
}
