package io.slipway.services.run;

import io.slipway.services.plan.Note;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.Request;
import io.slipway.services.plan.ServiceState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the leader knows about an active run besides its record. It starts empty after a failover. On the event loop
 * only.
 */
final class Session {
    /** A reply older than this is not used. */
    private static final long KEPT_NANOS = 15_000_000_000L;

    /** An order to end a task is repeated after this time. */
    private static final long REPEAT_KILL_NANOS = 30_000_000_000L;

    private static final long REPEAT_NANOS = 1_000_000_000L;

    private final Map<Request, Received> replies = new HashMap<>();
    private final Set<Request> outstanding = new HashSet<>();
    private int epoch;

    /** The latest state of the service; null before the first response. */
    @Nullable
    ServiceState state;

    /** Why the state is not known. */
    String problem = "";

    /** What the steps do or wait for. */
    Map<String, Note> notes = Map.of();

    /** Whether a change of the run waits for the log, so that nothing may be sent. */
    boolean saving;

    /** Whether the state is being read. */
    boolean reading;

    private record Received(Reply reply, long atNanos) {}

    /** The run has changed: replies from before do not count, nor do those on their way. */
    void changed() {
        epoch++;
        replies.clear();
        outstanding.clear();
    }

    Optional<Reply> reply(Request request, long now) {
        Received received = replies.get(request);
        return received == null || now - received.atNanos > KEPT_NANOS ? Optional.empty() : Optional.of(received.reply);
    }

    /** Whether to send the request now. If so, the caller sends it and calls {@link #receive}. */
    boolean begin(Request request, long now) {
        Received received = replies.get(request);
        long wait = request instanceof Request.Kill ? REPEAT_KILL_NANOS : REPEAT_NANOS;
        return (received == null || now - received.atNanos >= wait) && outstanding.add(request);
    }

    int epoch() {
        return epoch;
    }

    /** Stores a reply to a request of that epoch. False if it does not count any more. */
    boolean receive(int sentInEpoch, Request request, Reply reply, long now) {
        if (sentInEpoch != epoch) {
            return false;
        }
        outstanding.remove(request);
        replies.put(request, new Received(reply, now));
        return true;
    }
}
