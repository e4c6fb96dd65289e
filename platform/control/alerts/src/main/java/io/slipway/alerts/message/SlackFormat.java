package io.slipway.alerts.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.alerts.state.Alert;
import io.slipway.runtime.health.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A message for Slack's incoming webhooks. It has only the field {@code text}, which other chats accept too. All that
 * users or tasks can have written is escaped and set as code, so it mentions nobody and hides no link.
 */
final class SlackFormat {
    /** Slack splits messages of more than 4,000 characters. The rest is for the counts. */
    private static final int DETAILS_MAX = 3_000;

    private static final int TEXT_MAX = 400;

    record Posted(
            String text,
            @JsonProperty("unfurl_links") boolean unfurlLinks,
            @JsonProperty("unfurl_media") boolean unfurlMedia) {}

    private SlackFormat() {}

    static Posted of(Message message) {
        Map<String, Alert> latest = new LinkedHashMap<>();
        message.alerts().forEach(alert -> latest.put(alert.problem().id(), alert));
        List<Alert> alerts = inOrder(latest.values());
        StringBuilder text = new StringBuilder(
                "Cluster " + code(message.origin().cluster()) + ": " + counts(alerts, SlackFormat::state));
        int shown = 0;
        while (shown < alerts.size()
                && text.length() + details(alerts.get(shown)).length() <= DETAILS_MAX) {
            text.append(details(alerts.get(shown++)));
        }
        if (shown < alerts.size()) {
            text.append("\nNot shown: ")
                    .append(counts(
                            alerts.subList(shown, alerts.size()),
                            alert -> alert.isEnd()
                                    ? "resolved"
                                    : code(alert.problem().kind())));
        }
        return new Posted(text + "\n" + message.origin().url(), false, false);
    }

    /** Worst first. In a storm the rare kind is the likely cause, such as one node among many apps. */
    private static List<Alert> inOrder(Collection<Alert> alerts) {
        Map<String, Integer> ofKind = new HashMap<>();
        alerts.forEach(alert -> ofKind.merge(alert.problem().kind(), 1, Integer::sum));
        return alerts.stream()
                .sorted(Comparator.comparing(Alert::isEnd)
                        .thenComparing(alert -> alert.problem().severity())
                        .thenComparingInt(
                                alert -> ofKind.getOrDefault(alert.problem().kind(), 0)))
                .toList();
    }

    private static String counts(List<Alert> alerts, Function<Alert, String> key) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        alerts.forEach(alert -> counts.merge(key.apply(alert), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String state(Alert alert) {
        return alert.isEnd()
                ? "resolved"
                : (alert.news() == Alert.News.REMINDER ? "still " : "")
                        + alert.problem().severity().text();
    }

    private static String details(Alert alert) {
        Problem problem = alert.problem();
        String head = "\n*" + state(alert).toUpperCase(Locale.ROOT) + "* " + code(problem.id());
        Instant since = problem.since().truncatedTo(ChronoUnit.SECONDS);
        return alert.isEnd()
                ? head + " from " + since + " to " + alert.at().truncatedTo(ChronoUnit.SECONDS) + "\nWas: "
                        + code(problem.cause())
                : head + " since " + since + "\n" + code(problem.cause()) + "\nNext: " + code(problem.next());
    }

    private static String code(String text) {
        String cut = text.codePointCount(0, text.length()) > TEXT_MAX
                ? text.substring(0, text.offsetByCodePoints(0, TEXT_MAX)) + "..."
                : text;
        String line = cut.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ")
                .replace('`', '\'')
                .strip();
        return line.isEmpty()
                ? "-"
                : "`" + line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "`";
    }
}
