package io.slipway.cli.ci;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.AgentPool;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets the limits for the number of agents of a template. */
@Command(
        name = "scale",
        description = {
            "Sets the minimum and maximum number of agents of a template.",
            "The setting survives restarts of the pool."
        },
        footer = {"%nExamples:", "  slipway ci scale linux --min 2 --max 30", "  slipway ci scale linux --min 0"})
final class CiScale extends PoolCommand {
    @Parameters(paramLabel = "TEMPLATE", description = "Template, as 'slipway ci status' shows it.")
    private String template = "";

    @Option(
            names = "--min",
            paramLabel = "N",
            description = "Minimum number of agents, which run even if no build needs them.")
    private @Nullable Integer minimum;

    @Option(names = "--max", paramLabel = "N", description = "Maximum number of agents.")
    private @Nullable Integer maximum;

    CiScale(Context context) {
        super(context);
    }

    @Override
    void run(AgentPool pool) {
        if (minimum == null && maximum == null) {
            throw CommandException.usage("nothing to set: give --min, --max or both.");
        }
        AgentPool.Template after = pool.scale(template, Optional.ofNullable(minimum), Optional.ofNullable(maximum));
        if (json()) {
            terminal().json(after.json());
        } else {
            terminal()
                    .line("Template " + template + " has at least "
                            + after.minimum() + " and at most "
                            + after.maximum() + " agents.");
        }
    }
}
