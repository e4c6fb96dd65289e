package io.slipway.agent.session;

import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects during a session that another master leads now. The session's master may hang or be cut off from the network,
 * which breaks no connection. Owner: the loop it is given.
 *
 * <p>While pings arrive on time, it does nothing. When a ping is half an interval late, it asks one of the other
 * masters for the leader, and another one after each further half interval. Without an answer the session stays. The
 * interval is the time between the last two pings, also of an earlier session. Agents get their pings at different
 * times, so they also ask at different times.
 */
final class LeaderWatch {
    /** The header in which the leading master sends its front door to agents. */
    static final String LEADER = "X-Slipway-Leader";

    /** The interval of pings until one has been measured. */
    static final Duration USUAL = Duration.ofSeconds(15);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final EventLoop loop;
    private final Optional<BearerToken> token;
    private final URI current;
    private final AtomicLong intervalMs;
    private List<HttpAgentGateway.Master> others;
    private final Consumer<URI> onOther;
    private EventLoop.@Nullable Timer timer;
    private long pingedNanos;
    private int next;
    private boolean over;

    /**
     * Starts watching.
     *
     * @param current the front door of the session's master, by its own account
     * @param intervalMs the interval of pings as last measured
     * @param others the masters to ask, in this order
     * @param onOther gets the front door of another master that leads, at most once
     */
    LeaderWatch(
            EventLoop loop,
            Optional<BearerToken> token,
            URI current,
            AtomicLong intervalMs,
            List<HttpAgentGateway.Master> others,
            Consumer<URI> onOther) {
        this.loop = loop;
        this.token = token;
        this.current = current;
        this.intervalMs = intervalMs;
        this.others = List.copyOf(others);
        this.onOther = onOther;
        this.pingedNanos = loop.clock().nanoTime(); // a master counts a registration as a ping
        await();
    }

    /** A ping has arrived; the masters to ask may have changed. */
    void pinged(List<HttpAgentGateway.Master> present) {
        if (!Set.copyOf(present).equals(Set.copyOf(others))) {
            others = present;
        }
        long now = loop.clock().nanoTime();
        long sinceMs = Duration.ofNanos(now - pingedNanos).toMillis();
        intervalMs.set(Math.max(SHORTEST.toMillis(), Math.min(sinceMs, LONGEST.toMillis())));
        pingedNanos = now;
        await();
    }

    private void await() {
        arm(Duration.ofMillis(intervalMs.get() * 3 / 2));
    }

    /** The session has ended. */
    void end() {
        over = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void arm(Duration delay) {
        if (timer != null) {
            timer.cancel();
        }
        if (!others.isEmpty() && !over) {
            timer = loop.schedule(delay, this::ask);
        }
    }

    private void ask() {
        HttpAgentGateway.Master asked = others.get(next++ % others.size());
        arm(Duration.ofMillis(intervalMs.get() / 2));
        HttpRequest request = HttpRequest.of(
                "GET",
                HttpSession.PATH,
                HttpSession.withToken(token, Headers.of("Accept", "application/json")),
                new byte[0]);
        asked.transport().send(request).whenComplete((answer, failure) -> {
            if (failure == null) {
                leader(asked, answer).ifPresent(this::take);
            }
        });
    }

    /** The leader according to this answer: the leading master names itself, the others redirect to it. */
    private static Optional<URI> leader(HttpAgentGateway.Master asked, HttpResponse.Full answer) {
        Optional<String> named = answer.status() == HttpSession.REDIRECT
                ? answer.headers().first("Location")
                : answer.headers().first(LEADER);
        return named.flatMap(text -> door(asked.address(), text));
    }

    /** The front door in an {@code address}, which may be relative to the one of the master that has sent it. */
    static Optional<URI> door(URI sender, String address) {
        try {
            URI whole = sender.resolve(URI.create(address));
            return Optional.of(new URI(whole.getScheme(), whole.getAuthority(), null, null, null));
        } catch (IllegalArgumentException | URISyntaxException e) {
            return Optional.empty();
        }
    }

    private void take(URI leader) {
        try {
            loop.execute(() -> {
                if (!over && !leader.equals(current)) {
                    end();
                    onOther.accept(leader);
                }
            });
        } catch (RejectedExecutionException e) {
            // The loop is overloaded or closed. The next master is asked in half an interval.
            return;
        }
    }
}
