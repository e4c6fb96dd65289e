package io.slipway.universe.jenkins;

import io.slipway.http.HttpTransport;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.universe.jenkins.controller.ControllerClient;
import io.slipway.universe.jenkins.pool.NodeStatus;
import io.slipway.universe.jenkins.pool.PlaceholderNodes;
import io.slipway.universe.jenkins.pool.QueueItem;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one controller: its queue every second, so that new builds are seen at once, and its nodes more often while a
 * change is expected. Owner thread only.
 */
final class ControllerPoller {
    /** Intervals of the requests. */
    static final Duration QUEUE_INTERVAL = Duration.ofSeconds(1);

    static final Duration NODES_INTERVAL_EXPECTING = Duration.ofMillis(1250);
    static final Duration NODES_INTERVAL = Duration.ofMillis(2500);
    private static final Logger LOG = LoggerFactory.getLogger(ControllerPoller.class);
    private static final Duration TOKEN_INTERVAL = Duration.ofSeconds(30);
    private static final Duration TICK = Duration.ofMillis(125);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** Gets the results. */
    interface Listener {
        /** The builds in the queue. */
        void queue(String controller, List<QueueItem> items, Instant asked);

        /** All nodes. */
        void nodes(String controller, List<NodeStatus> nodes, Instant asked);

        /** It did not respond, or the response was invalid. */
        void unreachable(String controller, String problem);
    }

    private final ControllerSettings settings;
    private final ControllerLookup apps;
    private final Function<URI, HttpTransport> transports;
    private final EventLoop loop;
    private final Listener listener;
    private final PlaceholderNodes signposts;
    private final BooleanSupplier expecting;
    private final Poll queue = new Poll();
    private final Poll nodes = new Poll();
    private final Poll address = new Poll();
    private final Poll secret = new Poll();
    private String token;
    private @Nullable URI url;
    private @Nullable ControllerClient client;
    private int failures;
    private EventLoop.@Nullable Timer timer;

    /** The state of one kind of request. */
    private static final class Poll {
        private Instant asked = Instant.EPOCH;
        private Instant notBefore = Instant.EPOCH;
        private boolean pending;

        boolean isDue(Instant now, Duration period) {
            return !pending && !now.isBefore(notBefore) && !now.isBefore(asked.plus(period));
        }
    }

    /** @param expecting whether this controller's nodes are about to change */
    ControllerPoller(
            ControllerSettings settings,
            ControllerLookup apps,
            Function<URI, HttpTransport> transports,
            EventLoop loop,
            Listener listener,
            PlaceholderNodes signposts,
            BooleanSupplier expecting) {
        this.settings = settings;
        this.apps = apps;
        this.token = settings.token();
        this.transports = transports;
        this.loop = loop;
        this.listener = listener;
        this.signposts = signposts;
        this.expecting = expecting;
    }

    void start() {
        if (settings.url() != null) {
            connect(settings.url());
        }
        timer = loop.every(TICK, this::poll);
    }

    /** Stops polling. */
    void stop() {
        if (timer != null) {
            timer.cancel();
        }
    }

    private void connect(URI found) {
        if (!found.equals(url)) {
            url = found;
            client = new ControllerClient(
                    found,
                    transports.apply(found),
                    settings.dialect(),
                    settings.user(),
                    token,
                    settings.webSocket(),
                    signposts);
        }
    }

    /** The client; empty while the controller's address or type is unknown. */
    Optional<ControllerClient> client() {
        return Optional.ofNullable(client).filter(ControllerClient::isKnown);
    }

    /** The controller's address; empty while it is unknown. */
    Optional<URI> url() {
        return Optional.ofNullable(url);
    }

    private void poll() {
        Instant now = loop.clock().now();
        ControllerClient present = client;
        String app = settings.app();
        if (app != null && (present == null || failures > 0) && address.isDue(now, QUEUE_INTERVAL)) {
            ask(address, apps.of(app), (found, asked) -> connect(found));
        }
        if (present == null) {
            return;
        }
        if (present.isTokenRefused() && secret.isDue(now, TOKEN_INTERVAL)) {
            secret.asked = now;
            readToken();
        }
        if (nodes.isDue(now, expecting.getAsBoolean() ? NODES_INTERVAL_EXPECTING : NODES_INTERVAL)) {
            ask(nodes, present.nodes(), (seen, asked) -> listener.nodes(settings.name(), seen, asked));
        }
        if (queue.isDue(now, QUEUE_INTERVAL)) {
            ask(queue, present.queue(), (items, asked) -> listener.queue(settings.name(), items, asked));
        }
    }

    /** A task gets its secrets only at its start, and the controller's token may have been changed since. */
    private void readToken() {
        apps.token(settings.name())
                .whenComplete((found, failure) -> loop.execute(() -> {
                    if (failure != null) {
                        LOG.warn(
                                "cannot look for a new token of {}: {}; restart the pool if it has changed",
                                settings,
                                message(failure));
                    } else if (!found.isEmpty() && !found.equals(token) && client != null) {
                        LOG.info("using the changed token of {}", settings);
                        token = found;
                        client.useToken(found);
                    }
                }));
    }

    private interface ResponseHandler<T> {
        void accept(T answer, Instant asked);
    }

    private <T> void ask(Poll poll, CompletableFuture<T> answer, ResponseHandler<T> handler) {
        Instant asked = loop.clock().now();
        poll.pending = true;
        poll.asked = asked;
        answer.whenComplete((value, failure) -> loop.execute(() -> {
            poll.pending = false;
            if (failure == null) {
                failures = 0;
                handler.accept(value, asked);
            } else {
                failures++;
                poll.notBefore = loop.clock().now().plus(pause());
                listener.unreachable(settings.name(), message(failure));
            }
        }));
    }

    private Duration pause() {
        Duration longer = QUEUE_INTERVAL.multipliedBy(1L << Math.min(4, failures));
        return longer.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : longer;
    }

    static String message(Throwable failure) {
        boolean wrapped = failure instanceof CompletionException || failure instanceof ExecutionException;
        Throwable cause = wrapped && failure.getCause() != null ? failure.getCause() : failure;
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return text.replaceFirst("\\?tree=\\S*(?=: )", ""); // the requested fields do not help users
    }
}
