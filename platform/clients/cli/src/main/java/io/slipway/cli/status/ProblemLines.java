package io.slipway.cli.status;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.ProblemReport;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The list of problems as {@code status} and {@code health} print it. */
public record ProblemLines(ProblemReport report) {
    private static final String INDENT = " ".repeat(13);

    List<ProblemReport.Item> all() {
        return report.problems();
    }

    List<String> unchecked() {
        return report.unchecked();
    }

    long critical() {
        return all().stream().filter(ProblemReport.Item::critical).count();
    }

    Json addTo(Json json) {
        return json.with("problems", Json.records(all())).with("unchecked", Json.texts(unchecked()));
    }

    /** Causes and commands get lines of their own, so that no terminal cuts them off. */
    void print(Terminal terminal, int limit) {
        List<ProblemReport.Item> all = all();
        terminal.line("Problems     "
                + (all.isEmpty()
                        ? (unchecked().isEmpty() ? "none" : "unknown")
                        : critical() + " critical, " + Format.count(all.size() - critical(), "warning")));
        all.stream().limit(limit).forEach(one -> {
            terminal.line((one.critical() ? "  critical   " : "  warning    ") + one.subject() + ": " + one.kind()
                    + ", for "
                    + Format.duration(Duration.between(one.since(), report.at())));
            terminal.line(INDENT + one.cause());
            terminal.line(INDENT + "next: " + one.next());
        });
        if (all.size() > limit) {
            terminal.line(INDENT + "and " + (all.size() - limit) + " more: 'slipway health'");
        }
        if (terminal.screen() && !all.isEmpty()) {
            terminal.line(INDENT + "The manual explains each kind, as in 'slipway help "
                    + all.get(0).kind() + "'.");
        }
        List<String> unchecked = unchecked();
        if (!unchecked.isEmpty()) {
            terminal.line("Not checked  " + unchecked.stream().limit(limit).collect(Collectors.joining(", "))
                    + (unchecked.size() > limit ? " and " + (unchecked.size() - limit) + " more" : ""));
        }
    }
}
