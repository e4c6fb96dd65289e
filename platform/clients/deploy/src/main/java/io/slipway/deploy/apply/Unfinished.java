package io.slipway.deploy.apply;

import io.slipway.client.Folders;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.release.ReleaseTerms;
import io.slipway.deploy.watch.ReleaseProgress;
import io.slipway.deploy.watch.ReleaseWaiter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits for what an earlier run has left going on, so that a plan is made from its result. */
record Unfinished(Caller caller, SlipwayClient client, ReleaseTerms terms) {
    /** Returns whether there was anything. */
    boolean await(Source source, Optional<Folders.Folder> earlier) {
        if (earlier.filter(Folders.Folder::isRemoving).isPresent()) {
            new FolderList(client).awaitEnd(caller, source.path(), terms.timeout());
            return true;
        }
        Set<String> ids = source.objects().stream().map(Declared::id).collect(Collectors.toSet());
        List<Release> active = client.releases().list().stream()
                .filter(one -> !one.hasEnded() && !terms.chosen().force())
                .filter(one -> one.apps().stream()
                        .anyMatch(id -> ids.contains(id)
                                || source.of(ObjectType.COMPOSE)
                                        .anyMatch(project -> Source.isWithin(id, project.id()))))
                .toList();
        active.forEach(this::await);
        return !active.isEmpty();
    }

    private void await(Release release) {
        caller.note("waiting for an earlier release of " + String.join(", ", release.apps()));
        long end = caller.clock().nanoTime() + terms.timeout().toNanos();
        Release now = new ReleaseWaiter(caller, client, caller::note)
                .await(
                        release.id(),
                        one -> one.hasEnded() || one.isHeld(),
                        any -> caller.clock().nanoTime() - end > 0)
                .orElseThrow(() -> new DeployException(
                                DeployException.Code.STILL_RUNNING,
                                "timed out after " + terms.timeout().toSeconds() + " s waiting for release "
                                        + release.id()
                                        + ".\nNothing was changed. Run it again later,"
                                        + " or cancel that release with --force.")
                        .ofRelease(release.id()));
        if (now.isHeld()) {
            throw ReleaseProgress.held(now);
        }
    }
}
