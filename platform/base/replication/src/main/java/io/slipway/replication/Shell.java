package io.slipway.replication;

import io.slipway.runtime.format.Since;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Core} on an event loop and a log.
 *
 * <p>The records of a decision are applied immediately, so that the next decision sees them. Its effects and reply are
 * held back until the records are durable: no client sees anything that a crash could undo. Decisions without records
 * wait for the ones before them for the same reason, and so do exceptions: "exists already" may be based on records
 * that are not durable yet. If an append fails, the component stops leading and its state is rebuilt from the log;
 * there is no undo. If a core cannot apply its own records, the component has failed for good; a restart rebuilds the
 * state from the log.
 *
 * <p>Decisions larger than an append are written in parts ({@link DecisionParts}), of which all count or none.
 *
 * <p>Order of output: decision by decision; within one, first the effects in order, then the reply, so a client that
 * has the reply can rely on the effects. An effect that throws does not stop the next one or the reply, because the
 * decision is durable; the exception goes to the loop, as from any task.
 *
 * <p>Thread-safe; everything else runs on the loop.
 *
 * @param <S> the core
 * @param <R> its records
 * @param <E> its effects
 */
public final class Shell<S extends Core<R>, R, E> implements LogListener {
    private static final Logger LOG = LoggerFactory.getLogger(Shell.class);

    /** The maximum number of decisions that wait for the log; {@link #submit} refuses more. */
    static final int PENDING_MAX = 50_000;

    private final String name;
    private final EventLoop loop;
    private final S core;
    private final Consumer<E> effects;
    private final LeadershipListener<S> listener;
    private final ArrayDeque<Pending<E>> pending = new ArrayDeque<>();
    private final LogChannel channel;
    private final DecisionParts parts = new DecisionParts();
    private LevelCheck levelCheck = new LevelCheck(FormatLevel.FIRST);
    private long term = -1;
    private boolean releasing;
    private boolean broken;

    /** Reacts to changes of leadership. Called on the loop. */
    public interface LeadershipListener<S> {
        /** This process leads: the core is complete and can decide. */
        default void leading(S core) {}

        /** This process has lost leadership; state that only a leader needs must be dropped. */
        default void following() {}

        /** See {@link LogListener#caughtUp}. Readers on other threads must see the state from now on. */
        default void caughtUp() {}

        /** The log has failed for good, which the shell has logged. A leader has lost its leadership. */
        default void failed(LogException cause) {
            following();
        }
    }

    /** Makes a decision. Called on the loop. */
    @FunctionalInterface
    public interface Decider<S, R, E, T> {
        /** Must not change the core; only records do. */
        Decision<R, E, T> decide(S core, Instant now);
    }

    /**
     * Joins the log.
     *
     * @param name the component's name in the log
     * @param effects executes one effect; called on the loop, must not block
     */
    @SuppressWarnings("this-escape")
    public Shell(
            EventLoop loop,
            ReplicatedLog log,
            String name,
            S core,
            Consumer<E> effects,
            LeadershipListener<S> listener) {
        this.name = name;
        this.loop = loop;
        this.core = core;
        this.effects = effects;
        this.listener = listener;
        this.channel = log.join(name, this);
    }

