package io.slipway.cli.apply;

import io.slipway.cli.apply.source.Declared;
import io.slipway.cli.apply.source.Source;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.Poller;
import io.slipway.cli.deploy.ReleaseOptions;
import io.slipway.cli.release.ReleaseProgress;
import io.slipway.client.Folders;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits for what an earlier run has left going on, so that a plan is made from its result. */
record Unfinished(Context context, SlipwayClient client, ReleaseOptions options) {
    /** Returns whether there was anything. */
    boolean await(Source source, Optional<Folders.Folder> earlier) {
        if (earlier.filter(Folders.Folder::isRemoving).isPresent()) {
            PreviewCommand.awaitEnd(context, client, source.path(), options.timeout());
            return true;
        }
        Set<String> ids = source.objects().stream().map(Declared::id).collect(Collectors.toSet());
        List<Release> active = client.releases().list().stream()
                .filter(one -> !one.hasEnded() && !options.force())
                .filter(one -> one.apps().stream()
                        .anyMatch(id -> ids.contains(id)
                                || source.of("compose").anyMatch(project -> Source.isWithin(id, project.id()))))
                .toList();
        for (Release release : active) {
            new Poller(context)
                    .until(
                            "release " + release.id(),
                            options.timeout(),
                            () -> {
                                Release now = client.releases().get(release.id());
                                if (now.isHeld()) {
                                    throw ReleaseProgress.held(now);
                                }
                                return now.hasEnded()
                                        ? Poller.Status.done("")
                                        : Poller.Status.pending(
                                                "waiting for an earlier release of " + String.join(", ", now.apps()));
                            },
                            () -> "Nothing was changed. Run it again later, or cancel that release with --force.");
        }
        return !active.isEmpty();
    }
}
