package io.slipway.alerts.message;

import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.Route;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code POST /api/v2/alerts} of Prometheus' Alertmanager, which identifies an alert by its labels. */
final class AlertmanagerFormat {
    /** Alertmanager ends an alert that is not repeated for so long. Far longer than a failover. */
    private static final Duration VALID = Duration.ofMinutes(30);

    /** Longer than the time for which Alertmanager collects a group by default. */
    private static final Duration TEST_VALID = Duration.ofMinutes(6);

    record Posted(
            Map<String, String> labels,
            Map<String, String> annotations,
            Instant startsAt,
            Instant endsAt,
            String generatorURL) {}

    private AlertmanagerFormat() {}

    static String url(String given) {
        return given.replaceFirst("^([^?]*?)(?:/api/v[12]/alerts)?/*(\\?|$)", "$1/api/v2/alerts$2");
    }

    static List<Posted> of(Message message) {
        Map<Map<String, String>, Posted> latest = new LinkedHashMap<>();
        for (Alert alert : message.alerts()) {
            Problem problem = alert.problem();
            Map<String, String> labels = new TreeMap<>(Map.of(
                    "alertname",
                    problem.kind(),
                    "cluster",
                    message.origin().cluster(),
                    "id",
                    problem.id(),
                    "severity",
                    problem.severity().text(),
                    "subject",
                    problem.subject(),
                    "team",
                    Route.team(problem.path())));
            labels.values().removeIf(String::isEmpty);
            Instant end = alert.isEnd()
                    ? alert.at()
                    : message.at().plus(problem.kind().equals(Message.TEST) ? TEST_VALID : VALID);
            // The start may be from another clock, and an end before it would be refused for ever.
            Instant start = Collections.min(List.of(problem.since(), alert.at(), end));
            Map<String, String> annotations = Map.of(
                    "summary",
                    problem.kind() + ": " + problem.subject(),
                    "description",
                    problem.cause(),
                    "next",
                    problem.next());
            latest.put(
                    labels,
                    new Posted(labels, annotations, start, end, message.origin().url()));
        }
        return List.copyOf(latest.values());
    }
}
