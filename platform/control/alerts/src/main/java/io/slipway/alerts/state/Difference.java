package io.slipway.alerts.state;

import io.slipway.runtime.health.Problem;
import io.slipway.runtime.skew.StoredTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the alerts that bring one receiver up to date, as far as its outbox has room. */
final class Difference {
    private final Outbox outbox;
    private final long lastNumber;
    private final Instant now;
    private final List<Alert> alerts = new ArrayList<>();

    Difference(Outbox outbox, long lastNumber, Instant now) {
        this.outbox = outbox;
        this.lastNumber = lastNumber;
        this.now = now;
    }

    List<Alert> alerts() {
        return List.copyOf(alerts);
    }

    /**
     * Whoever was told of a problem is told of its end, whatever the routes and silences are now.
     *
     * @param starts of the present problems, by their ids
     */
    void addEnds(Map<String, Instant> starts) {
        outbox.open().values().stream()
                .map(Alert::problem)
                .filter(told -> !told.since().equals(starts.get(told.id())))
                .forEach(told -> queue(Alert.News.RESOLVED, told));
    }

    /** @param routes of all receivers */
    void add(Problem problem, List<Route> routes) {
        Receiver receiver = outbox.receiver();
        boolean routed = receiver.canBeTold(problem) && receiver.route().takes(problem, routes);
        Alert last = outbox.open().get(problem.id());
        if (last == null || !last.problem().since().equals(problem.since())) {
            if (routed) {
                queue(Alert.News.FIRING, problem);
            }
        } else if (last.problem().severity() != problem.severity()) {
            boolean byLabels = receiver.type() == Receiver.Type.ALERTMANAGER;
            if (byLabels) {
                queue(Alert.News.RESOLVED, last.problem()); // with another severity it is another alert there
            }
            if (routed || !byLabels) {
                queue(Alert.News.FIRING, problem);
            }
        } else if (routed && isReminderDue(last)) {
            queue(Alert.News.REMINDER, problem);
        }
    }

    private boolean isReminderDue(Alert last) {
        Duration every = outbox.receiver().every();
        return !every.isZero() && outbox.waiting().isEmpty() && StoredTimes.hasPassed(last.at(), every, now);
    }

    private void queue(Alert.News news, Problem problem) {
        if (outbox.waiting().size() + alerts.size() < AlertsCore.WAITING_MAX) {
            alerts.add(new Alert(lastNumber + alerts.size() + 1, news, problem, now));
        }
    }
}
