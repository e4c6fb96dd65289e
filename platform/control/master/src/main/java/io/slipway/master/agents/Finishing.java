package io.slipway.master.agents;

import io.slipway.master.tasks.Task;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A task that ends by itself, so that a drain can wait for it: the run of a job, a build agent, whose pool lets it
 * finish its builds, or one with {@link TaskInfo#FINISHES_LABEL}.
 *
 * @param name for people
 * @param stopsIn the time until a drain stops it; null unless one is waiting for it
 */
public record Finishing(
        TaskId task, String name, Duration age, @Nullable Duration stopsIn) {
    /** Empty for a task that has ended, or runs until it is stopped. */
    public static Optional<Finishing> of(Task task, Instant now, @Nullable Duration stopsIn) {
        return name(task.info()).filter(any -> !task.state().terminal()).map(name -> {
            Instant start = task.statuses().stream()
                    .map(TaskStatus::timestamp)
                    .filter(now::isAfter)
                    .min(Comparator.naturalOrder())
                    .orElse(now);
            return new Finishing(task.id(), name, Duration.between(start, now), stopsIn);
        });
    }

    private static Optional<String> name(TaskInfo task) {
        Map<String, String> variables = task.command().environment();
        if (variables.containsKey("SLIPWAY_JOB_RUN")) {
            return Optional.of(
                    "run " + variables.get("SLIPWAY_JOB_RUN") + " of job " + variables.get("SLIPWAY_JOB_ID"));
        }
        return Optional.ofNullable(task.labels().get(TaskInfo.BUILD_AGENT_LABEL))
                .map(controller -> "build agent " + task.name() + " of " + controller)
                .or(() -> Optional.ofNullable(task.labels().get(TaskInfo.FINISHES_LABEL)));
    }

    /** Its name, its age, and when it is stopped. */
    public String sentence() {
        return name + " has run for " + time(age)
                + (stopsIn == null ? "" : ", and is stopped in " + time(stopsIn) + " unless it ends");
    }

    private static String time(Duration time) {
        return time.toMinutes() < 2 ? time.toSeconds() + " s" : time.toMinutes() + " min";
    }
}
