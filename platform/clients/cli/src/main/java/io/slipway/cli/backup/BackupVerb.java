package io.slipway.cli.backup;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A subcommand of {@code backup}, which is a command itself and would swallow a {@code --url} before the verb. */
abstract class BackupVerb extends ApiCommand {
    @Spec
    private @Nullable CommandSpec spec;

    BackupVerb(Context context) {
        super(context);
    }

    @Override
    protected final void run() {
        CommandSpec verb = Objects.requireNonNull(spec);
        if (!verb.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
            throw CommandException.usage("options come after 'slipway backup " + verb.name()
                    + "'; for a file of that name write ./" + verb.name());
        }
        execute();
    }

    abstract void execute();
}
