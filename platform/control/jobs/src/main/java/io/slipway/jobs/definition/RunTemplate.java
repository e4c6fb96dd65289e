package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.Scheduling;
import java.time.Duration;
import java.util.Optional;

/**
 * What a job runs: the object {@code run} of Metronome's API, with all defaults. It is stored in this form, so that
 * clients get back what they sent.
 *
 * @param json read and checked by {@link RunReader}
 * @param scheduling as in the tree, where the check of format levels does not see it
 */
public record RunTemplate(ObjectNode json, Scheduling scheduling) {
    /** Copies the tree. */
    public RunTemplate {
        json = json.deepCopy();
    }

    /** With the scheduling that the tree has. */
    public RunTemplate(ObjectNode json) {
        this(json, Scheduling.in(json));
    }

    /** A copy of the tree. */
    @Override
    public ObjectNode json() {
        return json.deepCopy();
    }

    /** Whether a run whose task has failed gets another one. */
    public boolean restartsOnFailure() {
        return json.path("restart").path("policy").asText().equals(Restart.ON_FAILURE.name());
    }

    /** How long after its creation a run may be restarted; empty for any time. */
    public Optional<Duration> activeDeadline() {
        long seconds = json.path("restart").path("activeDeadlineSeconds").asLong(0);
        return seconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds));
    }

    /** How long a run may wait for resources. */
    public Duration maxLaunchDelay() {
        return Duration.ofSeconds(json.path("maxLaunchDelay").asLong());
    }

    /** What happens when the task of a run fails. */
    enum Restart {
        NEVER,
        ON_FAILURE
    }
}
