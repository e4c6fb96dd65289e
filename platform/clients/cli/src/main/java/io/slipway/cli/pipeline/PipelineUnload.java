package io.slipway.cli.pipeline;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Timeseries;
import io.slipway.runtime.text.Format;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slipway pipeline unload}. */
@Command(
        name = "unload",
        description = "Takes a load back: deletes the points that 'load' stores for the same file and options. Values"
                + " that the load replaced do not come back.",
        footer = {"%nExamples:", "  slipway pipeline unload power.csv --zone Europe/Berlin"})
public final class PipelineUnload extends FileCommand {
    @Mixin
    private final Consent consent = new Consent();

    /** @param context the environment of the command */
    public PipelineUnload(Context context) {
        super(context);
    }

    @Override
    void run(QueryService query, FileSession session, MappingOptions mapping) {
        Map<String, String> given = mapping.given();
        Timeseries.Upload checked = session.check(given, Dialog.of(context()));
        if (!json()) {
            FileReport.print(terminal(), checked);
        }
        String points = Format.count(checked.result().points(), "point");
        query.store().ifPresent(guard()::deletingFrom);
        consent.require(context(), () -> "Delete " + points + "?", "nothing was deleted");
        Timeseries.Upload unloaded = session.unload(given);
        if (json()) {
            terminal().json(unloaded.json());
        } else {
            terminal()
                    .line("Deleted " + Format.number(unloaded.deleted().orElseThrow()) + " of the file's " + points
                            + ".");
        }
    }
}
