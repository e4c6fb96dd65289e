package io.slipway.agent.registration;

import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Backoff;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the agent registered with the leading master. Owner: the loop it is given.
 *
 * <p>States: closed, open (Register is sent), registered.
 *
 * <ul>
 *   <li>Open to registered: {@link ToAgent.Registered} arrives.
 *   <li>Any state to closed: the gateway reports it, Register is not answered in time, no {@link ToAgent.Ping} arrives
 *       for a while from a master that sends them, a message is lost, {@link ToAgent.Refused} or {@link ToAgent.Gone}
 *       arrives.
 *   <li>Closed to open: after a backoff that doubles from 0.25 s to a minute, less a random part of it; after a refusal
 *       it is a minute. When a registered agent loses its session, it also waits a random part of the time that the
 *       master sent last ({@link ToAgent.Spread}), so that the agents of a large cluster do not all return at once.
 *   <li>Registered to closed for good: {@link ToAgent.Gone} arrives.
 * </ul>
 */
public final class MasterConnection {
    private static final Logger LOG = LoggerFactory.getLogger(MasterConnection.class);
    private static final Duration MIN_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);
    private static final Duration REGISTER_TIMEOUT = Duration.ofSeconds(30);

    /** Five pings, 15 s apart. */
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(75);

    private final AgentGateway gateway;
    private final EventLoop loop;
    private final Ids ids;
    private final Listener listener;
    private AgentGateway.@Nullable Session session;
    private EventLoop.@Nullable Timer timer;
    private final Backoff backoff;
    private Duration spread = Duration.ZERO;
    private long generation;
    private volatile boolean registered;
    private boolean ended;

    private String state = "not connected to a master";

    /** The agent behind the connection; called on the loop. */
    public interface Listener {
        /**
         * Whether the agent may register now. An agent that gave up its id must wait until its old tasks have ended: as
         * a new agent it offers all resources of the machine.
         */
        boolean isReady();

        /** The message with which the agent registers. */
        FromAgent.Register register();

        /** The master has registered the agent. */
        void registered(ToAgent.Registered message);

        /** The session of a registered agent has ended. */
        void disconnected(String reason);

        /** The master refuses to register the agent. */
        void refused(String reason);

        /** The master has declared this agent gone: its tasks must end, and it must register as a new agent. */
        void gone(String reason);

        /** Any other message; the agent is registered. */
        void message(ToAgent message);
    }

    /** Does nothing before {@link #open}. */
    public MasterConnection(AgentGateway gateway, EventLoop loop, Ids ids, Listener listener) {
        this.gateway = gateway;
        this.loop = loop;
        this.ids = ids;
        this.listener = listener;
        this.backoff = new Backoff(MIN_BACKOFF, MAX_BACKOFF, ids.random());
    }

    /** Registers the agent, and from then on again whenever a session ends. */
    public void open() {
        if (ended) {
            return;
        }
        if (!listener.isReady()) {
            state = "killing the tasks of its old id, then registering as a new agent";
            arm(MIN_BACKOFF, this::open);
            return;
        }
        long mine = ++generation;
        state = "registering";
        arm(
                REGISTER_TIMEOUT,
                () -> reconnect("the master has not answered for " + REGISTER_TIMEOUT.toSeconds() + " s"));
        try {
            session = gateway.open(new AgentGateway.Listener() {
                @Override
                public void onMessage(ToAgent message) {
                    post(mine, () -> receive(message));
                }

                @Override
                public void onClosed(String reason) {
                    post(mine, () -> reconnect(reason));
                }
            });
        } catch (RuntimeException e) {
            LOG.warn("cannot open a session with the master", e);
            reconnect(String.valueOf(e.getMessage()));
            return;
        }
        session.send(listener.register());
    }

    /** Sends {@code message} if the agent is registered; otherwise drops it. */
    public void send(FromAgent message) {
        if (registered && session != null) {
            session.send(message);
        }
    }

    /** Runs {@code then} on the loop when the master has shown that it still answers; else never. */
    public void confirm(Runnable then) {
        if (registered && session != null) {
            long mine = generation;
            session.confirm(() -> post(mine, then));
        }
    }

    /** Whether the agent is registered now. Thread-safe. */
    public boolean isRegistered() {
        return registered;
    }

    /** The state of the connection, for people. */
    public String describe() {
        return state;
    }

    /** Ends the session without opening another. */
    public void close() {
        ended = true;
        generation++;
        stopTimer();
        if (session != null) {
            session.close();
            session = null;
        }
        registered = false;
        state = "closed";
    }

    private void receive(ToAgent message) {
        if (message instanceof ToAgent.Refused refused) {
            LOG.error("the master refuses this agent: {}", refused.reason());
            backoff.raise();
            reconnect("refused: " + refused.reason());
            listener.refused(refused.reason());
        } else if (message instanceof ToAgent.Registered accepted) {
            registered = true;
            backoff.reset();
            state = "registered";
            stopTimer();
            listener.registered(accepted);
        } else if (message instanceof ToAgent.Gone gone) {
            LOG.error("the master has declared this agent gone: {}", gone.reason());
            if (registered) {
                stayOut(gone.reason());
            } else {
                reconnect("declared gone: " + gone.reason());
            }
            listener.gone(gone.reason());
        } else if (!registered) {
            LOG.warn("ignored {} before the registration", message);
        } else if (message instanceof ToAgent.Ping) {
            arm(PING_TIMEOUT, () -> reconnect("no ping from the master for " + PING_TIMEOUT.toSeconds() + " s"));
            send(new FromAgent.Pong());
        } else if (message instanceof ToAgent.Spread latest) {
            spread = latest.window();
        } else {
            listener.message(message);
        }
    }

    /** Only an operator removes an agent that is connected, and will switch its machine off next. */
    private void stayOut(String reason) {
        close();
        state = "removed from the cluster by an operator; restart it to join as a new agent";
        LOG.warn("this agent was {}", state);
        listener.disconnected(reason);
    }

    private void reconnect(String reason) {
        generation++;
        boolean wasRegistered = registered;
        registered = false;
        if (session != null) {
            session.close();
            session = null;
        }
        Duration delay = backoff.next();
        if (wasRegistered) {
            delay = delay.plus(spread.multipliedBy(ids.random().nextInt(1001)).dividedBy(1000));
        }
        state = "not connected to a master: " + reason;
        LOG.info("not connected to a master ({}); retrying in {} ms", reason, delay.toMillis());
        arm(delay, this::open);
        if (wasRegistered) {
            listener.disconnected(reason);
        }
    }

    private void post(long mine, Runnable action) {
        try {
            loop.execute(() -> {
                if (mine == generation && !ended) {
                    action.run();
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.warn("the agent is overloaded and has dropped a message of the master: {}", e.getMessage());
            EventLoop.Timer unused = loop.schedule(Duration.ZERO, () -> messageLost(mine));
        }
    }

    /** After a new registration both sides know everything again. */
    private void messageLost(long mine) {
        if (mine == generation && !ended) {
            reconnect("the agent was overloaded and has missed a message of the master");
        }
    }

    private void arm(Duration delay, Runnable action) {
        stopTimer();
        timer = loop.schedule(delay, () -> {
            timer = null;
            action.run();
        });
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
