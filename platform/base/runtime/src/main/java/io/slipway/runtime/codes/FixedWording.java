package io.slipway.runtime.codes;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The only class that reads Slipway's own sentences: those of earlier releases, which had no codes, and those in places
 * that have no field for one. These are Mesos' status of a task, and records that earlier releases have to read.
 *
 * <p>The constants are beginnings of such sentences. They are part of formats, so they must not be reworded.
 */
public enum FixedWording {
    /** In a task's status, and as the stored reason for a kill. */
    PREEMPTED("Preempted for "),
    /** In a task's status. */
    DUMP_NOT_LOADED("its restored data is not loaded: "),
    /** In a task's status; the image, a colon and the cause follow. */
    CANNOT_PULL("cannot pull "),
    /** As the cause of {@link #CANNOT_PULL}. */
    PULL_STALLED("no progress for "),
    /** Anywhere in a running task's status; the path follows. */
    UNKEPT_VOLUME("what it writes to the VOLUME "),
    /** In the stored end of a job's run. */
    STOPPED_ON_REQUEST("it was stopped on request"),
    /** In the stored end of a job's run. */
    RESTORED("the cluster was restored from a backup, "),
    /** In the stored end of a Spark application. */
    EXECUTORS_REFUSED("the cluster refuses its executors: "),
    /** In the stored end of a Spark application. */
    DRIVER_SILENT("its driver did not respond for ");

    private final String start;

    FixedWording(String start) {
        this.start = start;
    }

    /** The sentence with this rest. */
    public String with(String rest) {
        return start + rest;
    }

    /** Whether a message is such a sentence. */
    public boolean begins(String message) {
        return message.startsWith(start);
    }

    /**
     * An image that an agent could not get.
     *
     * @param cause in the words of the container engine
     * @param stall the part of the cause that says that the agent has given up waiting
     */
    public record FailedPull(String image, String cause, Optional<String> stall) {}

    /** Finds {@link #CANNOT_PULL} in a text that may quote the message of a task. */
    public static Optional<FailedPull> failedPull(String text) {
        return find(CANNOT_PULL.with("(\\S+): (.*)"), text)
                .map(found -> new FailedPull(
                        found.group(1),
                        found.group(2),
                        find(PULL_STALLED.with("\\d+ s"), found.group(2)).map(MatchResult::group)));
    }

    /** Finds {@link #UNKEPT_VOLUME} in the message of a task, and returns the rest of the message from there. */
    public static Optional<String> unkeptVolume(String message) {
        return find(UNKEPT_VOLUME.with(".*"), message).map(MatchResult::group);
    }

    /** A fault of edge with the fields that decisions need; they are empty if its code has none. */
    public record EdgeFault(FaultCode code, String service, String claim) {}

    /** Reads a fault of the edge of release 0.3.0 or earlier. */
    public static EdgeFault edgeFault(String reason) {
        return find("^(.+?) does not get (.+?): .* has it", reason)
                .map(found -> new EdgeFault(FaultCode.CLAIM_TAKEN, found.group(1), found.group(2)))
                .or(() -> find("^(\\S+) redirects to HTTPS, but", reason)
                        .map(found -> new EdgeFault(FaultCode.CERTIFICATE_MISSING, "", found.group(1))))
                .orElse(new EdgeFault(FaultCode.OTHER, "", ""));
    }

    /** Reads a warning of masters of release 0.3.0 or earlier. */
    public static Warning warning(String text) {
        return find("^(\\S+) does not get (\\S+) while .*?(; the release would be refused)?$", text)
                .map(found ->
                        about(found.group(3) == null ? WarningCode.HOST_TAKEN : WarningCode.HOST_REFUSED, text, found))
                .or(() -> find("^(\\S+) depends on (\\S+), which does not exist", text)
                        .map(found -> about(WarningCode.DEPENDENCY_MISSING, text, found)))
                .or(() -> find("^no edge routes (\\S+) to (\\S+): edge is not installed$", text)
                        .map(found -> new Warning(WarningCode.EDGE_MISSING, text, found.group(2), found.group(1))))
                .or(() -> find("^unknown field (.+?) is ignored", text)
                        .map(found -> new Warning(WarningCode.UNKNOWN_FIELD, text, "", found.group(1))))
                .orElse(new Warning(WarningCode.OTHER, text, "", ""));
    }

    private static Warning about(WarningCode code, String text, MatchResult appAndSubject) {
        return new Warning(code, text, appAndSubject.group(1), appAndSubject.group(2));
    }

    /** Reads an error of masters of release 0.3.0 or earlier; empty if its status tells all. */
    public static Optional<ErrorCode> error(int status, String message) {
        if (status == 403 && message.contains("slipway policy ")) {
            return Optional.of(ErrorCode.POLICY_REFUSED);
        }
        return Optional.of(ErrorCode.AGENT_UNKNOWN)
                .filter(any -> status == 404 && message.startsWith("there is no agent"));
    }

    /** Reads the fields from the refusal of a policy by masters of release 0.3.0 or earlier. */
    public static List<RefusedField> refusedFields(String message) {
        return Pattern.compile("the policy of (\\S+) refuses (.*?)\\. An admin")
                .matcher(message)
                .results()
                .flatMap(app -> Pattern.compile("(?:^|; )(\\S+), which wants ([^;]*)")
                        .matcher(app.group(2))
                        .results()
                        .map(wish -> new RefusedField(app.group(1), wish.group(1), wish.group(2))))
                .toList();
    }

    /** Reads why a build waits in a pool of Jenkins agents of release 0.3.0 or earlier. */
    public static WaitCode buildWait(String reason) {
        return reason.contains("no free resources") ? WaitCode.NO_OFFERS : WaitCode.OTHER;
    }

    /** Whether an error is how earlier releases of the pipeline refuse a path that they do not have. */
    public static boolean lacksPipelinePath(String error) {
        String refusals = "^(unknown path|there is nothing at /api/|/api/v1/files does not take POST"
                + "|/api/v1/\\S+ does not support (POST|PUT), expected (GET$|POST /api/v1/files))";
        return find(refusals, error).isPresent();
    }

    private static Optional<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst();
    }
}
