package io.slipway.universe.postgresql;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Work that a thread repeats for as long as the node runs. A failure is logged when it changes. */
final class Duty {
    private volatile Optional<String> problem = Optional.empty();

    /** One round. */
    interface Work {
        void run() throws IOException;
    }

    /** One round, which returns what it waits for. */
    interface Attempt {
        Optional<String> run() throws IOException;
    }

    static Duty start(String name, Duration pause, Work work) {
        return attempt(name, pause, () -> {
            work.run();
            return Optional.empty();
        });
    }

    static Duty attempt(String name, Duration pause, Attempt work) {
        Duty duty = new Duty();
        Daemons.start(name, () -> {
            while (true) {
                duty.round(name, work);
                Pause.unlessInterrupted(pause);
            }
        });
        return duty;
    }

    private void round(String name, Attempt work) {
        Optional<String> reason;
        try {
            reason = work.run();
        } catch (IOException | RuntimeException e) {
            reason = Optional.of(e instanceof IllegalStateException ? String.valueOf(e.getMessage()) : e.toString());
        }
        if (!problem.equals(reason)) {
            reason.ifPresent(text -> System.err.println(name + ": " + text));
        }
        problem = reason;
    }

    /** Why the last round has failed or waits. */
    Optional<String> problem() {
        return problem;
    }
}
