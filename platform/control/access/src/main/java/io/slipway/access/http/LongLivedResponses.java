package io.slipway.access.http;

import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Ends long-lived responses, such as event streams and WebSockets, soon after the caller has lost the permission to
 * receive them: the token was revoked or has expired, or the user was deleted or has a new password or fewer roles.
 * Thread-safe.
 */
final class LongLivedResponses {
    /** The longest time until a response ends. */
    static final Duration CHECK_PERIOD = Duration.ofSeconds(1);

    private final Set<Watched> open = ConcurrentHashMap.newKeySet();

    private record Watched(Runnable end, BooleanSupplier isAllowed) {}

    /** @param loop runs the checks; may be shared */
    LongLivedResponses(EventLoop loop) {
        EventLoop.Timer unused = loop.every(CHECK_PERIOD, this::check);
    }

    private void check() {
        open.forEach(watched -> {
            if (!watched.isAllowed.getAsBoolean()) {
                watched.end.run();
            }
        });
    }

    /**
     * Returns the same response, which ends early if the caller loses the permission.
     *
     * @param isAllowed whether the caller still has the permission; called often, and must not block
     */
    HttpResponse watched(HttpResponse answer, BooleanSupplier isAllowed) {
        if (answer instanceof HttpResponse.Stream stream) {
            return new HttpResponse.Stream(stream.status(), stream.headers(), sink -> {
                sink.onClose(watch(sink::close, isAllowed));
                stream.body().open(sink);
            });
        }
        if (answer instanceof HttpResponse.Relay relay) {
            Servers servers = () -> relay.servers().next().map(attempt -> new WatchedAttempt(attempt, isAllowed));
            return new HttpResponse.Relay(relay.headers(), servers, relay.dropped(), relay.request(), relay.answer());
        }
        return answer;
    }

    /** Returns a callback to run when the response has ended. */
    private Runnable watch(Runnable end, BooleanSupplier isAllowed) {
        Watched watched = new Watched(end, isAllowed);
        open.add(watched);
        return () -> open.remove(watched);
    }

    /** A request to the server of a service, whose response may be long-lived. */
    private final class WatchedAttempt implements Servers.Attempt {
        private final Servers.Attempt attempt;
        private final BooleanSupplier isAllowed;
        private volatile Runnable unregister = () -> {};

        WatchedAttempt(Servers.Attempt attempt, BooleanSupplier isAllowed) {
            this.attempt = attempt;
            this.isAllowed = isAllowed;
        }

        @Override
        public void begun(Runnable end) {
            unregister = watch(end, isAllowed);
            attempt.begun(end);
        }

        @Override
        public URI server() {
            return attempt.server();
        }

        @Override
        public void sent() {
            attempt.sent();
        }

        @Override
        public void answered(int status) {
            attempt.answered(status);
        }

        @Override
        public void failed() {
            attempt.failed();
        }

        @Override
        public void ended() {
            unregister.run();
            attempt.ended();
        }
    }
}
