package io.slipway.cli.pipeline;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Timeseries;
import io.slipway.runtime.text.Format;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slipway pipeline load}. */
@Command(
        name = "load",
        description = "Loads a CSV or JSON-lines file into the time-series pipeline. Checks the whole file first, asks"
                + " what cannot be detected, shows what it understood, and stores points only after you agree.",
        footer = {
            "%nExamples:",
            "  slipway pipeline load power.csv",
            "  slipway pipeline load power.csv --zone Europe/Berlin --yes",
            "  slipway pipeline load log.jsonl --time when --value 1 --tags host,level --metric events"
        })
public final class PipelineLoad extends FileCommand {
    @Option(names = "--dry-run", description = "Only show how the file would be loaded, as 'preview' does.")
    private boolean dryRun;

    @Mixin
    private final Consent consent = new Consent();

    /** @param context the environment of the command */
    public PipelineLoad(Context context) {
        super(context);
    }

    @Override
    void run(QueryService query, FileSession session, MappingOptions mapping) {
        Map<String, String> given = mapping.given();
        Timeseries.Upload checked = session.check(given, Dialog.of(context()));
        if (!json()) {
            FileReport.print(terminal(), checked);
        }
        if (!dryRun) {
            long points = checked.result().points();
            consent.require(context(), () -> "Store " + Format.count(points, "point") + "?", "nothing was stored");
            checked = session.load(given);
        }
        print(query, checked);
    }

    private void print(QueryService query, Timeseries.Upload file) {
        if (json()) {
            terminal().json(file.json());
        } else if (!dryRun) {
            terminal().line("");
            terminal()
                    .line("Stored " + Format.count(file.result().points(), "point") + ". The page is at "
                            + (terminal().live() ? context().link(query.url() + "/") : query.url() + "/"));
        }
    }
}
