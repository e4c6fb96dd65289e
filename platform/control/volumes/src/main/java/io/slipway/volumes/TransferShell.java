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
        if (effect instanceof Question<?> question) {
            var unused = CompletableFuture.completedFuture(question)
                    .thenCompose(this::ask)
                    .whenCompleteAsync(
                            (answer, failure) -> step(() -> failure == null
                                    ? core.answered(answer)
                                    : core.failed(String.valueOf(
                                            Failures.cause(failure).getMessage()))),
                            catalog.executor());
        } else if (effect instanceof Effect.Close close) {
            Objects.requireNonNull(sessions.remove(close.session())).close();
        } else if (effect instanceof Effect.Share share) {
            transfer.open(session(share.session()));
        } else if (effect instanceof Effect.Release release) {
            catalog.scheduler().release(release.hold());
        } else if (effect instanceof Effect.Include include) {
            transfer.include(include.owners());
        } else if (effect instanceof Effect.Progress progress) {
            transfer.step(progress.message());
        } else if (effect instanceof Effect.Copied copied) {
            transfer.copied(copied.bytes());
        } else if (effect instanceof Effect.Event event) {
            context.events().log(event.type(), event.fields().toArray(String[]::new));
        } else {
            end((Effect.End) effect);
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
        if (question instanceof Effect.Watch watch) {
            return after(watch.pause()).thenApply(over -> transfer.client());
        } else if (question instanceof Effect.Decide<?> decide) {
            return catalog.scheduler().volumes(decide.operation());
        } else if (question instanceof Effect.ReadFleet) {
            return catalog.master().fleet();
        } else if (question instanceof Effect.Find find) {
            return catalog.find(find.path(), false, id -> find.agentId() == null || id.equals(find.agentId()));
        } else if (question instanceof Effect.FindInEngines find) {
            return new EngineSearch(catalog).find(find.name());
        } else if (question instanceof Effect.FindBackup find) {
            return catalog.backups()
                    .find(find.backup().app(), find.backup().origin())
                    .thenApply(stored -> stored.repositoryOf(find.backup().number()));
        }
        return askAgent(question);
    }

    private CompletableFuture<?> askAgent(Question<?> question) {
        if (question instanceof Effect.Change change) {
            return agent(change.agent()).call(change.verb(), change.volume(), VolumeCalls.Delete.class);
        } else if (question instanceof Effect.Open open) {
            return agent(open.agent()).open(open.verb(), open.call()).thenApply(opened -> {
                Effect.Session session = new Effect.Session(open.agent(), opened.id());
                sessions.put(session, opened);
                return session;
            });
        } else if (question instanceof Effect.Read read) {
            return session(read.session()).read(read.from());
        } else if (question instanceof Effect.Offer offer) {
            return session(offer.session()).offer(offer.bytes());
        }
        return session(((Effect.Install) question).session()).install();
    }

    private CompletableFuture<?> after(Duration pause) {
        if (pause.isZero()) {
            return CompletableFuture.allOf();
        }
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        EventLoop.Timer unused = context.loop().schedule(pause, () -> over.complete(true));
        return over;
    }

    private AgentVolumes agent(Effect.Agent agent) {
        return catalog.agent(agent.id(), agent.host());
    }

    private AgentVolumes.Session session(Effect.Session session) {
        return Objects.requireNonNull(sessions.get(session));
    }
}
