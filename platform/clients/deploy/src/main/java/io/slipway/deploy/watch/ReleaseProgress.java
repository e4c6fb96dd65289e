package io.slipway.deploy.watch;

import io.slipway.client.Release;
import io.slipway.definitions.DeployException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns the polls of one release into lines, and its end into an exception. Not thread-safe. */
public final class ReleaseProgress {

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
            lines.add(stage(release, stage) + (stage.note().isEmpty() ? "" : ": " + stage.note()));
        }
        if (moved && release.isHeld()) {
            lines.add(choices(release, " --step " + stage.step()));
        }
        place = stage.phase() + stage.since();
        return List.copyOf(lines);
    }

    public static String stage(Release release, Release.Stage stage) {
        return "step " + stage.step() + " of " + release.steps() + ", " + stage.phase() + ", " + stage.weight()
                + " % to the new version";
    }

    public static String check(Release.CheckResult result) {
        return result.check() + ": " + result.verdict() + ", " + result.message();
    }

    public static String bar(Release.Stage stage) {
        int filled = (stage.weight() * BAR + 99) / 100;
        return "new [" + "#".repeat(filled) + "-".repeat(BAR - filled) + "] old";
    }

    public static String choices(Release release) {
        return choices(release, "");
    }

    private static String choices(Release release, String step) {
        String id = release.id().substring(0, Math.min(8, release.id().length()));
        return "'slipway release promote " + id + step + "' continues, 'slipway release abort " + id + "' rolls back";
    }

    /** The end of a command that does not wait for a person. */
    public static DeployException held(Release release) {
        String note = release.stage().map(Release.Stage::note).orElse("");
        return new DeployException(
                        DeployException.Code.HELD,
                        "release " + release.id() + " waits for a person: " + note + ".\n" + choices(release) + ".")
                .ofRelease(release.id());
    }

    /** The end of a command whose release has ended, and is not live. */
    public static DeployException failure(Release release) {
        boolean late = release.rollbackProblem().isEmpty()
                && release.problem().filter(Release.Problem::isLate).isPresent();
        DeployException.Code code = release.state().equals(Release.ROLLED_BACK)
                ? DeployException.Code.ROLLED_BACK
                : late ? DeployException.Code.TIMED_OUT : DeployException.Code.FAILED;
        return new DeployException(
                        code, "release " + release.id() + " is " + release.state() + ": " + problem(release) + ".")
                .ofRelease(release.id());
    }

    /** Why it is not live; empty if it is or may still be. */
    public static String problem(Release release) {
        return release.rollbackProblem()
                .or(release::problem)
                .map(Release.Problem::message)
                .orElse("");
    }
}
