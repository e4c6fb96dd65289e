package io.slipway.cli.command;

import io.slipway.client.Node;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The option of all commands that drain a node: how long its builds and jobs may take to finish. */
public final class FinishLimit {
    @Option(
            names = "--finish-limit",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DurationConverter.class,
            description = "Let running builds and jobs finish for this time, then stop them. With 0 they are stopped"
                    + " like other tasks. Default: ${DEFAULT-VALUE}.")
    private Duration limit = Duration.ofHours(1);

    /** Zero if nothing is waited for. */
    public Duration value() {
        return limit;
    }

    /**
     * Takes at most half of the time that a command may wait, unless the user has set the limit. The other half
     * is left for moving the tasks.
     */
    public void fitInto(Duration wait, CommandLine.ParseResult options) {
        if (!options.hasMatchedOption("--finish-limit")) {
            limit = Collections.min(List.of(limit, wait.dividedBy(2)));
        }
    }

    /**
     * What a drain that starts now would wait for, each as {@link Node.Finishing}.
     *
     * @param deadline of the drain, which ends the wait too
     */
    public List<Json> preview(List<Node.Finishing> running, @Nullable Duration deadline) {
        Duration time = deadline != null && deadline.compareTo(limit) < 0 ? deadline : limit;
        String end = ", and would be stopped after " + Format.duration(time) + " of the drain";
        return running.stream()
                .filter(any -> !time.isZero())
                .map(one ->
                        one.json().with("stops_in_seconds", time.toSeconds()).with("text", one.text() + end))
                .toList();
    }

    /** A line for each entry of a {@link #preview}. */
    public static List<String> lines(List<Json> preview) {
        return preview.stream()
                .map(one -> "would wait: " + new Node.Finishing(one).text())
                .toList();
    }
}
