package io.slipway.agent.logs.forward;

import io.slipway.agent.logs.TaskOutput;
import io.slipway.mesosapi.TaskOwner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A server that takes lines. Used by one thread. */
interface Receiver {
    /** For connecting, and for one batch. */
    Duration TIMEOUT = Duration.ofSeconds(20);

    /** One line. */
    record Entry(TaskOutput output, String stream, Instant time, String text) {
        /** The id of the app, pod or job; for other frameworks that of the task. */
        String service() {
            return output.owner().map(TaskOwner::id).orElse(output.task());
        }
    }

    /** The receiver will never take so many of the lines. */
    record Rejection(long lines, String reason) {}

    /**
     * Blocks until the receiver has the lines.
     *
     * @throws IOException if they have to be sent again
     */
    Optional<Rejection> send(List<Entry> entries) throws IOException;
}
