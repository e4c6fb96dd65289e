package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.Scheduling;
import io.slipway.marathonapi.TaskAdditions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a job runs: the object {@code run} of Metronome's API, with all defaults. It is stored in this form, so that
 * clients get back what they sent.
 *
 * @param json read and checked by {@link RunReader}
 * @param scheduling as in the tree, where the check of format levels does not see it
 * @param added the same
 * @param timeoutSeconds how long a task may take, as in the tree; 0 for any time
 */
public record RunTemplate(
        ObjectNode json, Scheduling scheduling, TaskAdditions added, int timeoutSeconds, boolean hasNamedVolumes) {

    /** Copies the tree. */
    public RunTemplate {
        json = json.deepCopy();
    }

    /** With the scheduling and the additions that the tree has. */
    public RunTemplate(ObjectNode json) {
        this(
                json,
                Scheduling.in(json),
                TaskAdditions.in(json),
                json.path("timeoutSeconds").asInt(),
                json.path("volumes").valueStream().anyMatch(volume -> volume.hasNonNull("named")));
    }

    /** A copy of the tree. */
    @Override
    public ObjectNode json() {
        return json.deepCopy();
    }

    /** The paths of its secrets. */
    public List<String> secretSources() {
        return json.path("secrets")
                .valueStream()
                .map(secret -> secret.path("source").asText())
                .toList();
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
