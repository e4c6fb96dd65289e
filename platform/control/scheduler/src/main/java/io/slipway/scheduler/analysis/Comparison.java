package io.slipway.scheduler.analysis;

import io.slipway.endpoints.Counts;
import io.slipway.marathonapi.ReleaseCheck;
import io.slipway.scheduler.release.Stage.Verdict;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Objects;
import java.util.OptionalDouble;

/**
 * The verdict of one check on the values of two versions. Pure.
 *
 * @param message for users
 */
record Comparison(Verdict verdict, String message) {
    /** Standard deviations: a good version shows so many errors by chance about once in a thousand looks. */
    private static final double SURE = 3;

    /** A smaller difference of mean response times is noise. */
    private static final double LATENCY_NOISE = 10;

    /** A check that this step cannot evaluate, and does not wait for. */
    static Comparison skipped(String why) {
        return new Comparison(Verdict.GOOD, "not evaluated, because " + why);
    }

    /** Bad as soon as that is sure. A rate that is too high but may be chance needs more requests. */
    static Comparison ofErrors(ReleaseCheck check, Counts fresh, Counts old) {
        if (fresh.requests() < check.minRequests()) {
            return tooFew(check, fresh);
        }
        double rate = 100.0 * fresh.errors() / fresh.requests();
        double before = old.requests() == 0 ? 0 : 100.0 * old.errors() / old.requests();
        String values = text(rate) + " % of " + fresh.requests() + " requests failed, "
                + (old.requests() == 0
                        ? "the old version had no requests"
                        : text(before) + " % of " + old.requests() + " with the old version")
                + "; the limit is " + text(limit(check, before)) + " %";
        if (rate <= limit(check, before)) {
            return new Comparison(Verdict.GOOD, values);
        }
        return 100 * leastRate(fresh) > limit(check, before)
                ? new Comparison(Verdict.BAD, values)
                : new Comparison(Verdict.NO_DATA, values + ", but more requests are needed to be sure");
    }

    /** The lower end of Wilson's score interval. */
    static double leastRate(Counts counts) {
        double all = counts.requests();
        double errors = Math.min(all, (double) counts.errors());
        double spread = SURE * Math.sqrt(errors * (all - errors) / all + SURE * SURE / 4);
        return (errors + SURE * SURE / 2 - spread) / (all + SURE * SURE);
    }

    /** @param complete whether the time of the step is over; before that, new tasks may still be warming up */
    static Comparison ofLatency(ReleaseCheck check, Counts fresh, Counts old, boolean oldServes, boolean complete) {
        if (fresh.requests() < check.minRequests()) {
            return tooFew(check, fresh);
        }
        OptionalDouble before =
                old.requests() < check.minRequests() ? OptionalDouble.empty() : OptionalDouble.of(mean(old));
        Comparison result = ofValues(check, mean(fresh), before, oldServes, " ms");
        boolean noise = before.isPresent()
                && mean(fresh) < before.getAsDouble() + LATENCY_NOISE
                && mean(fresh) <= absolute(check);
        if (result.verdict() != Verdict.BAD) {
            return result;
        } else if (noise) {
            return new Comparison(
                    Verdict.GOOD, result.message() + ", but less than " + text(LATENCY_NOISE) + " ms more is noise");
        }
        return complete ? result : new Comparison(Verdict.NO_DATA, result.message() + " at the end of the step");
    }

    private static double mean(Counts counts) {
        return counts.millis() / (double) counts.requests();
    }

    /** @param oldServes whether the old version gets requests; otherwise its value is not missed */
    static Comparison ofValues(ReleaseCheck check, double fresh, OptionalDouble old, boolean oldServes, String unit) {
        boolean compared = check.compares() && oldServes;
        double limit = compared && old.isPresent() ? limit(check, old.getAsDouble()) : absolute(check);
        String values = text(fresh)
                + unit
                + (compared && old.isPresent() ? ", " + text(old.getAsDouble()) + unit + " with the old version" : "");
        if (fresh <= limit && compared && old.isEmpty()) {
            return new Comparison(Verdict.NO_DATA, values + ", but there is no value of the old version");
        }
        return Double.isInfinite(limit)
                ? skipped("the old version gets no requests")
                : new Comparison(
                        fresh > limit ? Verdict.BAD : Verdict.GOOD, values + "; the limit is " + text(limit) + unit);
    }

    private static double absolute(ReleaseCheck check) {
        return Objects.requireNonNullElse(check.max(), Double.POSITIVE_INFINITY);
    }

    private static double limit(ReleaseCheck check, double old) {
        Double increase = check.maxIncrease();
        Double ratio = check.maxRatio();
        double limit = increase == null ? absolute(check) : Math.min(absolute(check), old + increase);
        return ratio == null ? limit : Math.min(limit, old * ratio);
    }

    private static Comparison tooFew(ReleaseCheck check, Counts fresh) {
        return new Comparison(
                Verdict.NO_DATA,
                "the new version has had " + fresh.requests() + " of " + check.minRequests() + " requests");
    }

    /** Only the command itself decides that a version is bad: 126 and 127 come from the shell. */
    static Comparison ofExit(Probes.Exit exit) {
        Verdict verdict = switch (exit.code()) {
            case 0 -> Verdict.GOOD;
            case 3, 126, 127 -> Verdict.NO_DATA;
            default -> Verdict.BAD;
        };
        return new Comparison(
                verdict, "exit code " + exit.code() + (exit.lastLine().isEmpty() ? "" : ": " + exit.lastLine()));
    }

    private static String text(double value) {
        return new BigDecimal(value, new MathContext(3)).stripTrailingZeros().toPlainString();
    }
}
