package io.slipway.cli.policy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets what is not a power. */
@Command(
        name = "set",
        description = "Hides the definitions of other teams, or sets the storage budget of a path.",
        footer = {
            "%nExamples:",
            "  slipway policy set --hide-definitions",
            "  slipway policy set --no-hide-definitions",
            "  slipway policy set /shop --storage 64"
        })
final class PolicySet extends ApiCommand {
    @Parameters(paramLabel = "PATH", arity = "0..1", description = "A top-level path. Default: /, for all.")
    private String path = "/";

    @Option(
            names = "--hide-definitions",
            negatable = true,
            description = "Users only see the definitions of their own paths. For the whole cluster.")
    private @Nullable Boolean hide;

    @Option(names = "--storage", paramLabel = "MB", description = "Budget of the path for definitions and secrets.")
    private @Nullable Integer storage;

    PolicySet(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (hide == null && storage == null) {
            throw CommandException.usage("nothing to set; expected --hide-definitions or --storage.");
        }
        if (hide != null && !path.equals("/")) {
            throw CommandException.usage("--hide-definitions is for the whole cluster; leave out " + path + ".");
        }
        List<String> done = new ArrayList<>();
        if (storage != null) {
            client().policies().setStorage(path, storage);
            done.add("The storage budget of " + path + " is " + storage + " MB.");
        }
        if (hide != null) {
            client().policies().hideDefinitions(hide);
            done.add("Definitions of other teams are " + (hide ? "hidden." : "visible."));
        }
        if (json()) {
            terminal().json(client().policies().list().json());
        } else {
            done.forEach(terminal()::line);
        }
    }
}
