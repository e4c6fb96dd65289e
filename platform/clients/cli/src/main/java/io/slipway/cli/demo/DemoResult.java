package io.slipway.cli.demo;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of the demo.
 *
 * @param sent rows that Kafka has accepted
 * @param stored rows that Cassandra has accepted
 * @param deadLettered rejected rows
 * @param remarks why rows were rejected, and what is missing in {@code byType}
 * @param seconds from the first row read to the last one stored
 * @param byType number of stored events of each type, highest first
 * @param batch the result of the batch job; null if it did not run
 * @param chart URL of the chart
 */
record DemoResult(
        long sent,
        long stored,
        long deadLettered,
        List<String> remarks,
        double seconds,
        Map<String, Long> byType,
        @Nullable BatchResult batch,
        String chart) {
    private static final int TYPES_SHOWN = 15;

    DemoResult {
        remarks = List.copyOf(remarks);
        byType = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(byType));
    }

    void print(Terminal terminal, boolean json) {
        if (json) {
            terminal.json(json());
            return;
        }
        terminal.line("");
        row(terminal, "Rows sent", Format.number(sent));
        row(terminal, "Rows stored", Format.number(stored));
        row(terminal, "Rows dead-lettered", Format.number(deadLettered));
        remarks.forEach(terminal::line);
        row(terminal, "Rows per second", Format.number(perSecond()));
        row(terminal, "Points stored", Format.number(inStore()));
        terminal.line("");
        Table table = new Table("TYPE", "STORED");
        byType.entrySet().stream()
                .limit(TYPES_SHOWN)
                .forEach(entry -> table.row(entry.getKey(), Format.number(entry.getValue())));
        table.print(terminal);
        if (byType.size() > TYPES_SHOWN) {
            terminal.line("and " + Format.count(byType.size() - TYPES_SHOWN, "more type") + " (--json shows all)");
        }
        terminal.line("");
        if (batch != null) {
            batch.print(terminal);
        }
        terminal.line("Chart:     " + chart);
        terminal.line("Clean up:  slipway demo --stop");
    }

    private static void row(Terminal terminal, String name, String value) {
        terminal.line(String.format("%-20s %9s", name, value));
    }

    private long perSecond() {
        return seconds <= 0 ? stored : Math.round(stored / seconds);
    }

    private long inStore() {
        return byType.values().stream().mapToLong(Long::longValue).sum();
    }

    private Json json() {
        Map<String, Json> types = new LinkedHashMap<>();
        byType.forEach((type, count) -> types.put(type, Json.of(count)));
        Json json = Json.object()
                .with("rowsSent", sent)
                .with("rowsStored", stored)
                .with("rowsDeadLettered", deadLettered)
                .with("remarks", Json.texts(remarks))
                .with("seconds", Json.of(BigDecimal.valueOf(seconds).setScale(3, RoundingMode.HALF_UP)))
                .with("rowsPerSecond", perSecond())
                .with("pointsInStore", inStore())
                .with("byType", Json.object(types))
                .with("chart", chart);
        return batch == null ? json : json.with("batch", batch.json());
    }
}
