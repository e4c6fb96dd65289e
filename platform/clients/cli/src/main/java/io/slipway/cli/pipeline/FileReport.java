package io.slipway.cli.pipeline;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Timeseries;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.ShellQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows what the pipeline understood of a file. */
final class FileReport {
    private FileReport() {}

    static void print(Terminal terminal, Timeseries.Upload file) {
        Timeseries.Result result = file.result();
        terminal.line(file.name() + ": " + file.kind() + ", " + Format.count(result.rows(), "row"));
        terminal.line("");
        Table columns = new Table("COLUMN", "USE", "EXAMPLES");
        for (Timeseries.Column column : file.columns().orElse(List.of())) {
            columns.row(column.name(), column.use(), String.join(" | ", column.examples()));
        }
        columns.print(terminal);
        terminal.line("");
        terminal.line(Format.count(result.points(), "point") + " of "
                + String.join(", ", result.metrics()) + ", from "
                + result.start() + " to " + result.end() + ". The first ones:");
        Table points = new Table("TIME", "METRIC", "VALUE", "TAGS");
        for (Timeseries.Point point : result.first()) {
            points.row(point.time(), point.metric(), point.value().toString(), tags(point.tags()));
        }
        points.print(terminal);
        rejections(terminal, result);
        notes(file).forEach(note -> terminal.line("Note: " + note + "."));
        terminal.line("");
        terminal.line("Options: " + options(file.options()));
    }

    private static void rejections(Terminal terminal, Timeseries.Result result) {
        long rejected = result.rejected();
        if (rejected == 0) {
            return;
        }
        List<Timeseries.Rejection> shown = result.rejections();
        terminal.line("");
        terminal.line(Format.count(rejected, "row") + (rejected == 1 ? " does" : " do")
                + " not fit and will be left out" + (rejected > shown.size() ? ", such as" : "") + ":");
        shown.forEach(row -> terminal.line("  line " + row.line() + ": " + row.reason()));
    }

    /** Remarks about the file and its points. */
    static List<String> notes(Timeseries.Upload file) {
        List<String> notes = new ArrayList<>(file.remarks().orElse(List.of()));
        notes.addAll(file.result().warnings());
        return notes;
    }

    private static String tags(Map<String, String> tags) {
        return tags.entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue())
                .collect(Collectors.joining(" "));
    }

    /** The options that read the file in the same way, for the shell. */
    private static String options(Map<String, String> options) {
        return options.entrySet().stream().map(FileReport::option).collect(Collectors.joining(" "));
    }

    private static String option(Map.Entry<String, String> option) {
        return "--" + option.getKey() + " " + ShellQuote.ifNeeded(option.getValue());
    }
}
