package io.slipway.services.run;

import io.slipway.endpoints.AppView;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether a client that blocks the restore of a volume makes an exception now. An app with the same label that it
 * depends on or needs can answer for it. Blocks while it asks. Thread-safe.
 */
public record RestoreConsent(Function<PathId, CompletableFuture<Optional<AppView>>> apps, NodeCalls nodes)
        implements Predicate<PathId> {
    private static final Label BLOCKS_RESTORE = Labels.named("SLIPWAY_BLOCKS_RESTORE");
    private static final Label NEEDS_APPS = Labels.named("SLIPWAY_NEEDS_APPS");

    @Override
    public boolean test(PathId client) {
        return find(client).flatMap(this::withDependencies).anyMatch(this::agrees);
    }

    private Stream<AppView> withDependencies(AppView client) {
        Stream<PathId> needed = Stream.of(NEEDS_APPS.in(client.app().labels()).split(","))
                .filter(id -> !id.isBlank())
                .map(id -> PathId.absolute(id.strip()));
        Stream<PathId> others = Stream.concat(client.app().dependencies().stream(), needed);
        return Stream.concat(Stream.of(client), others.flatMap(this::find))
                .filter(one -> blockedBy(one).equals(blockedBy(client)));
    }

    private Stream<AppView> find(PathId id) {
        return apps.apply(id).join().filter(AppView::isApp).stream();
    }

    private static Optional<String> blockedBy(AppView client) {
        return BLOCKS_RESTORE.given(client.app().labels());
    }

    /** A yes needs a reason, because a node that does not know the question says yes without one. */
    private boolean agrees(AppView app) {
        return ServiceState.of(app)
                .anyNode(true)
                .map(node -> nodes.ask(node, "may-restore", "").join())
                .filter(reply -> reply instanceof Reply.Answer answer
                        && answer.yes()
                        && !answer.reason().isEmpty())
                .isPresent();
    }
}
