package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.PastTime;
import io.slipway.client.Logs;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which apps, pods and jobs show and search their output. */
public final class OutputOptions {
    @Option(
            names = {"-n", "--lines", "--limit"},
            paramLabel = "N",
            description = "Number of lines to start with, for each task and stream. Default: 20 for apps, else 50."
                    + " For a search, of all together: 1000, at most 10000.")
    private @Nullable Integer lines;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep showing new lines until interrupted.")
    boolean follow;

    @Option(names = "--stdout", description = "Only show standard output.")
    private boolean stdout;

    @Option(names = "--stderr", description = "Only show standard error.")
    private boolean stderr;

    @Option(
            names = {"-t", "--times"},
            description = "Show the time and stream of each line, as on a terminal and in a search.")
    boolean times;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Search from this time on: 15m, 2h or 7d ago, or 2026-06-01T14:30 (local time; with Z for UTC).")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Search before this time.")
    private @Nullable String until;

    @Option(
            names = "--grep",
            paramLabel = "PATTERN",
            description = "Search for lines that contain this regular expression.")
    private @Nullable String grep;

    @Option(
            names = {"-i", "--ignore-case"},
            description = "Let --grep match upper and lower case.")
    private boolean ignoreCase;

    /** Whether all tasks and their rotated files are searched. */
    public boolean searches() {
        return since != null || until != null || grep != null;
    }

    /** Whether {@code --follow} is set. */
    public boolean follows() {
        return follow;
    }

    int lines(int otherwise) {
        int count = lines == null ? otherwise : lines;
        LogOptions.check(count);
        return count;
    }

    List<String> streams() {
        return stdout == stderr ? List.of("stdout", "stderr") : List.of(stdout ? "stdout" : "stderr");
    }

    Logs.Search narrow(Logs.Search search) {
        if (follow && until != null) {
            throw CommandException.usage("--follow shows new lines, which --until leaves out; use one of them");
        }
        if (lines(0) > Logs.LINES_MAX) {
            throw CommandException.usage(
                    "--lines " + lines + ": a search shows at most " + Logs.LINES_MAX + "; --until shows older ones");
        }
        return search.with("limit", Objects.toString(lines, ""))
                .with("stream", streams().size() == 1 ? streams().get(0) : "")
                .with("since", time("--since", since))
                .with("until", time("--until", until))
                .with("grep", Objects.toString(grep, ""))
                .with("ignoreCase", String.valueOf(ignoreCase));
    }

    /** A time span goes to the cluster as it is, because this machine's clock may be wrong. */
    private static String time(String option, @Nullable String text) {
        if (text == null || text.matches("\\d{1,9}[smhd]")) {
            return Objects.toString(text, "");
        }
        return PastTime.absolute(option, text).toString();
    }
}
