package io.slipway.cli.packages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.FetchListener;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.FetcherConfig;
import io.slipway.artifacts.PackageLocks;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Progress;
import io.slipway.packages.repository.SourceFolder;
import io.slipway.packages.source.AppFiles;
import io.slipway.packages.source.Finding;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Downloads the files of packages into the cache, as an agent would, and reports those that it cannot get. */
final class AssetCheck {
    private final Context context;
    private final ObjectNode options;

    AssetCheck(Context context, ObjectNode options) {
        this.context = context;
        this.options = options;
    }

    List<Finding> run(Path release) {
        List<Finding> findings = new ArrayList<>();
        FetcherConfig config = FetcherConfig.of(DownloadFolders.cache(), DownloadFolders.artefacts());
        try (Fetcher fetcher = Fetcher.open(config, context.clock(), Ids.secure());
                Progress progress = context.terminal().progress()) {
            FetchListener listener = state -> progress.show("checking " + release + ": " + state.current() + ", "
                    + state.filesDone() + " of " + Format.count(state.filesTotal(), "file"));
            Map<String, String> uris =
                    AppFiles.of(SourceFolder.definition(release), options).uris();
            uris.forEach((uri, sha256) -> {
                try {
                    fetch(fetcher, release, uri, sha256, context.terminal().live() ? listener : state -> {});
                } catch (ArtifactException e) {
                    findings.add(new Finding(
                            Finding.Severity.ERROR,
                            release.resolve("resource.json"),
                            0,
                            String.valueOf(e.getMessage()),
                            "correct the address, or publish the file there"));
                }
            });
        } catch (IOException e) {
            throw new CommandException("cannot check the files of " + release + ": " + e + ".");
        }
        return findings;
    }

    private static void fetch(Fetcher fetcher, Path release, String uri, String sha256, FetchListener listener) {
        if (MavenUri.isOne(uri)) {
            fetcher.store(PackageLocks.of(release, MavenUri.parse(uri)), listener, new Cancellation());
        } else if (uri.startsWith("http")) {
            fetcher.store(URI.create(uri), sha256.isEmpty() ? null : sha256, listener, new Cancellation());
        }
    }
}
