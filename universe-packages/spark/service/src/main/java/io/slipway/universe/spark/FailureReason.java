package io.slipway.universe.spark;

import io.slipway.universe.framework.TaskReport;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why a driver or executor has ended, from the cluster's report and the end of its output. */
final class FailureReason {
    private static final Pattern CAUSE = Pattern.compile(
            "^(Caused by: .*|Exception in thread .*|Error: .*|slipway: .*|[\\w.$]+(Exception|Error)(: .*)?)$");
    /** What the cluster manager logs before it stops Spark. Later errors only follow from it. */
    private static final Pattern STOPPED = Pattern.compile("The application has failed: (.+)");

    private static final Pattern UNREACHABLE = Pattern.compile("Failed to connect to (\\S+)");
    /** What the cluster says if it only knows the exit code. */
    private static final Pattern EXIT = Pattern.compile("Command exited.*|exited with \\d+");

    private static final String AGENT_NOTE = "[slipway ";
    private static final int LINE_MAX = 400;

    private FailureReason() {}

    /** @param stderr the end of its standard error; may be empty */
    static String of(TaskReport report, String stderr) {
        StringBuilder reason = new StringBuilder();
        if (report.exitCode() != null) {
            reason.append("exited with code ").append(report.exitCode());
        }
        if (!report.message().isBlank()
                && !EXIT.matcher(report.message().strip()).matches()) {
            reason.append(reason.isEmpty() ? "" : ": ").append(report.message().strip());
        }
        if (reason.isEmpty()) {
            reason.append("was lost with its agent");
        }
        Matcher stopped = STOPPED.matcher(stderr);
        if (stopped.find()) {
            return reason.append(": ").append(stopped.group(1)).toString();
        }
        String line = line(stderr.lines().map(String::strip).toList());
        if (!line.isEmpty()) {
            reason.append(": ").append(line, 0, Math.min(LINE_MAX, line.length()));
        }
        UNREACHABLE
                .matcher(stderr)
                .results()
                .findFirst()
                .ifPresent(found -> reason.append(". The machine of the" + " executor cannot reach ")
                        .append(found.group(1))
                        .append("; if that is the driver, set spark.driver.host to an address that agents can reach"));
        return reason.toString();
    }

    /** The innermost cause, else the last line. */
    private static String line(List<String> lines) {
        String found = "";
        String last = "";
        for (String line : lines) {
            if (line.startsWith(AGENT_NOTE)) {
                continue; // the cluster's message has the same
            }
            if (CAUSE.matcher(line).matches()) {
                found = line;
            }
            last = line.isEmpty() ? last : line;
        }
        return found.isEmpty() ? last : found;
    }
}
