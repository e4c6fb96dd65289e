package io.slipway.framework;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A framework's subscription at the master. When it is closed, the connection subscribes again, with a growing backoff.
 * Events of earlier subscriptions are dropped. Everything but the constructor runs on the owner's loop.
 *
 * <p>States: closed; subscribing, until the master's first event; subscribed; waiting for the next attempt. An error
 * before the first event means that the master refuses this framework. The handler may then change the framework's
 * description for the next attempt.
 */
public final class MasterConnection {
    private static final Logger LOG = LoggerFactory.getLogger(MasterConnection.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    /** The maximum number of queued events. The response to a reconciliation of all tasks must fit. */
    private static final int WAITING_EVENTS_MAX = 2_000_000;

    /** The maximum number of events per call of the handler. */
    private static final int BATCH_MAX = 500;

    private final EventLoop loop;
    private final SchedulerGateway gateway;
    private final Backoff backoff;
    private final Handler handler;
    private SchedulerGateway.@Nullable Subscription subscription;
    private @Nullable Supplier<Registration> registration;
    private long generation;
    private boolean subscribed;

    /** Receives the master's events. Called on the loop. */
    public interface Handler {
        /** The next events, at least one. The first of a subscription is {@link Event.Subscribed}. */
        void onEvents(List<Event> events);

        /** The subscription has ended; another attempt follows. */
        void onDisconnected(String reason);

        /** The master refused to subscribe this framework; another attempt follows. */
        void onRefused(Event.Refused refusal);

        /** An attempt to subscribe has failed, for example for want of a permission; another one follows. */
        default void onNotSubscribed(String reason) {}

        /** See {@link SchedulerGateway.Listener#isBuiltIn}. */
        default boolean isBuiltIn() {
            return false;
        }
    }

    /**
     * The subscription of a framework.
     *
     * @param framework its description
     * @param suppressedRoles roles that need no offers
     */
    public record Registration(FrameworkInfo framework, Set<String> suppressedRoles) {
        /** Copies the set. */
        public Registration {
            suppressedRoles = Set.copyOf(suppressedRoles);
        }
    }

    /** Creates a closed connection. */
    public MasterConnection(EventLoop loop, SchedulerGateway gateway, Ids ids, Handler handler) {
        this.loop = loop;
        this.gateway = gateway;
        this.backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE, ids.random());
        this.handler = handler;
    }

    /** Subscribes, and stays subscribed until {@link #close}. Each attempt uses what {@code current} returns then. */
    public void open(Supplier<Registration> current) {
        close();
        registration = current;
        backoff.reset();
        subscribe();
    }

    /** Ends the subscription. */
    public void close() {
        registration = null;
        generation++;
        disconnect();
    }

    /** Whether the framework is subscribed. */
    public boolean isSubscribed() {
        return subscribed;
    }

    /** Sends a call. It is lost while the framework is not subscribed. */
    public void call(Call call) {
        SchedulerGateway.Subscription current = subscription;
        if (subscribed && current != null) {
            current.call(call);
        }
    }

    private void disconnect() {
        SchedulerGateway.Subscription old = subscription;
        subscription = null;
        subscribed = false;
        if (old != null) {
            old.close();
        }
    }

    private void subscribe() {
        Supplier<Registration> current = registration;
        if (current == null) {
            return;
        }
        long mine = ++generation;
        Registration now = current.get();
        if (mine != generation) {
            return; // it was closed meanwhile
        }
        try {
            subscription = gateway.subscribe(now.framework(), now.suppressedRoles(), new Listener(mine));
        } catch (RuntimeException e) {
            LOG.warn("cannot subscribe at the master, retrying", e);
            retry(mine);
        }
    }

    private void retry(long mine) {
        if (mine != generation) {
            return;
        }
        disconnect();
        long next = ++generation;
        EventLoop.Timer unused = loop.schedule(backoff.next(), () -> {
            if (next == generation) {
                subscribe();
            }
        });
    }

    private void onEvents(long mine, List<Event> events) {
        List<Event> accepted = new ArrayList<>();
        for (Event event : events) {
            if (mine != generation) {
                return;
            }
            if (event instanceof Event.Refused refused) {
                handOn(accepted);
                onRefused(mine, refused);
                return;
            }
            if (event instanceof Event.Subscribed) {
                subscribed = true;
                backoff.reset();
            }
            accepted.add(event);
        }
        handOn(accepted);
    }

    private void handOn(List<Event> accepted) {
        if (!accepted.isEmpty()) {
            handler.onEvents(accepted);
        }
    }

    private void onRefused(long mine, Event.Refused refused) {
        if (mine == generation) {
            boolean wasSubscribed = subscribed;
            retry(mine);
            if (wasSubscribed) {
                handler.onDisconnected(refused.message());
            } else {
                handler.onRefused(refused);
            }
        }
    }

    private void onClosed(long mine, String reason) {
        if (mine != generation) {
            return;
        }
        boolean wasSubscribed = subscribed;
        retry(mine);
        if (wasSubscribed) {
            handler.onDisconnected(reason);
        } else {
            handler.onNotSubscribed(reason);
        }
    }

    /**
     * Collects the events of one subscription. Events that arrive while the loop is busy are passed on in batches,
     * which makes a flood of status updates cheap. If too many events are queued, or the loop accepts no more tasks,
     * the subscription is closed: after the next one the master reports the present state again.
     *
     * <p>INVARIANT: the fields are accessed only under the lock of this object.
     */
    private final class Listener implements SchedulerGateway.Listener {
        private final long mine;
        private final ArrayDeque<Event> waiting = new ArrayDeque<>();
        private @Nullable String closed;
        private boolean posted;

        Listener(long mine) {
            this.mine = mine;
        }

        @Override
        public synchronized void onEvent(Event event) {
            if (closed == null) {
                if (waiting.size() < WAITING_EVENTS_MAX) {
                    waiting.add(event);
                } else {
                    overflow();
                }
                post();
            }
        }

        @Override
        public synchronized void onClosed(String reason) {
            if (closed == null) {
                closed = reason;
                post();
            }
        }

        @Override
        public boolean isBuiltIn() {
            return handler.isBuiltIn();
        }

        private void overflow() {
            waiting.clear();
            closed = "the framework is overloaded";
        }

        private void post() {
            if (posted) {
                return;
            }
            posted = true;
            try {
                loop.execute(this::drain);
            } catch (RejectedExecutionException e) {
                overflow();
                EventLoop.Timer unused = loop.schedule(Duration.ZERO, this::drain);
            }
        }

        private void drain() {
            List<Event> events = new ArrayList<>();
            String reason;
            synchronized (this) {
                posted = false;
                for (Event event = waiting.poll(); event != null; event = waiting.poll()) {
                    events.add(event);
                    if (events.size() == BATCH_MAX) {
                        break;
                    }
                }
                reason = waiting.isEmpty() ? closed : null;
                if (!waiting.isEmpty()) {
                    post();
                }
            }
            onEvents(mine, events);
            if (reason != null) {
                MasterConnection.this.onClosed(mine, reason);
            }
        }
    }
}
