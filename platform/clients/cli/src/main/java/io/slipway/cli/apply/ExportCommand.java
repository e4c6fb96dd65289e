package io.slipway.cli.apply;

import io.slipway.cli.apply.kinds.Cluster;
import io.slipway.cli.apply.source.Source;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.definition.Member;
import io.slipway.cli.deploy.BuildInfo;
import io.slipway.cli.deploy.ReleaseOptions;
import io.slipway.cli.deploy.Releaser;
import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
        requireEmpty();
        String within = Member.resolved("/", path);
        List<Folders.Folder> folders = folders();
        List<String> names = folders.stream()
                .filter(one -> one.path().equals(within))
                .map(Folders.Folder::name)
                .toList();
        Json head = Json.object()
                .with("name", name != null ? name : names.size() == 1 ? names.get(0) : "main")
                .with("path", within);
        Source source = new Source(head, List.of(), Map.of());
        BuildInfo none = new BuildInfo(Optional.empty(), Optional.empty(), Optional.empty());
        Cluster cluster = new Cluster(
                new Releaser(
                        context(),
                        client(),
                        new ReleaseOptions(),
                        new Releaser.Terms(url(), isClusterConfigured(), none, false, false)),
                source,
                false);
        cluster.remember(folders);
        Map<String, String> files = new Export(context(), client(), cluster, source, folders).files(recipients);
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path target = folder.resolve(file.getKey());
                Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
                Files.writeString(target, file.getValue());
            }
        } catch (IOException e) {
            throw new CommandException("cannot write to " + folder + ": " + e + ".");
        }
        cluster.warnings().forEach(text -> terminal().note("slipway: warning: " + text + "."));
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("folder", head)
                            .with("files", Json.texts(List.copyOf(files.keySet())))
                            .with("warnings", Json.texts(cluster.warnings())));
        } else {
            terminal()
                    .line("Wrote " + Format.count(files.size(), "file") + ". Next: slipway apply " + folder
                            + " --dry-run"
                            + (cluster.warnings().toString().contains("--take-over") ? " --take-over" : ""));
        }
    }

    /** Masters of 0.2.0 have none, and can be exported all the same. */
    private List<Folders.Folder> folders() {
        try {
            return client().folders().list("/", false);
        } catch (ClientException e) {
            if (e.status() == 404) {
                return List.of();
            }
            throw e;
        }
    }

    private void requireEmpty() {
        try (Stream<Path> inside = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            if (inside.anyMatch(one -> !String.valueOf(one.getFileName()).startsWith("."))) {
                throw CommandException.usage(folder + " is not empty, so nothing was written; name a new folder.");
            }
        } catch (IOException e) {
            throw CommandException.usage("cannot use " + folder + " as a folder: " + e + ".");
        }
    }
}
