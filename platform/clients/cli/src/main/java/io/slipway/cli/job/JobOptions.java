package io.slipway.cli.job;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The parts of a job that can be given as options. They override those of a file. */
final class JobOptions {
    /** The id of a schedule that is given as an option. */
    private static final String SCHEDULE = "default";

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Definition as JSON or YAML, with its schedules. Use - for standard input.")
    private @Nullable String file;

    @Option(names = "--cmd", paramLabel = "COMMAND", description = "Shell command to run.")
    private @Nullable String cmd;

    @Option(names = "--image", paramLabel = "IMAGE", description = "Container image to run it in.")
    private @Nullable String image;

    @Option(names = "--cpus", paramLabel = "N", description = "CPUs of each run. Default: 1.")
    private @Nullable Double cpus;

    @Option(names = "--mem", paramLabel = "MIB", description = "Memory of each run in MiB. Default: 128.")
    private @Nullable Integer mem;

    @Option(
            names = "--priority",
            paramLabel = "N",
            description = "From 0 to 1000: runs preempt work below, and start again after work above.")
    private @Nullable Integer priority;

    @Option(
            names = "--cron",
            paramLabel = "TEXT",
            description = "When it runs: minute, hour, day of month, month and day of week, such as '30 2 * * 1-5'.")
    private @Nullable String cron;

    @Option(
            names = "--day-fields",
            paramLabel = "RULE",
            description =
                    "If --cron has a day of month and a day of week: a day must match EITHER, as in Unix, or BOTH.")
    private @Nullable String dayFields;

    @Option(
            names = "--timezone",
            paramLabel = "ZONE",
            description = "Time zone of the schedule, such as Europe/Berlin. Default: UTC.")
    private @Nullable String timezone;

    @Option(
            names = "--overlap",
            paramLabel = "RULE",
            description = "If a run is due while another one is active: ALLOW both, FORBID the new one, QUEUE it, or"
                    + " REPLACE the old one. Default: ALLOW.")
    private @Nullable String overlap;

    @Option(
            names = "--concurrency",
            paramLabel = "RULE",
            description = "As --overlap, but for all runs: also those on request and after other jobs.")
    private @Nullable String concurrency;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "A run that takes longer is stopped, and fails. Default: 0, for none.")
    private @Nullable Duration timeLimit;

    /** The file; null without one. */
    @Nullable
    Definition definition(Context context) {
        return file == null ? null : Definition.read(context, file);
    }

    /** Whether they say what the job runs. */
    boolean hasProgram() {
        return file != null || cmd != null || image != null;
    }

    boolean isEmpty() {
        return file == null
                && cmd == null
                && image == null
                && cpus == null
                && mem == null
                && priority == null
                && concurrency == null
                && timeLimit == null
                && !changesSchedule();
    }

    private boolean changesSchedule() {
        return cron != null || dayFields != null || timezone != null || overlap != null;
    }

    /** {@code job} with the options. */
    Json applied(Json job) {
        Json run = job.get("run").isObject() ? job.get("run") : Json.object();
        if (cmd != null) {
            run = run.with("cmd", Definition.intact(cmd));
        }
        if (image != null) {
            run = withImage(run, image);
        }
        if (cpus != null) {
            run = run.with("cpus", Json.of(BigDecimal.valueOf(cpus)));
        }
        if (mem != null) {
            run = run.with("mem", mem);
        }
        if (priority != null) {
            run = run.with("priority", priority);
        }
        if (timeLimit != null) {
            run = run.with("timeoutSeconds", timeLimit.toSeconds());
        }
        Json changed = job.with("run", run);
        if (concurrency != null) {
            changed = changed.with("concurrencyPolicy", concurrency);
        }
        return changesSchedule() ? changed.with("schedules", Json.array(schedules(job))) : changed;
    }

    /** Keeps the form in which the job names its image. */
    private static Json withImage(Json run, String image) {
        Json ucr = run.get("ucr");
        if (ucr.get("image").isObject()) {
            return run.with("ucr", ucr.with("image", ucr.get("image").with("id", image)));
        }
        return run.with(
                "docker", (run.get("docker").isObject() ? run.get("docker") : Json.object()).with("image", image));
    }

    /** Changes the only schedule, or adds one. */
    private List<Json> schedules(Json job) {
        List<Json> schedules = new ArrayList<>(job.get("schedules").items());
        if (schedules.size() > 1) {
            throw CommandException.usage("job " + job.get("id").text("") + " has several schedules; change them with"
                    + " -f FILE. 'slipway job show --json' prints the definition.");
        }
        Json schedule = schedules.isEmpty() ? Json.object().with("id", SCHEDULE) : schedules.get(0);
        if (schedules.isEmpty() && cron == null) {
            throw CommandException.usage(
                    "--day-fields, --timezone and --overlap need a schedule; add --cron, such as --cron '30 2 * * *'."
                            + (overlap == null ? "" : " For other runs, use --concurrency."));
        }
        if (cron != null) {
            schedule = schedule.with("cron", cron);
        }
        if (dayFields != null) {
            schedule = schedule.with("dayFields", dayFields);
        } else if (cron != null && file == null) {
            // The masters keep the earlier choice, unless it has never had an effect.
            schedule = schedule.with("dayFields", Json.MISSING);
        }
        if (timezone != null) {
            schedule = schedule.with("timezone", timezone);
        }
        if (overlap != null) {
            schedule = schedule.with("concurrencyPolicy", overlap);
        }
        return List.of(schedule);
    }

    /** Sends a definition. What the cluster refuses is reported with the line in the file. */
    static <T> T sent(@Nullable Definition written, Supplier<T> request) {
        try {
            return request.get();
        } catch (ClientException e) {
            if (e.details().isEmpty()) {
                throw e;
            }
            if (written != null) {
                throw new CommandException(written.refusal(e, UnaryOperator.identity()));
            }
            StringBuilder text = new StringBuilder("the job was refused:");
            e.details()
                    .forEach(detail -> detail.errors()
                            .forEach(error -> text.append("\n  ")
                                    .append(
                                            detail.path().equals("/")
                                                    ? ""
                                                    : detail.path().substring(1) + ": ")
                                    .append(error)));
            throw new CommandException(text.toString());
        }
    }
}
