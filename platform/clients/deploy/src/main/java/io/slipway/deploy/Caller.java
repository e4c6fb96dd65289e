package io.slipway.deploy;

import io.slipway.definitions.file.Submitter;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** The program that uses this library: its surroundings, and where events go. */
public interface Caller extends Submitter {
    /** For the variables of Compose files, and for the programs that are run: docker, podman and sops. */
    Map<String, String> environment();

    Clock clock();

    Pause pause();

    /** Called in the thread of the operation, or in a shutdown hook. */
    void report(Event event);

    /** Waits between requests. */
    @FunctionalInterface
    interface Pause {
        /** Returns after {@code duration}, or immediately if the thread is interrupted. */
        void pause(Duration duration);
    }

    /** Shows what is waited for, until it is closed. */
    interface Display extends AutoCloseable {
        void show(String text);

        /** Whether each text replaces the last, so that there may be many. */
        default boolean overwrites() {
            return false;
        }

        @Override
        default void close() {}
    }

    /** With the environment and the time of this process. */
    static Caller ofProcess(Consumer<Event> listener) {
        return of(System.getenv(), Clock.system(), io.slipway.runtime.time.Pause::unlessInterrupted, listener);
    }

    /** One without input, whose waits are reported as events too. */
    static Caller of(Map<String, String> environment, Clock clock, Pause pause, Consumer<Event> listener) {
        return new Listening(
                InputStream.nullInputStream(),
                environment,
                clock,
                pause,
                listener,
                () -> text -> listener.accept(new Event.Waiting(text)));
    }

    /** The same with another listener for its events. */
    default Caller reporting(Consumer<Event> listener) {
        return new Listening(in(), environment(), clock(), pause(), listener, this::display);
    }

    /** For one wait. */
    Display display();

    default void note(String text) {
        report(new Event.Note(text));
    }

    @Override
    default void warn(String text) {
        report(new Event.Warning(text));
    }

    /** Attempts with its clock and its pauses. */
    default Retry retry(Duration interval, Duration limit) {
        return Retry.every(interval).within(clock(), limit).pausing(pause()::pause);
    }
}
