package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.packages.repository.SourceFolder;
import io.slipway.packages.source.RepositoryFile;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes package sources into one repository file. */
@Command(
        name = "build",
        description = {
            "Writes packages into one file that 'slipway package repo add' accepts: JSON as Cosmos serves it, or with"
                    + " the ending .zip an archive of the sources.",
            "The same packages always result in the same file."
        },
        footer = {
            "%nExit codes: 0 written, 1 a package has an error (nothing is written), 2 usage error.",
            "%nExamples:",
            "  slipway package build packages -o repository.json",
            "  slipway package build packages -o repository.zip",
            "  slipway package repo add ours file:///srv/repository.json"
        })
final class PackageBuild extends ApiCommand {
    @Parameters(paramLabel = "FOLDER", description = "Folder of a package, or a folder with several packages.")
    private Path folder = Path.of(".");

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            required = true,
            description = "File to write; an existing one is replaced.")
    private Path output = Path.of("");

    PackageBuild(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Path> releases = SourceFolders.releases(folder);
        String error =
                SourceValidation.of(releases, Json.object(), false, context()).firstError();
        if (!error.isEmpty()) {
            throw new CommandException(
                    error + ". Nothing was written; 'slipway package validate " + folder + "' shows all errors.");
        }
        long bytes = write();
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("file", output.toString())
                            .with("packages", releases.size())
                            .with("bytes", bytes));
            return;
        }
        terminal()
                .line("Wrote " + Format.count(releases.size(), "package") + " to " + output + " ("
                        + Format.count(bytes, "byte") + ").");
    }

    private long write() {
        try {
            return WholeFile.write(output, out -> {
                if (output.toString().endsWith(".zip")) {
                    RepositoryFile.writeZip(folder, out);
                } else {
                    RepositoryFile.writeJson(RepositoryFile.definitions(folder), new SourceFolder(folder).locks(), out);
                }
            });
        } catch (IOException e) {
            throw new CommandException("cannot write " + output + ": " + e.getMessage() + ".");
        }
    }
}
