package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway pipeline delete}. */
@Command(
        name = "delete",
        description = "Deletes the points of a metric: all, or those of a range of time or with some tags.",
        footer = {
            "%nExamples:",
            "  slipway pipeline delete power",
            "  slipway pipeline delete power --start 2030-01-01T00:00:00Z --tag site=north --yes"
        })
public final class PipelineDelete extends ApiCommand {
    @Parameters(paramLabel = "METRIC", description = "The metric.")
    private String metric = "";

    @Option(
            names = "--service",
            paramLabel = "NAME",
            defaultValue = "timeseries",
            description = "The pipeline. Default: ${DEFAULT-VALUE}.")
    private String service = "";

    @Option(names = "--start", paramLabel = "TIME", description = "The first time, such as 2026-01-31T00:00:00Z.")
    private @Nullable String start;

    @Option(names = "--end", paramLabel = "TIME", description = "The last time.")
    private @Nullable String end;

    @Option(names = "--tag", paramLabel = "NAME=VALUE", description = "Only points with this tag. Can be repeated.")
    private Map<String, String> tags = Map.of();

    @Mixin
    private final Consent consent = new Consent();

    /** @param context the environment of the command */
    public PipelineDelete(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Map<String, Json> wanted = new LinkedHashMap<>();
        tags.forEach((name, value) -> wanted.put(name, Json.texts(List.of(value))));
        Json selection = Json.object()
                .with("start_absolute", milliseconds("--start", start == null ? "0001-01-01T00:00:00Z" : start))
                .with("end_absolute", milliseconds("--end", end == null ? "9999-12-31T23:59:59.999Z" : end))
                .with(
                        "metrics",
                        Json.array(List.of(Json.object().with("name", metric).with("tags", Json.object(wanted)))));
        QueryService query = QueryService.find(context(), client(), url(), service);
        if (query.send("GET", "/extent", Map.of("metric", metric), new byte[0])
                .get("start")
                .isMissing()) {
            throw new CommandException("the metric '" + metric + "' has no points; " + query.url()
                    + "/api/v1/metricnames lists all metrics.");
        }
        String points = "all points of " + metric + (tags.isEmpty() ? "" : " with the tags " + tags)
                + (start == null ? "" : " from " + start) + (end == null ? "" : " until " + end);
        query.store().ifPresent(guard()::deletingFrom);
        consent.require(context(), () -> "Delete " + points + "?", "nothing was deleted");
        query.send(
                "POST",
                "/api/v1/datapoints/delete",
                Map.of(),
                selection.toString().getBytes(StandardCharsets.UTF_8));
        if (json()) {
            terminal().json(selection);
        } else {
            terminal().line("Deleted " + points + ".");
        }
    }

    private static long milliseconds(String option, String time) {
        try {
            return Instant.parse(time).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw CommandException.usage(option + " is '" + time + "', expected a time such as 2026-01-31T00:00:00Z.");
        }
    }
}
