package io.slipway.cli.job;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Job;
import io.slipway.client.JobRun;
import io.slipway.client.json.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/** Prints parts of a job. */
final class JobReport {
    private JobReport() {}

    /** The next runs of all schedules, in the schedule's time zone and the user's. */
    static void nextRuns(Context context, Job job) {
        Instant now = context.clock().now();
        for (Json schedule : job.schedules()) {
            String zone = schedule.get("timezone").text("UTC");
            context.terminal()
                    .line("Schedule " + schedule.get("id").text("") + ": "
                            + schedule.get("cron").text("") + " in " + zone
                            + (schedule.get("enabled").flag(true) ? ", next runs:" : ", disabled"));
            for (String next : schedule.get("nextRuns").texts()) {
                Times.read(next)
                        .ifPresent(time -> context.terminal()
                                .line("  " + Times.shown(time, zone(zone), ZoneId.systemDefault()) + " ("
                                        + Times.until(time, now) + ")"));
            }
        }
    }

    /** The cluster may know zones that this machine does not. */
    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            return ZoneId.of("UTC");
        }
    }

    static void runs(Context context, List<JobRun> runs) {
        Instant now = context.clock().now();
        Table table = new Table("RUN", "STATE", "STARTED", "TOOK", "REASON");
        for (JobRun run : runs) {
            table.row(
                    run.id(),
                    state(run),
                    Times.ago(run.createdAt(), now),
                    Times.took(run.createdAt(), run.completedAt()),
                    run.reason());
        }
        table.print(context.terminal());
    }

    private static State state(JobRun run) {
        State.Level level = switch (run.status()) {
            case "SUCCESS", "ACTIVE" -> State.Level.GOOD;
            case "FAILED" -> State.Level.BAD;
            default -> State.Level.PENDING;
        };
        return new State(run.json().get("state").text(""), level);
    }
}
