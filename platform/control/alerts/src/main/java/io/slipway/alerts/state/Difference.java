package io.slipway.alerts.state;

import io.slipway.runtime.health.Incident;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.skew.StoredTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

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

    /**
     * An effect is named in the alert of its cause, if the receiver gets that and it is at least as urgent. Otherwise,
     * and if the receiver knows of it already, the effect has an alert of its own.
     *
     * @param causes of each problem by its id, the direct one first
     * @param routes of all receivers
     */
    void add(List<Problem> problems, Map<String, List<Problem>> causes, List<Route> routes) {
        Receiver receiver = outbox.receiver();
        Predicate<Problem> routed =
                problem -> receiver.canBeTold(problem) && receiver.route().takes(problem, routes);
        Map<String, List<Problem>> effects = new HashMap<>();
        List<Problem> own = new ArrayList<>();
        for (Problem problem : problems) {
            Optional<Problem> cause = causes.getOrDefault(problem.id(), List.of()).stream()
                    .filter(one -> standsFor(one, problem))
                    .filter(routed)
                    .reduce((nearer, further) -> further);
            if (cause.isPresent() && routed.test(problem) && !outbox.open().containsKey(problem.id())) {
                effects.computeIfAbsent(cause.get().id(), any -> new ArrayList<>())
                        .add(problem);
            } else {
                own.add(problem);
            }
        }
        own.forEach(problem ->
                add(new Incident(problem, effects.getOrDefault(problem.id(), List.of())), routed.test(problem)));
    }

    /** An Alertmanager routes by the label of the team, so an outage of another team needs its own alert there. */
    private boolean standsFor(Problem cause, Problem effect) {
        boolean samePeople = outbox.receiver().type() != Receiver.Type.ALERTMANAGER
                || Route.team(cause.path()).equals(Route.team(effect.path()));
        return !effect.isCritical() || (cause.isCritical() && samePeople);
    }

    private void add(Incident incident, boolean routed) {
        Receiver receiver = outbox.receiver();
        Problem problem = incident.summary();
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
        } else if (routed && incident.isWorseThan(last.problem())) {
            queue(Alert.News.FIRING, problem);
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
