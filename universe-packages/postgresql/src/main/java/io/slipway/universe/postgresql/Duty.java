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

    static Duty start(String name, Duration pause, Work work) {
        Duty duty = new Duty();
        Daemons.start(name, () -> {
            while (true) {
                duty.round(name, work);
                Pause.unlessInterrupted(pause);
            }
        });
        return duty;
    }

    private void round(String name, Work work) {
        try {
            work.run();
            problem = Optional.empty();
        } catch (IOException | RuntimeException e) {
            String reason = e instanceof IllegalStateException ? String.valueOf(e.getMessage()) : e.toString();
            if (!problem.equals(Optional.of(reason))) {
                System.err.println(name + ": " + reason);
            }
            problem = Optional.of(reason);
        }
    }

    /** Why the last round has failed. */
    Optional<String> problem() {
        return problem;
    }
}
