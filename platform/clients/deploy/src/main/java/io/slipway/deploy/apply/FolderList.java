package io.slipway.deploy.apply;

import io.slipway.client.Folders;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The folders that were applied to a cluster. */
public record FolderList(SlipwayClient client) {

    /** Those at or below a path. */
    public List<Folders.Folder> previews(String path) {
        return client.folders().list(path, false).stream()
                .filter(one -> one.expires().isPresent())
                .toList();
    }

    /** The one with this path. */
    public Optional<Folders.Folder> preview(String path) {
        return previews(path).stream().filter(one -> one.path().equals(path)).findFirst();
    }

    /** Returns when a preview that is being removed is gone. */
    public void awaitEnd(Caller caller, String path, Duration limit) {
        new Poller(caller)
                .until(
                        "the end of the preview " + path,
                        limit,
                        () -> preview(path)
                                .filter(Folders.Folder::isRemoving)
                                .map(one -> Poller.Status.pending("removing " + path
                                        + one.left().stream()
                                                .limit(3)
                                                .map(text -> ", " + text)
                                                .collect(Collectors.joining())))
                                .orElse(Poller.Status.done("")),
                        () -> "The masters go on with it; 'slipway preview list' shows what is left.");
    }
}
