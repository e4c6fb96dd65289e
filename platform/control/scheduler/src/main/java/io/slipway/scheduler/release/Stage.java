package io.slipway.scheduler.release;

import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * Where a blue-green or canary release is. {@link StageMachine} defines the transitions.
 *
 * @param step the index of the step; -1 if it was held before the first
 * @param weight the percentage of requests for the new version
 * @param since when the phase began
 * @param note what it waits for, for users
 * @param results of the checks, as last evaluated
 * @param forced whether a person has asked to skip all steps, so that missing data stops nothing
 */
public record Stage(
        Phase phase, int step, int weight, Instant since, String note, List<Result> results, boolean forced) {
    /** The phases. */
    public enum Phase {
        /** The new instances of the step start. */
        STARTING,
        /** They have to keep serving for a while. */
        CHECKING,
        /** The weight of the step is set, and proxies acknowledge it. */
        SHIFTING,
        /** The checks compare the versions. */
        MEASURING,
        /** The time of the step is over, and a check lacks data: it waits for that, or for a person. */
        UNDECIDED,
        /** It waits for a person. The checks go on. */
        HOLDING,
        /** The new version has all requests, and the old instances are kept. The checks go on. */
        PROMOTING,
        /** The old instances are stopped. */
        RETIRING,
        /** The requests go back to the old version. */
        ABORTING;

        /** As the API writes it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether checks are evaluated. */
        public boolean measures() {
            return this == MEASURING || this == UNDECIDED || this == HOLDING || this == PROMOTING;
        }
    }

    /** What a check says. */
    public enum Verdict {
        /** Within its limits, or not applicable to this step. */
        GOOD,
        /** A query or a command has not answered for the first time. */
        PENDING,
        /** Too few requests, or it cannot be evaluated. */
        NO_DATA,
        /** Beyond a limit. */
        BAD;

        /** As the API writes it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** @param check its type, with the app if there are several */
    public record Result(String check, Verdict verdict, String message) {
        /** For messages. */
        String describe() {
            return check + ": " + message;
        }
    }

    /** Copies the list. */
    public Stage {
        results = List.copyOf(results);
    }

    /** The first. */
    public static Stage first(Instant now) {
        return new Stage(Phase.STARTING, 0, 0, now, "", List.of(), false);
    }

    Stage in(Phase next, Instant now) {
        return new Stage(next, step, weight, now, "", results, forced);
    }

    Stage atStep(int index) {
        return new Stage(phase, index, weight, since, note, results, forced);
    }

    Stage withWeight(int percent) {
        return new Stage(phase, step, percent, since, note, results, forced);
    }

    Stage withNote(String text) {
        return new Stage(phase, step, weight, since, text, results, forced);
    }

    Stage withResults(List<Result> others) {
        return new Stage(phase, step, weight, since, note, others, forced);
    }

    Stage asForced() {
        return new Stage(phase, step, weight, since, note, results, true);
    }

    /** Whether only its texts differ, which change all the time. */
    public boolean isLike(Stage other) {
        return phase == other.phase
                && step == other.step
                && weight == other.weight
                && since.equals(other.since)
                && note.isEmpty() == other.note.isEmpty()
                && verdicts().equals(other.verdicts());
    }

    private List<Verdict> verdicts() {
        return results.stream().map(Result::verdict).toList();
    }

    /** For the event log. */
    public String describe() {
        return phase.text() + ", the new version has " + weight + " % of the requests"
                + (note.isEmpty() ? "" : ": " + note);
    }
}
