package io.slipway.cli.bundle;

import io.slipway.artifacts.bundle.Manifest;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.packages.DownloadFolders;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.text.Format;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a bundle. */
@Command(
        name = "create",
        description = {
            "Collects packages and all files that they need with default options in one file: their locked Maven files,"
                    + " files from the web, container images, Java runtimes and command-line tools.",
            "Run it on a machine with internet access; no cluster is needed. If it was interrupted, run it again to"
                    + " continue."
        },
        footer = {
            "%nExit codes: 0 written, 1 failed (an existing file is kept), 2 usage error.",
            "%nExamples:",
            "  slipway bundle create --packages kafka,cassandra -o data.bundle",
            "  slipway bundle create --packages ours:1.2 --repository packages -o ours.bundle"
        })
final class BundleCreate extends ApiCommand {
    @Option(
            names = "--packages",
            paramLabel = "NAME[:VERSION]",
            split = ",",
            required = true,
            description = "Packages, separated by commas. Default version: the newest.")
    private List<String> packages = List.of();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            required = true,
            description = "File to write; an existing one is replaced.")
    private Path output = Path.of("");

    @Option(
            names = "--repository",
            paramLabel = "PATH",
            description = "Folder with package sources, or a file of 'slipway package build'. Searched before the"
                    + " packages of Slipway. Repeatable.")
    private List<Path> repositories = List.of();

    @Option(names = "--cache", paramLabel = "FOLDER", description = "Folder for downloads. Default: ~/.slipway/cache.")
    private @Nullable Path cache;

    @Option(
            names = "--platform",
            paramLabel = "OS/CPU",
            defaultValue = "linux/amd64",
            description = "The agents' kind of machine, for container images and Java. Default: ${DEFAULT-VALUE}.")
    private String platform = "";

    @Option(
            names = "--docker-config",
            paramLabel = "FILE",
            description = "File with logins for registries, as 'docker login' writes it. Default:"
                    + " ~/.docker/config.json.")
    private @Nullable Path dockerConfig;

    @Option(
            names = "--java-source",
            paramLabel = "SOURCE",
            defaultValue = "${env:SLIPWAY_JAVA_SOURCE}",
            description = "Where Java comes from, for packages that need certain versions: " + JavaSource.EXPECTED
                    + ". Default: $SLIPWAY_JAVA_SOURCE, else adoptium.")
    private @Nullable String javaSource;

    BundleCreate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Path folder = output.toAbsolutePath().getParent();
        if (folder == null || Files.isDirectory(output) || !Files.isDirectory(folder)) {
            throw CommandException.usage("cannot write to '" + output + "'; expected a file in an existing folder.");
        }
        List<Path> all = new ArrayList<>(repositories);
        Path own = DownloadFolders.universe();
        if (own != null) {
            all.add(own);
        }
        BundleContents contents = new BundleCollector(
                        context(),
                        cache == null ? DownloadFolders.cache() : cache,
                        BundleImages.of(platform, dockerConfig),
                        BundleRuntimes.of(platform, javaSource))
                .collect(all, packages);
        contents.write(output);
        if (json()) {
            terminal().json(Json.parse(contents.manifest().toBytes()).with("file", output.toString()));
            return;
        }
        Table table = new Table("PACKAGE", "VERSION", "FILES", "SIZE");
        contents.parts()
                .forEach(part ->
                        table.row(part.name(), part.version(), String.valueOf(part.files()), Sizes.of(part.bytes())));
        table.print(terminal());
        Manifest manifest = contents.manifest();
        terminal()
                .line("Wrote " + output + " with "
                        + Format.count(manifest.files().size(), "file") + ", " + Sizes.of(manifest.bytes())
                        + ". Files that several packages need are in it once.");
    }
}
