package io.slipway.scheduler;

import io.slipway.replication.Decision;
import io.slipway.replication.NotLeadingException;
import io.slipway.replication.Shell;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.everynode.EveryNode;
import io.slipway.scheduler.inplace.InPlaceChanges;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the decisions of a {@link Term} and hands them to the log. Runs on the event loop. */
record Decisions(Shell<SchedulerCore, Entry, Effect> shell, InPlaceChanges inPlace, EveryNode everyNode) {
    private static final Logger LOG = LoggerFactory.getLogger(Decisions.class);

    /** Makes a decision, and completes when it is durable. */
    <T> CompletableFuture<T> decide(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider) {
        return shell.submitNow((state, now) -> decider.apply(new DecisionBuilder(state, inPlace, everyNode, now)));
    }

    /**
     * Makes a decision and returns its reply without waiting until it is durable. Returns {@code fallback} if that
     * fails.
     */
    <T> T decideNow(Function<DecisionBuilder, Decision<Entry, Effect, T>> decider, T fallback) {
        List<T> decided = new ArrayList<>(List.of(fallback));
        decide((DecisionBuilder builder) -> {
                    Decision<Entry, Effect, T> decision = decider.apply(builder);
                    decided.set(0, decision.reply());
                    return decision;
                })
                .exceptionally(failure -> logFailure(failure, fallback));
        return decided.get(0);
    }

    /** Makes a decision that has no reply. */
    void make(Consumer<DecisionBuilder> decider) {
        decideNow(
                builder -> {
                    decider.accept(builder);
                    return builder.decide(true);
                },
                false);
    }

    private static <T> T logFailure(Throwable failure, T fallback) {
        if (!(failure instanceof NotLeadingException)) {
            LOG.error("scheduler: a reconciliation step failed", failure);
        }
        return fallback;
    }
}
