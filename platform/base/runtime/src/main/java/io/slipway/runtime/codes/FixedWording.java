package io.slipway.runtime.codes;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The only class that reads Slipway's own sentences: those in places that have no field for a code. These are Mesos'
 * status of a task, and stored records.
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

    private static Optional<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst();
    }
}
