package io.slipway.agent.logs.forward;

import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators how the forwarding to one receiver goes: by metrics, events, the log and problems. Thread-safe. */
final class ForwardStatus {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardStatus.class);
    private static final Duration TOLERATED = Duration.ofSeconds(30);
    private static final Duration LOSS_SHOWN = Duration.ofMinutes(15);
    private static final Duration LOSS_EVENT_PAUSE = Duration.ofMinutes(1);

    private final String protocol;
    private final String node;
    private final Metrics metrics;
    private final EventLog events;
    private final Clock clock;
    private String failure = "";
    private Instant failingSince = Instant.EPOCH;
    private String loss = "";
    private long lostBytes;
    private Instant lostAt = Instant.EPOCH;
    private Instant lossLogged = Instant.EPOCH;
    private volatile long waitingBytes;

    ForwardStatus(String protocol, String node, Metrics metrics, EventLog events, Clock clock) {
        this.protocol = protocol;
        this.node = node;
        this.metrics = metrics;
        this.events = events;
        this.clock = clock;
        metrics.gauge("agent.logs.waiting.bytes", () -> waitingBytes, "protocol", protocol);
        metrics.count("agent.logs.forwarded", 0, "protocol", protocol);
        metrics.count("agent.logs.lost.bytes", 0, "protocol", protocol);
    }

    void waiting(long bytes) {
        waitingBytes = bytes;
    }

    synchronized void sent(long lines) {
        metrics.count("agent.logs.forwarded", (double) lines, "protocol", protocol);
        if (!failure.isEmpty()) {
            LOG.info("the receiver of log-{} takes output again", protocol);
            events.log("log-forwarding-resumed", "protocol", protocol);
        }
        failure = "";
    }

    synchronized void failed(Exception cause) {
        String reason = cause.getClass() == IOException.class ? String.valueOf(cause.getMessage()) : cause.toString();
        if (failure.isEmpty()) {
            failingSince = clock.now();
            LOG.warn("cannot send output to the receiver of log-{}: {}; retrying", protocol, reason);
            events.log("log-forwarding-failed", "protocol", protocol, "reason", reason);
        }
        failure = reason;
    }

    synchronized void lost(long bytes, String reason) {
        metrics.count("agent.logs.lost.bytes", (double) bytes, "protocol", protocol);
        lostBytes = bytes + (hasRecentLoss() ? lostBytes : 0);
        lostAt = clock.now();
        loss = lostBytes + " or more bytes of output were not forwarded by " + protocol + "; last " + reason;
        if (lostAt.isAfter(lossLogged.plus(LOSS_EVENT_PAUSE))) {
            lossLogged = lostAt;
            LOG.warn("{}", loss);
            events.log("log-output-lost", "protocol", protocol, "bytes", String.valueOf(lostBytes), "reason", reason);
        }
    }

    private boolean hasRecentLoss() {
        return !loss.isEmpty() && clock.now().isBefore(lostAt.plus(LOSS_SHOWN));
    }

    synchronized List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        String next = "slipway node log " + node;
        if (!failure.isEmpty() && clock.now().isAfter(failingSince.plus(TOLERATED))) {
            // All agents have the same receiver, and problems with the same subject are one.
            problems.add(Problem.warning(
                            "log-forwarding",
                            "log-" + protocol,
                            node + " cannot send output: " + failure
                                    + "; it waits in the files of the tasks until they are rotated",
                            next)
                    .withSince(failingSince));
        }
        if (hasRecentLoss()) {
            problems.add(
                    Problem.warning("log-lost", Problem.THIS_NODE, loss, next).withPart(protocol));
        }
        return problems;
    }
}
