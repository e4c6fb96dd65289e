package io.slipway.cli.pipeline;

import io.slipway.cli.connection.Context;
import io.slipway.client.Timeseries;
import picocli.CommandLine.Command;

/** {@code slipway pipeline preview}. */
@Command(
        name = "preview",
        description = "Shows how a CSV or JSON-lines file would be loaded: columns, the first points, rows that do not"
                + " fit, the range of times. Stores nothing.",
        footer = {
            "%nExamples:",
            "  slipway pipeline preview power.csv",
            "  slipway pipeline preview power.csv --zone Europe/Berlin --value kw --tags site,meter"
        })
public final class PipelinePreview extends FileCommand {
    /** @param context the environment of the command */
    public PipelinePreview(Context context) {
        super(context);
    }

    @Override
    void run(QueryService query, FileSession session, MappingOptions mapping) {
        Timeseries.Upload checked = session.check(mapping.given(), Dialog.of(context()));
        if (json()) {
            terminal().json(checked.json());
        } else {
            FileReport.print(terminal(), checked);
        }
    }
}
