package io.slipway.cli.app;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Logs;
import io.slipway.runtime.text.EscapedText;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints the output of tasks. Not thread-safe. */
final class LinePrinter {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT)
            .withZone(ZoneId.systemDefault());
    private static final Pattern OF_INSTANCE =
            Pattern.compile(".+\\.(?:instance|marathon)-([^.]{1,8})[^.]*(?:\\._app)?((?:\\.[^.]+){0,2})");
    private static final int JOINED_MAX = 16 << 20;

    private final Terminal terminal;
    private final Form form;
    private final Map<String, String> begun = new HashMap<>();

    enum Form {
        /** With time and stream. */
        LABELLED,
        /** As the task wrote them. */
        PLAIN,
        /** The same, each to the stream to which the task wrote it. */
        SEPARATE
    }

    LinePrinter(Terminal terminal, Form form) {
        this.terminal = terminal;
        this.form = form;
    }

    /** Joins the pieces of long lines, which may come with different calls. */
    List<Logs.Line> joined(List<Logs.Line> pieces) {
        List<Logs.Line> lines = new ArrayList<>();
        for (Logs.Line piece : pieces) {
            String key = piece.task() + "/" + piece.stream();
            String text = Objects.toString(begun.remove(key), "") + piece.text();
            if (piece.continued() && text.length() < JOINED_MAX) {
                begun.put(key, text);
            } else {
                lines.add(piece.withText(text));
            }
        }
        return lines;
    }

    /** @param named whether to say which task wrote it */
    void print(Logs.Line line, boolean named) {
        if (form == Form.LABELLED) {
            printLabelled(line, named ? " " + shortName(line.task()) : "");
            return;
        }
        Consumer<String> to = form == Form.SEPARATE && line.stream().equals("stderr") ? terminal::note : terminal::line;
        (line.text() + "\n").lines().forEach(text -> to.accept(named ? line.task() + " | " + text : text));
    }

    /** Prints a line of a group, with the name that its app, pod or job has there. */
    void printInGroup(Logs.Line line, String group) {
        String owner = ownerOf(line.task()).replaceFirst("^" + Pattern.quote(group) + "/?(?=.)", "");
        printLabelled(line, " " + owner + " " + shortName(line.task()));
    }

    /** The ids of tasks begin with the path: that of an app with underscores, that of a job with dots. */
    private static String ownerOf(String task) {
        String app = task.replaceFirst("(\\.instance-|\\.marathon-|@).*", "");
        return "/" + (app.equals(task) ? task.replaceFirst("_.*", "").replace('.', '/') : app.replace('_', '/'));
    }

    private void printLabelled(Logs.Line line, String name) {
        terminal.line(line.time().map(TIME::format).orElse("(no time)") + (line.approximate() ? "~" : " ") + name + " "
                + line.stream() + " | " + EscapedText.output(line.text()));
    }

    /** What tells it from the other tasks of its app, pod or job. */
    static String shortName(String task) {
        Matcher instance = OF_INSTANCE.matcher(task);
        return instance.matches() ? instance.group(1) + instance.group(2) : task.substring(task.lastIndexOf('_') + 1);
    }
}
