package io.slipway.universe.jenkins.controller;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the reason that a controller gives for a waiting build, to find its label: for steps of pipelines no field of
 * the API has it. If only one node matches the label, the reason names the node instead.
 *
 * @see <a href="https://github.com/jenkinsci/jenkins">Jenkins: hudson.model.Messages, the entries Queue.*</a>
 */
final class QueueReason {
    private static final String QUOTED = "[‘'\"]?([^;]+?)[’'\"]?";
    private static final List<Pattern> LABELS = List.of(
            Pattern.compile("(?:All nodes of label|There are no nodes with the label) " + QUOTED
                    + "(?: are offline)?(?:;.*|\\)|)$"),
            Pattern.compile("Waiting for next available executor on " + QUOTED + "(?:;.*|\\)|)$"),
            Pattern.compile("doesn[’']t have label " + QUOTED + "(?:;.*|\\)|)$"),
            Pattern.compile("^" + QUOTED + " is offline$"));
    private static final Pattern QUIET = Pattern.compile("quiet period.* ([\\d.]+) (ms|sec)$");
    private static final double SOON_SECONDS = 10;

    private QueueReason() {}

    /** Returns a label, the name of a node, or empty for any node; null if the reason has none. */
    static @Nullable String label(String why) {
        for (Pattern pattern : LABELS) {
            Matcher matcher = pattern.matcher(why);
            if (matcher.find()) {
                return matcher.group(1);
            }
        }
        // A list of reasons, one for each node, is cut after five. A node that lacks the label would name it.
        return why.contains(" is offline; ")
                        || why.contains("Waiting for next available executor")
                        || why.contains("is reserved for jobs with matching")
                ? ""
                : null;
    }

    /** Whether the build only waits for a quiet period that ends within seconds. */
    static boolean isQuietPeriodEnding(String why) {
        Matcher matcher = QUIET.matcher(why);
        return matcher.find()
                && (matcher.group(2).equals("ms") || Double.parseDouble(matcher.group(1)) <= SOON_SECONDS);
    }
}
