package io.slipway.cli.apply;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.deploy.ExportedFolder;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the objects of a cluster as a folder. */
@Command(
        name = "export",
        description = {
            "Writes what the cluster has as a folder for 'slipway apply'.",
            "It writes no data, no passwords of users, and without --age no values of secrets."
        },
        footer = {
            "%nExamples:",
            "  slipway export cluster/",
            "  slipway export shop/ --path /shop --age age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
        })
public final class ExportCommand extends ApiCommand {
    @Parameters(paramLabel = "FOLDER", description = "A folder that is empty, or does not exist yet.")
    private Path folder = Path.of("");

    @Option(names = "--path", paramLabel = "PATH", description = "Only what is at or below this path. Default: /.")
    private String path = "/";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the folder. Default: that of the only folder applied at the path, else 'main'.")
    private @Nullable String name;

    @Option(
            names = "--age",
            paramLabel = "RECIPIENT",
            split = ",",
            description = "Write the values of secrets, encrypted by sops for this public key of age. Repeatable.")
    private List<String> recipients = new ArrayList<>();

    /** Made by the command tree. */
    ExportCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        ExportedFolder written = deployer(context()).export(folder, path, Optional.ofNullable(name), recipients);
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with(
                                    "folder",
                                    Json.object().with("name", written.name()).with("path", written.path()))
                            .with("files", Json.texts(written.files()))
                            .with("warnings", Json.texts(written.warnings())));
        } else {
            terminal()
                    .line("Wrote " + Format.count(written.files().size(), "file") + ". Next: slipway apply " + folder
                            + " --dry-run" + (written.needsTakeOver() ? " --take-over" : ""));
        }
    }
}
