package io.slipway.cli.history;

import io.slipway.cli.terminal.Table;
import io.slipway.client.History;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/** A chart as lines of blocks. Old and new instances of a release have the same scale. Pure. */
record HistoryPage(History.Chart chart, boolean compares, ZoneId zone) {
    private static final String BLOCKS = "▁▂▃▄▅▆▇█";
    private static final int MARKS_MAX = 10;

    /** The last steps may not have been measured yet. */
    private static final int RECENT_STEPS = 2;

    private static final List<Line> LINES = List.of(
            new Line("CPUs", "cpusPeak", Format::decimal),
            new Line("memory", "memoryPeakBytes", HistoryPage::bytes),
            new Line("fullest task", "taskMemoryPeakBytes", HistoryPage::bytes),
            new Line("machine CPU", "machineCpuPeakPercent", HistoryPage::percent),
            new Line("machine memory", "machineMemoryPeakPercent", HistoryPage::percent),
            new Line("requests/s", "requestsPerSecond", Format::decimal),
            new Line("errors", "errorPercent", HistoryPage::percent),
            new Line("latency", "latencyMs", value -> Format.decimal(value) + " ms"),
            new Line("ready", "ready", Format::decimal),
            new Line("restarts", "restarts", Format::decimal));

    private record Line(String title, String series, DoubleFunction<String> text) {}

    List<String> lines(int width) {
        List<Instant> times = chart.times();
        String period = chart.id() + " from " + time(times.get(0), "yyyy-MM-dd HH:mm") + " to "
                + time(times.get(times.size() - 1).plus(chart.step()), "HH:mm z");
        if (chart.series("ready").isEmpty() && chart.old("ready").isEmpty()) {
            return List.of("Nothing was recorded for " + period + ". The leader measures every 10 s.");
        }
        Table table = new Table("", "STEPS OF " + Format.duration(chart.step()), "HIGHEST", "LAST");
        for (Line line : LINES) {
            List<Double> old = chart.old(line.series);
            List<Double> values = chart.series(line.series);
            double top = Math.max(highest(old), highest(values));
            row(table, line.title + ", old", line, old, top);
            row(table, line.title + (compares ? ", new" : ""), line, values, top);
        }
        if (!chart.marks().isEmpty()) {
            table.row("marks", signs(times), "", "");
        }
        List<String> lines = new ArrayList<>(List.of(period));
        lines.addAll(table.lines(width));
        lines.addAll(notes(times));
        List<History.Mark> marks = chart.marks();
        marks.stream()
                .skip(Math.max(0, marks.size() - MARKS_MAX))
                .forEach(mark -> lines.add(
                        sign(mark) + " " + time(mark.time(), "HH:mm:ss") + " " + mark.service() + " " + mark.text()));
        if (marks.size() > MARKS_MAX) {
            lines.add("--until or --json shows earlier marks.");
        }
        return List.copyOf(lines);
    }

    private List<String> notes(List<Instant> times) {
        List<String> notes = new ArrayList<>();
        List<Double> peaks = chart.series("taskMemoryPeakBytes");
        List<Double> limits = chart.series("taskMemoryLimitBytes");
        IntStream.range(0, limits.size())
                .filter(i -> limits.get(i) > 0)
                .boxed()
                .max(Comparator.comparingDouble(i -> peaks.get(i) / limits.get(i)))
                .ifPresent(i -> notes.add("Nearest to its memory limit: a task with " + bytes(peaks.get(i)) + " of "
                        + bytes(limits.get(i)) + " at " + time(times.get(i), "HH:mm") + "."));
        long unmeasured = Math.round(highest(chart.series("unmeasured")));
        if (unmeasured > 0) {
            notes.add("At times CPUs and memory lack up to " + Format.count(unmeasured, "instance")
                    + " that could not be measured.");
        }
        return notes;
    }

    private static void row(Table table, String title, Line line, List<Double> values, double top) {
        if (values.isEmpty()) {
            return;
        }
        StringBuilder blocks = new StringBuilder();
        values.forEach(value -> blocks.append(
                value.isNaN()
                        ? '·'
                        : BLOCKS.charAt(
                                value == 0 ? 0 : (int) Math.max(1, Math.round(value / top * (BLOCKS.length() - 1))))));
        String last = values.stream()
                .skip(Math.max(0, values.size() - RECENT_STEPS))
                .filter(value -> !value.isNaN())
                .reduce((earlier, later) -> later)
                .map(line.text::apply)
                .orElse("-");
        table.row(title, blocks.toString(), line.text.apply(highest(values)), last);
    }

    private static String bytes(double bytes) {
        return Format.mebibytes(bytes / (1 << 20));
    }

    private static String percent(double value) {
        return Format.decimal(value) + " %";
    }

    private static double highest(List<Double> values) {
        return values.stream().filter(value -> !value.isNaN()).reduce(0.0, Math::max);
    }

    /** A deployment wins over the failures that follow it. */
    private String signs(List<Instant> times) {
        char[] signs = " ".repeat(times.size()).toCharArray();
        for (History.Mark mark : chart.marks()) {
            int step = (int) Duration.between(times.get(0), mark.time()).dividedBy(chart.step());
            if (signs[step] != 'D') {
                signs[step] = sign(mark);
            }
        }
        return new String(signs);
    }

    private static char sign(History.Mark mark) {
        return switch (mark.kind()) {
            case "deployment" -> 'D';
            case "scaling" -> 'S';
            default -> '!';
        };
    }

    private String time(Instant time, String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).format(time.atZone(zone));
    }
}
