package io.slipway.autoscale.rule;

import io.slipway.marathonapi.Autoscale;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Decides how many instances an app should have. Each step can only hold back what the one before it asks for. */
public final class Scaling {
    private final Autoscale policy;
    private final Situation app;
    private final Instant now;
    private final List<String> reasons = new ArrayList<>();
    private History history;
    private Verdict.Rule rule = Verdict.Rule.METRICS;
    private int count;

    private Scaling(Autoscale policy, Situation app, History history, Instant now) {
        this.policy = policy;
        this.app = app;
        this.now = now;
        this.history = history.seeing(app.instances(), now);
    }

    /** The same arguments give the same verdict. */
    public static Verdict decide(
            Autoscale policy, Situation app, List<Reading> readings, History history, Instant now) {
        Scaling scaling = new Scaling(policy, app, history, now);
        return policy.isPausedAt(app.instances())
                ? new Verdict(
                        0,
                        0,
                        Verdict.Rule.PAUSED,
                        "the app is stopped; scale it up to resume autoscaling",
                        scaling.history)
                : scaling.decide(readings);
    }

    private Verdict decide(List<Reading> readings) {
        readings.forEach(reading -> reasons.add(reading.metric() + ": " + reading.text()));
        int wanted = readings.stream()
                .mapToInt(reading -> reading.wanted().orElse(0))
                .max()
                .orElse(policy.min());
        count = wanted;
        if (wanted <= app.instances()
                && readings.stream().anyMatch(reading -> reading.wanted().isEmpty())) {
            wanted = app.instances();
            count = wanted;
            rule = Verdict.Rule.NO_DATA;
        } else {
            reasons.add(readings.isEmpty() ? "min is " + wanted : "wants " + wanted);
            bound();
            history = history.proposing(count, policy, now);
            if (count > app.instances()) {
                up();
            } else if (count < app.instances()) {
                down();
            }
        }
        bound();
        return new Verdict(count, wanted, rule, String.join("; ", reasons), history);
    }

    private void hold(int at, Verdict.Rule by, String why) {
        if (at != count) {
            count = at;
            rule = by;
            reasons.remove(why);
            reasons.add(why);
        }
    }

    /** The bounds apply at once, whatever the metrics and the other rules say. */
    private void bound() {
        hold(Math.min(count, policy.max()), Verdict.Rule.MAX, "max is " + policy.max());
        hold(Math.max(count, policy.min()), Verdict.Rule.MIN, "min is " + policy.min());
        for (Autoscale.Period period : policy.schedule()) {
            if (period.contains(now)) {
                hold(
                        Math.max(count, period.min()),
                        Verdict.Rule.SCHEDULE,
                        "at least " + period.min() + " on " + period.text());
            }
        }
    }

    private void up() {
        int present = app.instances();
        if (app.isCrashing()) {
            hold(
                    present,
                    Verdict.Rule.CRASH_LOOP,
                    app.failures() + " tasks have failed in " + Situation.FAILURE_WINDOW.toMinutes()
                            + " minutes, and more instances would not help");
        }
        if (app.waiting() > 0 && !app.deploying()) {
            hold(present, Verdict.Rule.NO_ROOM, "room for " + (present - app.waiting()) + ", see 'slipway app status'");
        }
        Autoscale.Pace pace = policy.up();
        int lowest = proposals(pace).min().orElse(count);
        hold(
                Math.min(count, Math.max(present, lowest)),
                Verdict.Rule.WINDOW,
                lowest + " were enough within the last " + pace.windowSeconds() + " s");
        int start = history.before(pace.periodSeconds(), now);
        long byPercent = Math.max(1, (start * (100L + pace.percent()) + 99) / 100) - start;
        int most = (int) Math.min(count, Math.max(present, start + step(pace, byPercent)));
        hold(
                pace.select() == Autoscale.Select.DISABLED ? present : most,
                Verdict.Rule.SPEED,
                speed("up", pace, most - start));
        if (present > 0) {
            coolDown();
        }
    }

    private void down() {
        int present = app.instances();
        if (app.deploying()) {
            hold(present, Verdict.Rule.DEPLOYMENT, "it does not shrink during a deployment");
        }
        Autoscale.Pace pace = policy.down();
        int highest = proposals(pace).max().orElse(count);
        hold(
                Math.max(count, Math.min(present, highest)),
                Verdict.Rule.WINDOW,
                highest + " were wanted within the last " + pace.windowSeconds() + " s");
        int start = history.before(pace.periodSeconds(), now);
        long byPercent = start - start * (100L - pace.percent()) / 100;
        int least = (int) Math.max(count, Math.min(present, start - step(pace, byPercent)));
        hold(
                pace.select() == Autoscale.Select.DISABLED ? present : least,
                Verdict.Rule.SPEED,
                speed("down", pace, start - least));
        coolDown();
    }

    private IntStream proposals(Autoscale.Pace pace) {
        return history.within(pace.windowSeconds(), now).stream().mapToInt(History.Proposal::instances);
    }

    /** The greatest change in a period. */
    private static long step(Autoscale.Pace pace, long byPercent) {
        if (pace.percent() == 0 || pace.instances() == 0) {
            return pace.percent() == 0 ? pace.instances() : byPercent;
        }
        return pace.select() == Autoscale.Select.MIN
                ? Math.min(pace.instances(), byPercent)
                : Math.max(pace.instances(), byPercent);
    }

    private static String speed(String direction, Autoscale.Pace pace, int step) {
        return pace.select() == Autoscale.Select.DISABLED
                ? "scaling " + direction + " is disabled"
                : "it scales " + direction + " by at most " + step + " in " + pace.periodSeconds() + " s";
    }

    private void coolDown() {
        if (history.last()
                .filter(last -> last.at().plus(policy.cooldown()).isAfter(now))
                .isPresent()) {
            hold(
                    app.instances(),
                    Verdict.Rule.COOLDOWN,
                    "it changes at most once in " + policy.cooldown().toSeconds() + " s");
        }
    }
}
