package io.slipway.volumes;

import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.volumes.Effect.Question;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the effects of a {@link TransferCore} in their order, and gives it the answers. Only one question is open
 * at a time, so the steps need no lock. They run on the catalog's executor, because they decode the volume's bytes.
 */
final class TransferShell {
    private static final Logger LOG = LoggerFactory.getLogger(TransferShell.class);

    private final TransferCore core;
    private final Transfer transfer;
    private final VolumeCatalog catalog;
    private final ComponentContext context;

    /** A session keeps the route to its agent, also while that registers again. */
    private final Map<Effect.Session, AgentVolumes.Session> sessions = new HashMap<>();

    TransferShell(TransferCore core, Transfer transfer, VolumeCatalog catalog, ComponentContext context) {
        this.core = core;
        this.transfer = transfer;
        this.catalog = catalog;
        this.context = context;
    }

    void start() {
        catalog.executor().execute(() -> step(core::start));
    }

    private void step(Supplier<List<Effect>> input) {
        try {
            input.get().forEach(this::perform);
        } catch (RuntimeException | Error e) { // its instances must not stay stopped
            LOG.error(
                    "the {} of {} has failed",
                    transfer.order().kind(),
                    transfer.order().volume(),
                    e);
            core.failed("it ended unexpectedly; see the leader's log").forEach(this::perform);
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Question<?> question -> {
                var _ = CompletableFuture.completedFuture(question)
                        .thenCompose(this::ask)
                        .whenCompleteAsync(
                                (answer, failure) -> step(() -> failure == null
                                        ? core.answered(answer)
                                        : core.failed(String.valueOf(
                                                Failures.cause(failure).getMessage()))),
                                catalog.executor());
            }
            case Effect.Close close ->
                Objects.requireNonNull(sessions.remove(close.session())).close();
            case Effect.Share share -> transfer.open(session(share.session()));
            case Effect.Release release -> catalog.scheduler().release(release.hold());
            case Effect.Include include -> transfer.include(include.owners());
            case Effect.Progress progress -> transfer.step(progress.message());
            case Effect.Copied copied -> transfer.copied(copied.bytes());
            case Effect.Event event ->
                context.events().log(event.type(), event.fields().toArray(String[]::new));
            case Effect.End end -> end(end);
        }
    }

    private void end(Effect.End end) {
        String kind = transfer.order().kind();
        if (!kind.equals("create")) {
            context.metrics().count("volumes.transfers", "kind", kind, "outcome", end.done() ? "done" : "failed");
        }
        transfer.end(end.done(), end.message());
    }

    private CompletableFuture<?> ask(Question<?> question) {
        return switch (question) {
            case Effect.Watch watch -> after(watch.pause()).thenApply(over -> transfer.client());
            case Effect.Decide<?> decide -> catalog.scheduler().volumes(decide.operation());
            case Effect.ReadFleet _ -> catalog.master().fleet();
            case Effect.Find find ->
                catalog.find(find.path(), false, id -> find.agentId() == null || id.equals(find.agentId()));
            case Effect.FindInEngines find -> new EngineSearch(catalog).find(find.name());
            case Effect.FindBackup find ->
                catalog.backups()
                        .find(find.backup().app(), find.backup().origin())
                        .thenApply(stored -> stored.repositoryOf(find.backup().number()));
            default -> askAgent(question);
        };
    }

    private CompletableFuture<?> askAgent(Question<?> question) {
        return switch (question) {
            case Effect.Change change ->
                agent(change.agent()).call(change.verb(), change.volume(), VolumeCalls.Delete.class);
            case Effect.Open open ->
                agent(open.agent()).open(open.verb(), open.call()).thenApply(opened -> {
                    Effect.Session session = new Effect.Session(open.agent(), opened.id());
                    sessions.put(session, opened);
                    return session;
                });
            case Effect.Read read -> session(read.session()).read(read.from());
            case Effect.Offer offer -> session(offer.session()).offer(offer.bytes());
            default -> session(((Effect.Install) question).session()).install();
        };
    }

    private CompletableFuture<?> after(Duration pause) {
        if (pause.isZero()) {
            return CompletableFuture.allOf();
        }
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        EventLoop.Timer _ = context.loop().schedule(pause, () -> over.complete(true));
        return over;
    }

    private AgentVolumes agent(Effect.Agent agent) {
        return catalog.agent(agent.id(), agent.host());
    }

    private AgentVolumes.Session session(Effect.Session session) {
        return Objects.requireNonNull(sessions.get(session));
    }
}
