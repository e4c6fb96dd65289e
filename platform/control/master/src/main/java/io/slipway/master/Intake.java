package io.slipway.master;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections of agents and frameworks, and passes what arrives on any thread to the master's loop. */
final class Intake {
    private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

    private final AtomicLong connectionsMade = new AtomicLong();
    /** Connections to close, because a message was lost when the mailbox was full. */
    private final Queue<Long> broken = new ConcurrentLinkedQueue<>();

    private final Metrics metrics;
    private final Connections connections;
    private final BooleanSupplier leads;
    private final Consumer<BiConsumer<MasterCore, Moment>> decide;
    private final Inbox inbox;

    /** @param decide runs an action as one decision of the core; called on the loop */
    Intake(
            EventLoop loop,
            Metrics metrics,
            Connections connections,
            BooleanSupplier leads,
            Consumer<BiConsumer<MasterCore, Moment>> decide) {
        this.metrics = metrics;
        this.connections = connections;
        this.leads = leads;
        this.decide = decide;
        this.inbox = new Inbox(loop, this::process);
    }

    SchedulerGateway.Subscription subscribe(
            FrameworkInfo framework, Set<String> suppressed, SchedulerGateway.Listener listener) {
        long number = connectionsMade.incrementAndGet();
        post(
                () -> {
                    if (!leads.getAsBoolean()) {
                        listener.onClosed("this master does not lead");
                        return;
                    }
                    connections.add(number, listener);
                    decide.accept((present, moment) ->
                            present.subscribe(number, framework, suppressed, listener.isBuiltIn(), moment));
                },
                () -> listener.onClosed("the master is overloaded or stopped"));
        return new FrameworkConnection(number);
    }

    AgentGateway.Session open(AgentGateway.Listener listener) {
        long number = connectionsMade.incrementAndGet();
        post(
                () -> {
                    if (!leads.getAsBoolean()) {
                        listener.onClosed("this master does not lead");
                    } else {
                        connections.add(number, listener);
                    }
                },
                () -> listener.onClosed("the master is overloaded or stopped"));
        return new AgentConnection(number);
    }

    /** Runs a task on the loop, or {@code otherwise} here if the loop does not accept it. */
    void post(Runnable task, Runnable otherwise) {
        try {
            inbox.post(task);
        } catch (RejectedExecutionException e) {
            metrics.count("master.overloaded");
            otherwise.run();
        }
    }

    /** On the loop: closes the connections that have lost a message. */
    void closeBroken() {
        for (Long number = broken.poll(); number != null; number = broken.poll()) {
            connections.markBroken(number);
        }
        connections.closeBroken("a message on this connection was lost").forEach(this::closed);
    }

    private void closed(long number) {
        decide.accept((present, moment) -> {
            present.frameworkClosed(number, moment);
            present.agentClosed(number);
        });
    }

    private void send(long number, BiConsumer<MasterCore, Moment> message) {
        try {
            inbox.add(new Inbox.Message(number, message));
        } catch (RejectedExecutionException e) {
            metrics.count("master.overloaded");
            broken.add(number);
        }
    }

    private void process(List<Inbox.Message> messages) {
        decide.accept((present, moment) -> messages.forEach(message -> process(message, present, moment)));
    }

    /** Messages of connections that have ended are ignored. */
    private void process(Inbox.Message message, MasterCore present, Moment moment) {
        if (!connections.has(message.connection())) {
            return;
        }
        try {
            message.content().accept(present, moment);
        } catch (RuntimeException e) {
            LOG.error("the master failed to process a message of connection {}", message.connection(), e);
            metrics.count("master.failures");
        }
    }

    private void closedByPeer(long number) {
        post(
                () -> {
                    if (connections.remove(number)) {
                        closed(number);
                    }
                },
                () -> broken.add(number));
    }

    /** The framework's side of a connection. */
    private final class FrameworkConnection implements SchedulerGateway.Subscription {
        private final long number;

        FrameworkConnection(long number) {
            this.number = number;
        }

        @Override
        public void call(Call call) {
            send(number, (present, moment) -> present.call(number, call, moment));
        }

        @Override
        public void close() {
            closedByPeer(number);
        }
    }

    /** The agent's side of a connection. */
    private final class AgentConnection implements AgentGateway.Session {
        private final long number;

        AgentConnection(long number) {
            this.number = number;
        }

        @Override
        public void send(FromAgent message) {
            Intake.this.send(number, (present, moment) -> present.agentMessage(number, message, moment));
        }

        @Override
        public void close() {
            closedByPeer(number);
        }
    }
}
