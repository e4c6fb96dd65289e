package io.slipway.volumes;

import io.slipway.marathonapi.ApiError;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.volumes.Effect.Client;
import io.slipway.volumes.Effect.Question;
import io.slipway.volumes.Effect.Session;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a transfer, with the steps that all kinds share. Each input returns effects, of which only the
 * last is a {@link Question} or the end. The state is the step that gets the answer. A failed question and a step that
 * throws both close the sessions, and lead to {@link #abort}. Pure, and nothing of it is in the log.
 */
abstract class TransferCore {
    /** Shorter than an agent keeps a session. */
    private static final Duration ABANDONED = Duration.ofSeconds(45);

    private static final Duration PAUSE_MIN = Duration.ofMillis(5);
    private static final Duration PAUSE_MAX = Duration.ofMillis(250);

    private final List<Effect> effects = new ArrayList<>();
    private final Deque<Session> sessions = new ArrayDeque<>();
    private @Nullable Awaited<?> awaited;

    private record Awaited<T>(Consumer<T> then, Consumer<String> otherwise) {}

    /** The first step. */
    abstract void begin();

    /** Cleans up after a failure, and ends. */
    abstract void abort(String reason);

    final List<Effect> start() {
        return step(this::begin);
    }

    /** @param answer of the type that the last question names */
    @SuppressWarnings("unchecked")
    final List<Effect> answered(Object answer) {
        Awaited<Object> next = (Awaited<Object>) Objects.requireNonNull(awaited, "no question is open");
        return step(() -> next.then().accept(answer));
    }

    /** The last question has failed. */
    final List<Effect> failed(String reason) {
        Awaited<?> next = awaited;
        return step(() -> (next == null ? (Consumer<String>) this::fail : next.otherwise()).accept(reason));
    }

    private List<Effect> step(Runnable step) {
        awaited = null;
        try {
            step.run();
        } catch (RuntimeException e) {
            fail(String.valueOf(e.getMessage()));
        }
        List<Effect> due = List.copyOf(effects);
        effects.clear();
        return due;
    }

    private void fail(String reason) {
        List.copyOf(sessions).forEach(this::close);
        abort(reason);
    }

    final void emit(Effect effect) {
        effects.add(effect);
    }

    final <T> void ask(Question<T> question, Consumer<T> then) {
        ask(question, then, this::fail);
    }

    final <T> void ask(Question<T> question, Consumer<T> then, Consumer<String> otherwise) {
        awaited = new Awaited<>(then, otherwise);
        emit(question);
    }

    final <T> void decide(String name, Function<VolumeOperations, T> operation, Consumer<T> then) {
        ask(new Effect.Decide<>(name, operation), then);
    }

    /**
     * Makes an attempt, which goes on by itself or runs its second argument for another one. Only here a transfer
     * notices that it is cancelled or that its client has gone.
     */
    final void repeat(BiConsumer<Client, Runnable> attempt) {
        repeat(Duration.ZERO, attempt);
    }

    private void repeat(Duration pause, BiConsumer<Client, Runnable> attempt) {
        Duration next = pause.isZero() ? PAUSE_MIN : Collections.min(List.of(pause.multipliedBy(2), PAUSE_MAX));
        ask(new Effect.Watch(pause), client -> {
            if (client.cancelled()) {
                throw new ApiError(409, "it was cancelled");
            }
            if (client.silence().compareTo(ABANDONED) > 0) {
                throw new ApiError(409, "its client was silent for " + ABANDONED.toSeconds() + " s");
            }
            attempt.accept(client, () -> repeat(next, attempt));
        });
    }

    /** Repeats a question until its answer is good. */
    final <T> void await(Question<T> question, Predicate<T> good, Runnable then) {
        repeat((client, again) -> ask(question, answer -> (good.test(answer) ? then : again).run()));
    }

    final void open(Effect.Agent agent, String verb, Object call, Consumer<Session> then) {
        ask(new Effect.Open(agent, verb, call), session -> {
            sessions.push(session);
            then.accept(session);
        });
    }

    final void close(Session session) {
        sessions.remove(session);
        emit(new Effect.Close(session));
    }

    /** Closes the reading session, and ends the input of the other. */
    final void copy(String what, Session reading, Session writing, Runnable then) {
        emit(new Effect.Progress("copying " + what + " to " + writing.agent().host()));
        copyFrom(0, reading, writing, exitCode -> {
            if (exitCode != 0) {
                throw new ApiError(409, "files of " + what + " changed while they were copied");
            }
            await(new Effect.Offer(writing, new byte[0]), taken -> taken, () -> {
                close(reading);
                then.run();
            });
        });
    }

    private void copyFrom(long from, Session reading, Session writing, Consumer<Integer> ended) {
        ask(new Effect.Read(reading, from), output -> {
            byte[] piece = output.bytes();
            Runnable next = () -> {
                emit(new Effect.Copied(piece.length));
                Integer exitCode = output.exitCode();
                if (exitCode == null) {
                    copyFrom(output.next(), reading, writing, ended);
                } else {
                    ended.accept(exitCode);
                }
            };
            if (piece.length == 0) {
                repeat((client, again) -> next.run());
            } else {
                await(new Effect.Offer(writing, piece), taken -> taken, next);
            }
        });
    }

    final void awaitUnpacked(Session writing, Runnable then) {
        await(new Effect.Read(writing, 0), output -> output.next() > 0, then);
    }

    /** Goes on when the content is in its place on the disk. */
    final void install(Session writing, Runnable then) {
        emit(new Effect.Progress("writing to the disk of " + writing.agent().host()));
        ask(
                new Effect.Install(writing),
                begun -> await(new Effect.Read(writing, 1), output -> output.exitCode() != null, then));
    }

    /** Installs the content of a new volume when it is complete, and closes the session. */
    final void complete(Session writing, Runnable then) {
        awaitUnpacked(
                writing,
                () -> install(writing, () -> {
                    close(writing);
                    then.run();
                }));
    }
}
