package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a file from a sandbox to this machine. */
@Command(
        name = "cp",
        description = "Copies a file from the sandbox of the ${PARENT-COMMAND-NAME}'s task to this machine.",
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} cp /shop/cart heap.hprof",
            "  slipway ${PARENT-COMMAND-NAME} cp /shop/cart logs/today.log /tmp/cart.log"
        })
public final class AppCopy extends ApiCommand {
    @Parameters(paramLabel = "ID", index = "0", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Parameters(paramLabel = "FILE", index = "1", description = "File in the sandbox.")
    private String file = "";

    @Parameters(
            paramLabel = "TARGET",
            index = "2",
            arity = "0..1",
            description = "Target file. Default: a file of the same name in the current folder.")
    private @Nullable Path target;

    @Mixin
    private TaskChoice choice = new TaskChoice();

    @Option(names = "--force", description = "Overwrite the target if it exists.")
    private boolean force;

    AppCopy(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Sandbox sandbox = Sandbox.of(client(), choice.placed(Workload.get(client(), noun(), id)));
        String path = sandbox.path(file);
        Path name = Path.of(path.substring(path.lastIndexOf('/') + 1));
        Path to = target == null ? name : Files.isDirectory(target) ? target.resolve(name) : target;
        if (Files.exists(to) && !force) {
            throw new CommandException(to + " exists. Use --force to overwrite it.");
        }
        long bytes;
        try {
            bytes = WholeFile.write(to, out -> client().files().copy(sandbox.agentId(), path, out));
        } catch (IOException e) {
            throw new CommandException("cannot write " + to + ": " + e.getMessage() + ".");
        }
        if (json()) {
            terminal().json(Json.object().with("file", to.toString()).with("bytes", bytes));
        } else {
            terminal().line(to + ": " + bytes + " bytes");
        }
    }
}
