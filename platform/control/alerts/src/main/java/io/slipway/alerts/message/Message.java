package io.slipway.alerts.message;

import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Route;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.health.Problem;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One request to a receiver. */
public record Message(Origin origin, Receiver receiver, List<Alert> alerts, Instant at) {
    static final String TEST = "test";

    private record Webhook(
            int version, String cluster, String url, String receiver, Instant time, List<Entry> alerts) {}

    private record Entry(
            String status,
            boolean reminder,
            String id,
            String kind,
            String severity,
            String subject,
            String path,
            String team,
            String cause,
            String next,
            Instant since,
            Optional<Instant> ended) {
        static Entry of(Alert alert) {
            Problem problem = alert.problem();
            return new Entry(
                    alert.isEnd() ? "resolved" : "firing",
                    alert.news() == Alert.News.REMINDER,
                    problem.id(),
                    problem.kind(),
                    problem.severity().text(),
                    problem.subject(),
                    problem.path(),
                    Route.team(problem.path()),
                    problem.cause(),
                    problem.next(),
                    problem.since(),
                    alert.isEnd() ? Optional.of(alert.at()) : Optional.empty());
        }
    }

    /** Copies the list. */
    public Message {
        alerts = List.copyOf(alerts);
    }

    /** A test with the receiver's severity and first team, so that it takes the way of real alerts from there. */
    public static Message test(Origin origin, Receiver receiver, Instant now) {
        Route route = receiver.route();
        Problem problem = Problem.warning(
                        TEST, receiver.name(), "this is a test; nothing is wrong", "slipway alert list")
                .withPart(String.valueOf(now.getEpochSecond()))
                .criticalIf(route.severity() == Problem.Severity.CRITICAL)
                .withPath(route.teams().isEmpty() ? "" : "/" + route.teams().get(0))
                .withSince(now);
        boolean heartbeat = receiver.type() == Receiver.Type.HEARTBEAT;
        return new Message(
                origin, receiver, heartbeat ? List.of() : List.of(new Alert(0, Alert.News.FIRING, problem, now)), now);
    }

    /** Where it is posted. A secret. */
    public URI url() {
        String url = receiver.address().url();
        return URI.create(receiver.type() == Receiver.Type.ALERTMANAGER ? AlertmanagerFormat.url(url) : url);
    }

    /** JSON. */
    public byte[] body() {
        return JsonCodec.PLAIN.bytes(
                switch (receiver.type()) {
                    case SLACK -> SlackFormat.of(this);
                    case ALERTMANAGER -> AlertmanagerFormat.of(this);
                    case WEBHOOK, HEARTBEAT ->
                        new Webhook(
                                1,
                                origin.cluster(),
                                origin.url(),
                                receiver.name(),
                                at,
                                alerts.stream().map(Entry::of).toList());
                });
    }
}
