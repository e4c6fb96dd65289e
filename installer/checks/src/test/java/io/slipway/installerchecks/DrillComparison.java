package io.slipway.installerchecks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares what the observer got from an app with what a receiver of alerts was told, in both directions. Pure. */
record DrillComparison(String app, List<Errors> errors, List<Danger> dangers) {
    /** Shorter errors need no alert: nobody could act on it. */
    static final Duration OUTAGE = Duration.ofSeconds(30);

    private static final Duration ALERT_WITHIN = Duration.ofSeconds(60);
    private static final Duration GAP = Duration.ofSeconds(3);

    /** Failed requests that follow each other closely, whatever succeeds between them. */
    record Errors(Instant from, Instant to, int requests, String first) {
        Duration length() {
            return Duration.between(from, to);
        }
    }

    /** A fault that the drill has caused, which may page although the app answers. Its problem's id begins so. */
    record Danger(String problem, Instant from, Instant to) {}

    static List<Errors> errors(List<DrillObserver.Request> requests) {
        List<Errors> all = new ArrayList<>();
        for (DrillObserver.Request one : requests) {
            if (!one.failure().isEmpty()) {
                boolean continues = !all.isEmpty()
                        && one.sent().isBefore(all.get(all.size() - 1).to.plus(GAP));
                Errors before =
                        continues ? all.remove(all.size() - 1) : new Errors(one.sent(), one.sent(), 0, one.failure());
                all.add(new Errors(
                        before.from, one.sent().plus(DrillObserver.PERIOD), before.requests + 1, before.first));
            }
        }
        return all;
    }

    List<String> mismatches(List<Pager.Alert> alerts) {
        return Stream.concat(
                        errors.stream()
                                .filter(one -> one.length().compareTo(OUTAGE) >= 0 && !isReported(one, alerts))
                                .map(one -> "an outage without an alert: " + one),
                        alerts.stream()
                                .filter(one -> one.firing() && one.critical() && !isJustified(one))
                                .map(one -> "a critical alert without an outage or a danger: " + one))
                .toList();
    }

    /** Whether an alert says that the app is down, as its subject or among its effects. */
    static boolean saysDown(Pager.Alert alert, String app) {
        String id = "app-failing:" + app;
        return alert.firing()
                && alert.critical()
                && (alert.id().equals(id) || alert.cause().contains(id + " (critical"));
    }

    /** An alert from before the outage counts if it was still the last word about its problem. */
    private boolean isReported(Errors outage, List<Pager.Alert> alerts) {
        Map<String, Pager.Alert> earlier = new HashMap<>();
        alerts.stream().filter(one -> one.received().isBefore(outage.from)).forEach(one -> earlier.put(one.id(), one));
        return Stream.concat(
                        earlier.values().stream(),
                        alerts.stream().filter(one -> follows(one, outage.from, outage.from)))
                .anyMatch(one -> saysDown(one, app));
    }

    /** No danger excuses the claim that the app is down. */
    private boolean isJustified(Pager.Alert alert) {
        return saysDown(alert, app)
                ? errors.stream().anyMatch(one -> follows(alert, one.from, one.to))
                : dangers.stream()
                        .anyMatch(one ->
                                (alert.id() + ":").startsWith(one.problem + ":") && follows(alert, one.from, one.to));
    }

    private static boolean follows(Pager.Alert alert, Instant from, Instant to) {
        return !alert.received().isBefore(from) && !alert.received().isAfter(to.plus(ALERT_WITHIN));
    }
}
