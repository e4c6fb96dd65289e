package io.slipway.pipeline.timeseries.benchmark;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/** The table of a benchmark beside VictoriaMetrics, printed row by row. */
final class Comparison {

    private final List<Row> rows = new ArrayList<>();

    record Row(String name, String unit, double ours, double theirs) {

        ObjectNode json() {
            return new JsonMapper()
                    .createObjectNode()
                    .put("name", name)
                    .put("value", ours)
                    .put("unit", unit)
                    .put("against", "VictoriaMetrics")
                    .put("against_value", theirs)
                    .put("ratio", ours / theirs);
        }
    }

    Comparison() {
        System.out.printf("%-46s %12s %16s %7s%n", "", "pipeline", "VictoriaMetrics", "ratio");
    }

    /** Adds the rows for processor time and time on the clock. */
    void add(String name, Side.Cost our, Side.Cost their) {
        var parts = new LinkedHashMap<String, String>();
        our.cpuMsOf().forEach((process, ms) -> parts.put(process, String.format(Locale.ROOT, "%.1f", ms)));
        add(new Row(name, "CPU ms", our.cpuMs(), their.cpuMs()), parts.toString());
        if (our.wallMs() > 0) {
            add(new Row(name, "wall ms", our.wallMs(), their.wallMs()), "");
        }
    }

    void add(Row row, String parts) {
        rows.add(row);
        System.out.printf(
                Locale.ROOT,
                "%-34s %-11s %,12.2f %,16.2f %7.2f  %s%n",
                row.name,
                row.unit,
                row.ours,
                row.theirs,
                row.ours / row.theirs,
                parts);
    }

    /** The result of the benchmark: one figure under a name, with all others in {@code rows}. */
    ObjectNode json(String name, Row main) {
        ObjectNode result = main.json().put("name", name);
        result.putArray("rows").addAll(rows.stream().map(Row::json).toList());
        return result;
    }
}
