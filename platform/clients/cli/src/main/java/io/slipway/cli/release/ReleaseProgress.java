package io.slipway.cli.release;

import io.slipway.cli.command.CommandException;
import io.slipway.client.Release;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns the polls of one release into lines, and its end into an exit code. Not thread-safe. */
public final class ReleaseProgress {
    /** Exit code: it failed, and was not rolled back. */
    public static final int FAILED = 1;

    /** Exit code: it was not live in time. */
    public static final int TIMED_OUT = 3;

    /** Exit code: it was rolled back. */
    public static final int ROLLED_BACK = 4;

    /** Exit code: it waits for a person. */
    public static final int HELD = 5;

    private static final int BAR = 20;

    private String place = "";
    private final Map<Integer, String> verdicts = new HashMap<>();

    /** What has happened to its stage since the last call. */
    public List<String> news(Release release) {
        Release.Stage stage = release.stage().orElse(null);
        if (stage == null || release.awaitsJobs() || !release.state().equals(Release.DEPLOYING)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        boolean moved = !place.equals(stage.phase() + stage.since());
        boolean measured = !List.of("starting", "checking").contains(stage.phase());
        for (int i = 0; measured && i < stage.results().size(); i++) {
            Release.CheckResult result = stage.results().get(i);
            String verdict = stage.step() + result.verdict();
            if (!verdict.equals(verdicts.put(i, verdict)) && !result.verdict().equals("pending")) {
                lines.add("check " + check(result));
            }
        }
        if (moved) {
            lines.add(stage(stage) + (stage.note().isEmpty() ? "" : ": " + stage.note()));
        }
        if (moved && release.isHeld()) {
            lines.add(choices(release));
        }
        place = stage.phase() + stage.since();
        return lines;
    }

    static String stage(Release.Stage stage) {
        return "step " + stage.step() + " of " + stage.steps() + ", " + stage.phase() + ", " + stage.weight()
                + " % to the new version";
    }

    static String check(Release.CheckResult result) {
        return result.check() + ": " + result.verdict() + ", " + result.message();
    }

    static String bar(Release.Stage stage) {
        int filled = (stage.weight() * BAR + 99) / 100;
        return "new [" + "#".repeat(filled) + "-".repeat(BAR - filled) + "] old";
    }

    static String choices(Release release) {
        String id = release.id().substring(0, Math.min(8, release.id().length()));
        return "'slipway release promote " + id + "' continues, 'slipway release abort " + id + "' rolls back";
    }

    /** See {@link #held}. */
    public static final class Held extends CommandException {
        private final String release;

        private Held(Release release) {
            super(
                    HELD,
                    "release " + release.id() + " waits for a person: "
                            + release.stage().map(Release.Stage::note).orElse("") + ".\n" + choices(release) + ".");
            this.release = release.id();
        }

        /** Its id. */
        public String release() {
            return release;
        }
    }

    /** The end of a command that does not wait for a person. */
    public static CommandException held(Release release) {
        return new Held(release);
    }

    /** The end of a command whose release has ended, and is not live. */
    static CommandException failure(Release release) {
        boolean late = release.rollbackProblem().isEmpty()
                && release.problem().filter(Release.Problem::isLate).isPresent();
        int code = release.state().equals(Release.ROLLED_BACK) ? ROLLED_BACK : late ? TIMED_OUT : FAILED;
        return new CommandException(
                code, "release " + release.id() + " is " + release.state() + ": " + Releases.problem(release) + ".");
    }
}
