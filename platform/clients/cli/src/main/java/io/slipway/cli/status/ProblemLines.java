package io.slipway.cli.status;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.ClientException;
import io.slipway.client.ProblemReport;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The list of problems as {@code status} and {@code health} print it.
 *
 * @param report empty if the cluster has no such list
 */
public record ProblemLines(Optional<ProblemReport> report) {
    private static final String INDENT = " ".repeat(13);

    static ProblemLines of(SlipwayClient client) {
        return new ProblemLines(ifServed(client::problems));
    }

    /** Empty if an older cluster does not know the path; with logins it then lets only admins ask. */
    static <T> Optional<T> ifServed(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException e) {
            if (e.status() != 404 && e.status() != 403) {
                throw e;
            }
            return Optional.empty();
        }
    }

    List<ProblemReport.Item> all() {
        return report.map(ProblemReport::problems).orElse(List.of());
    }

    List<String> unchecked() {
        return report.map(ProblemReport::unchecked).orElse(List.of());
    }

    long critical() {
        return all().stream().filter(ProblemReport.Item::critical).count();
    }

    Json addTo(Json json) {
        return report.isEmpty()
                ? json
                : json.with("problems", report.get().json().get("problems")).with("unchecked", Json.texts(unchecked()));
    }

    /** Causes and commands get lines of their own, so that no terminal cuts them off. */
    void print(Terminal terminal, int limit) {
        if (report.isEmpty()) {
            terminal.line("Problems     not known: the cluster's release has no list of them; see 'slipway app list'");
            return;
        }
        List<ProblemReport.Item> all = all();
        terminal.line("Problems     "
                + (all.isEmpty()
                        ? "none"
                        : critical() + " critical, " + Format.count(all.size() - critical(), "warning")));
        all.stream().limit(limit).forEach(one -> {
            terminal.line((one.critical() ? "  critical   " : "  warning    ") + one.subject() + ": " + one.kind()
                    + ", for "
                    + Format.duration(Duration.between(one.since(), report.get().at())));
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
