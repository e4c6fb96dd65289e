package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Pins the Maven artifacts of package sources. The required classes are only loaded when used: see {@link LockWriter}.
 */
@Command(
        name = "lock",
        description = "Resolves the Maven artifacts of package sources and pins each jar by its SHA-256: writes"
                + " a lock file next to resource.json and adds its hash to the URL.",
        footer = {"%nExamples:", "  slipway package lock packages/K/kafka/0"})
final class PackageLock extends ApiCommand {
    private static final int DEPTH = 6;

    @Parameters(paramLabel = "FOLDER", description = "Folder of a package, or a folder with several packages.")
    private Path folder = Path.of(".");

    @Option(names = "--cache", paramLabel = "FOLDER", description = "Folder for downloads. Default: ~/.slipway/cache.")
    private @Nullable Path cache;

    PackageLock(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Path> sources = sources();
        if (sources.isEmpty()) {
            throw new CommandException("there is no resource.json in '" + folder + "' or below it.");
        }
        Path store = cache == null ? DownloadFolders.cache() : cache;
        List<Json> done = new LockWriter(context(), store, json()).lock(sources);
        if (json()) {
            terminal().json(Json.array(done));
        }
    }

    private List<Path> sources() {
        try (Stream<Path> files = Files.walk(folder, DEPTH)) {
            return files.filter(file -> file.endsWith("resource.json"))
                    .flatMap(file -> Stream.ofNullable(file.toAbsolutePath().getParent()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new CommandException("cannot read the folder '" + folder + "': " + e + ".");
        }
    }
}
