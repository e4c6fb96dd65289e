package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Timeseries;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slipway pipeline layout}. */
@Command(
        name = "layout",
        description = "Shows or sets which tags of a metric make up its series, and which tag identifies an event"
                + " that can be corrected. Set it before the first points.",
        footer = {
            "%nExamples:",
            "  slipway pipeline layout orders",
            "  slipway pipeline layout orders --series-tags shop,status --identity order"
        })
public final class PipelineLayout extends ApiCommand {
    @Parameters(paramLabel = "METRIC", description = "The metric.")
    private String metric = "";

    @Option(
            names = "--service",
            paramLabel = "NAME",
            defaultValue = "timeseries",
            description = "The pipeline. Default: ${DEFAULT-VALUE}.")
    private String service = "";

    @Option(
            names = "--series-tags",
            paramLabel = "TAG,...",
            description = "The tags with few values, or all. The other tags can have any number of values.")
    private @Nullable String seriesTags;

    @Option(
            names = "--identity",
            paramLabel = "TAG",
            description = "Of several points with the same value of this tag, only the last counts.")
    private @Nullable String identity;

    /** @param context the environment of the command */
    public PipelineLayout(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (identity != null && seriesTags == null) {
            throw CommandException.usage("--identity needs --series-tags: a layout is set as a whole.");
        }
        Timeseries.Layout layout = QueryService.find(context(), client(), url(), service)
                .send(
                        seriesTags == null ? "GET" : "PUT",
                        "/api/v1/layout",
                        Map.of("metric", metric),
                        seriesTags == null ? new byte[0] : body(seriesTags),
                        Timeseries.Layout.class);
        if (json()) {
            terminal().json(layout.json());
            return;
        }
        List<String> tags = layout.seriesTags();
        terminal().line("Series tags: " + (tags.isEmpty() ? "all" : String.join(", ", tags)));
        terminal().line("Identity: " + layout.identity().orElse("none"));
    }

    private byte[] body(String tags) {
        List<String> names =
                tags.equals("all") ? List.of() : List.of(tags.strip().split(" *, *", -1));
        return new Timeseries.Layout(names, Optional.ofNullable(identity))
                .json()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }
}
