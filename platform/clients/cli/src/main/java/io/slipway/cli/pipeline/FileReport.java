package io.slipway.cli.pipeline;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.ShellQuote;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows what the pipeline understood of a file. */
final class FileReport {
    private FileReport() {}

    static void print(Terminal terminal, Json file) {
        Json result = file.get("result");
        terminal.line(file.get("name").text("") + ": " + file.get("kind").text("") + ", "
                + Format.count(result.get("rows").number(0), "row"));
        terminal.line("");
        Table columns = new Table("COLUMN", "USE", "EXAMPLES");
        for (Json column : file.get("columns").items()) {
            columns.row(
                    column.get("name").text(""),
                    column.get("use").text(""),
                    String.join(" | ", column.get("examples").texts()));
        }
        columns.print(terminal);
        terminal.line("");
        terminal.line(Format.count(result.get("points").number(0), "point") + " of "
                + String.join(", ", result.get("metrics").texts()) + ", from "
                + result.get("start").text("") + " to " + result.get("end").text("") + ". The first ones:");
        Table points = new Table("TIME", "METRIC", "VALUE", "TAGS");
        for (Json point : result.get("first").items()) {
            points.row(
                    point.get("time").text(""),
                    point.get("metric").text(""),
                    point.get("value").toString(),
                    tags(point.get("tags")));
        }
        points.print(terminal);
        rejections(terminal, result);
        notes(file).forEach(note -> terminal.line("Note: " + note + "."));
        terminal.line("");
        terminal.line("Options: " + options(file.get("options")));
    }

    private static void rejections(Terminal terminal, Json result) {
        long rejected = result.get("rejected").number(0);
        if (rejected == 0) {
            return;
        }
        List<Json> shown = result.get("rejections").items();
        terminal.line("");
        terminal.line(Format.count(rejected, "row") + (rejected == 1 ? " does" : " do")
                + " not fit and will be left out" + (rejected > shown.size() ? ", such as" : "") + ":");
        shown.forEach(row -> terminal.line(
                "  line " + row.get("line").number(0) + ": " + row.get("reason").text("")));
    }

    /** Remarks about the file and its points. */
    static List<String> notes(Json file) {
        List<String> notes = new java.util.ArrayList<>(file.get("remarks").texts());
        notes.addAll(file.at("result", "warnings").texts());
        return notes;
    }

    private static String tags(Json tags) {
        return tags.fields().entrySet().stream()
                .map(tag -> tag.getKey() + "=" + tag.getValue().text(""))
                .collect(Collectors.joining(" "));
    }

    /** The options that read the file in the same way, for the shell. */
    private static String options(Json options) {
        return options.fields().entrySet().stream().map(FileReport::option).collect(Collectors.joining(" "));
    }

    private static String option(Map.Entry<String, Json> option) {
        return "--" + option.getKey() + " "
                + ShellQuote.ifNeeded(option.getValue().text(""));
    }
}
