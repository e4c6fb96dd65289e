package io.slipway.cli.packages;

import io.slipway.artifacts.FetchListener;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.FetcherConfig;
import io.slipway.artifacts.PackageLocks;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.FetchProgress;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Progress;
import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes lock files. Loaded only when needed, because module {@code artifacts} takes long to load. */
final class LockWriter {
    private final Context context;
    private final Path store;
    private final boolean quiet;

    /**
     * @param store folder for downloads
     * @param quiet whether to print nothing
     */
    LockWriter(Context context, Path store, boolean quiet) {
        this.context = context;
        this.store = store;
        this.quiet = quiet;
    }

    /** Locks the packages in these folders and reports each lock file. */
    List<Json> lock(List<Path> sources) {
        List<Json> done = new ArrayList<>();
        try (Fetcher fetcher =
                Fetcher.open(FetcherConfig.of(store, DownloadFolders.artefacts()), context.clock(), Ids.secure())) {
            for (Path source : sources) {
                if (sources.size() == 1 || !PackageLocks.isFrozen(source)) {
                    done.addAll(lock(fetcher, source));
                } else if (!quiet) {
                    context.terminal()
                            .note(source + ": an earlier release keeps its locks; name its folder to lock it again");
                }
            }
        } catch (ArtifactException e) {
            throw new CommandException("cannot lock " + sources + ": " + e.getMessage());
        }
        return done;
    }

    private List<Json> lock(Fetcher fetcher, Path source) {
        List<Json> done = new ArrayList<>();
        Map<String, LockFile> locks;
        try (Progress progress = context.terminal().progress()) {
            FetchListener listener = (FetchProgress state) -> {
                if (context.terminal().live()) {
                    progress.show(
                            source + ": " + state.filesDone() + " of " + Format.count(state.filesTotal(), "file"));
                }
            };
            locks = PackageLocks.write(source, fetcher, listener, new Cancellation());
        }
        locks.forEach((alias, file) -> {
            String written = source.resolve(alias + ".lock").toString();
            done.add(Json.object()
                    .with("lock", written)
                    .with("files", file.entries().size())
                    .with("sha256", file.sha256()));
            if (!quiet) {
                context.terminal()
                        .line(written + ": " + Format.count(file.entries().size(), "file") + ", sha256 "
                                + file.sha256());
            }
        });
        return done;
    }
}