    /**
     * Decides on the loop and replies when the records are durable.
     *
     * @return fails with {@link NotLeadingException}, with {@link FormatLevelException} or the exception of the
     *     decider (nothing is changed then), or with {@link RejectedExecutionException} if the loop is full or too
     *     many decisions wait for the log
     */
    public <T> CompletableFuture<T> submit(Decider<S, R, E, T> decider) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        try {
            loop.execute(() -> {
                if (pending.size() >= PENDING_MAX) {
                    reply.completeExceptionally(new RejectedExecutionException(
                            name + ": " + PENDING_MAX + " decisions are already waiting for the log"));
                } else {
                    decide(decider, reply);
                }
            });
        } catch (RuntimeException e) {
            reply.completeExceptionally(e);
        }
        return reply;
    }

    /** Decides immediately. On the loop only. */
    public <T> CompletableFuture<T> submitNow(Decider<S, R, E, T> decider) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        decide(decider, reply);
        return reply;
    }

    /** The number of decisions that wait for the log. On the loop only. */
    public int waiting() {
        return pending.size();
    }

    /** Whether this process leads. On the loop only. */
    public boolean isLeading() {
        return term >= 0;
    }

    private <T> void decide(Decider<S, R, E, T> decider, CompletableFuture<T> reply) {
        if (term < 0) {
            reply.completeExceptionally(new NotLeadingException("this process does not lead"));
            return;
        }
        Decision<R, E, T> decision;
        List<List<byte[]>> appends;
        try {
            decision = decider.decide(core, loop.clock().now());
            checkLevel(decision.records());
            List<byte[]> encoded = decision.records().stream().map(core::encode).toList();
            appends = encoded.isEmpty() ? List.of() : DecisionParts.appends(encoded, channel.maxAppendBytes());
        } catch (RuntimeException | Error e) {
            pending.add(Pending.refusal(reply, e));
            release();
            return;
        }
        Pending<E> entry =
                new Pending<>(decision.effects(), () -> reply.complete(decision.reply()), reply::completeExceptionally);
        pending.add(entry);
        if (appends.isEmpty()) {
            entry.durable = true;
            release();
            return;
        }
        try {
            decision.records().forEach(core::apply);
            parts.drop();
            // Appends are committed in order, so all are durable when the last one is.
            CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
            for (List<byte[]> append : appends) {
                last = channel.append(term, append);
            }
            last.whenComplete((unused, failure) -> onAppended(entry, failure));
        } catch (RuntimeException | Error e) {
            failed(new LogException(
                    name + ": a decision could not be applied, so the state in memory is invalid;"
                            + " a restart rebuilds it from the log",
                    e));
        }
    }

    private void checkLevel(List<R> records) {
        int level = formatLevel();
        if (level < FormatLevel.LATEST) {
            if (levelCheck.level() != level) {
                levelCheck = new LevelCheck(level);
            }
            records.forEach(record -> levelCheck.check(core, record));
        }
    }

    /** The {@link FormatLevel} of the log, for components that do without a new record until it is raised. */
    public int formatLevel() {
        return channel.formatLevel();
    }

    @Override
    public int firstLevel() {
        Since since = core.getClass().getAnnotation(Since.class);
        return since == null ? FormatLevel.FIRST : since.level();
    }

    private void onAppended(Pending<E> entry, @Nullable Throwable failure) {
        if (failure == null) {
            entry.durable = true;
            release();
        } // else following() or failed() comes too, and answers everything pending
    }

    /** Releases durable decisions in order. Decisions made meanwhile wait for their turn. */
    private void release() {
        if (releasing) {
            return;
        }
        releasing = true;
        try {
            for (Pending<E> first = pending.peek(); first != null && first.durable; first = pending.peek()) {
                pending.remove();
                first.released.forEach(this::doEffect);
                first.reply.run();
            }
        } finally {
            releasing = false;
        }
    }

    private void doEffect(E effect) {
        try {
            effects.accept(effect);
        } catch (RuntimeException | Error e) {
            var unused = loop.schedule(Duration.ZERO, () -> {
                throw e;
            });
        }
    }

    @Override
    public EventLoop loop() {
        return loop;
    }

    @Override
    public void restore(byte[] snapshot) {
        core.restore(parts.restore(snapshot));
    }

    @Override
    public void committed(List<byte[]> records) {
        for (byte[] record : records) {
            parts.committed(record).forEach(complete -> core.apply(core.decode(complete)));
        }
    }

    @Override
    public Supplier<byte[]> snapshot() {
        if (broken) {
            throw new IllegalStateException(name + " has failed; its state must not be saved");
        }
        List<byte[]> pending = parts.pending();
        Supplier<byte[]> state = core.frozen();
        return pending.isEmpty() ? state : () -> DecisionParts.snapshot(pending, state.get());
    }

    @Override
    public void leading(long newTerm) {
        if (broken) {
            return;
        }
        term = newTerm;
        listener.leading(core);
    }

    @Override
    public void caughtUp() {
        listener.caughtUp();
    }

    @Override
    public void following() {
        stop();
        listener.following();
    }

    @Override
    public void failed(LogException cause) {
        LOG.error("{}: the log failed, no change is possible any more: {}", name, cause.getMessage());
        broken = true;
        stop();
        listener.failed(cause);
    }

    private void stop() {
        term = -1;
        while (!pending.isEmpty()) {
            pending.remove()
                    .fail
                    .accept(new NotLeadingException("leadership was lost before the write was acknowledged"));
        }
    }

    private static final class Pending<E> {
        private final List<E> released;
        private final Runnable reply;
        private final Consumer<Throwable> fail;
        private boolean durable;

        Pending(List<E> released, Runnable reply, Consumer<Throwable> fail) {
            this.released = released;
            this.reply = reply;
            this.fail = fail;
        }

        /** Answers with an exception, without any effect. */
        static <E> Pending<E> refusal(CompletableFuture<?> reply, Throwable why) {
            Pending<E> refusal =
                    new Pending<>(List.of(), () -> reply.completeExceptionally(why), reply::completeExceptionally);
            refusal.durable = true;
            return refusal;
        }
    }
}
