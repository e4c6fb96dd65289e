package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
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
        Json layout = QueryService.find(context(), client(), url(), service)
                .send(
                        seriesTags == null ? "GET" : "PUT",
                        "/api/v1/layout",
                        Map.of("metric", metric),
                        seriesTags == null ? new byte[0] : body(seriesTags));
        if (json()) {
            terminal().json(layout);
            return;
        }
        List<String> tags = layout.get("seriesTags").texts();
        terminal().line("Series tags: " + (tags.isEmpty() ? "all" : String.join(", ", tags)));
        terminal().line("Identity: " + layout.get("identity").text("none"));
    }

    private byte[] body(String tags) {
        return Json.object()
                .with(
                        "seriesTags",
                        Json.texts(
                                tags.equals("all")
                                        ? List.of()
                                        : List.of(tags.strip().split(" *, *", -1))))
                .with("identity", identity == null ? Json.NULL : Json.of(identity))
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }
}
