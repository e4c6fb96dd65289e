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
 * Whether a client that blocks the restore of a volume makes an exception now. A dependency with the same label can
 * answer for it. Blocks while it asks. Thread-safe.
 */
public record RestoreConsent(Function<PathId, CompletableFuture<Optional<AppView>>> apps, NodeCalls nodes)
        implements Predicate<PathId> {
    private static final Label BLOCKS_RESTORE = Labels.named("SLIPWAY_BLOCKS_RESTORE");

    @Override
    public boolean test(PathId client) {
        return find(client).flatMap(this::withDependencies).anyMatch(this::agrees);
    }

    private Stream<AppView> withDependencies(AppView client) {
        return Stream.concat(
                        Stream.of(client), client.app().dependencies().stream().flatMap(this::find))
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
