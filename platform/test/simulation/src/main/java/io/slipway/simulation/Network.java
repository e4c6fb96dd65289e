package io.slipway.simulation;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Demand;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.SchedulerGateway.Withheld;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Resources;
import io.slipway.runtime.testing.SimulatedTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects agents and frameworks to the masters, which they try in turn until one leads, and simulates faults. Each
 * client has its own connections, which can be interrupted separately.
 */
public final class Network {
    private final SimulatedTime time;
    private final Faults faults;
    private final List<? extends MasterEndpoint> masters;
    private final TaskHistory history;
    private final List<Link> all = new ArrayList<>();
    private Tamper tamper = Tamper.NOTHING;

    /** A connection to one of the masters. */
    private record Link(MasterEndpoint master, Connection<?> connection) {}

    Network(SimulatedTime time, Faults faults, List<? extends MasterEndpoint> masters, TaskHistory history) {
        this.time = time;
        this.faults = faults;
        this.masters = masters;
        this.history = history;
    }

    /** Changes messages to agents and frameworks from now on, to test the checks. */
    void setTamper(Tamper changing) {
        tamper = changing;
    }

    /** The connections of one client. */
    public final class ClientConnections implements AgentGateway, SchedulerGateway {
        private final List<Link> own = new ArrayList<>();
        private final Set<MasterEndpoint> away = new HashSet<>();
        private boolean partitioned;
        private int next;
        private List<? extends MasterEndpoint> known = masters;
        private Predicate<MasterEndpoint> admitted = master -> true;

        /** From now on an agent tries these masters, and gets a session only where their front door admits it. */
        void route(List<? extends MasterEndpoint> addresses, Predicate<MasterEndpoint> door) {
            known = addresses;
            admitted = door;
            next = 0;
        }

        @Override
        public AgentGateway.Session open(AgentGateway.Listener listener) {
            Connection<AgentGateway.Session> connection = new Connection<>(time, faults, false, listener::onClosed);
            MasterEndpoint master = add(connection);
            connection.open(() -> master.isUp() && admitted.test(master)
                    ? master.agents().open(masterEnd(connection, listener))
                    : null);
            return new AgentGateway.Session() {
                @Override
                public void send(FromAgent message) {
                    connection.toMaster(end -> end.send(message), !(message instanceof FromAgent.Unregister));
                }

                @Override
                public void confirm(Runnable then) {
                    connection.toMaster(end -> connection.toClient(then, false), false);
                }

                @Override
                public void close() {
                    connection.closedByClient();
                }
            };
        }

        @Override
        public SchedulerGateway.Subscription subscribe(
                FrameworkInfo framework, Set<String> suppressed, SchedulerGateway.Listener listener) {
            Connection<SchedulerGateway.Subscription> connection =
                    new Connection<>(time, faults, true, listener::onClosed);
            MasterEndpoint master = add(connection);
            boolean aware = framework.capabilities().contains(FrameworkInfo.Capability.PARTITION_AWARE);
            connection.open(() -> master.isUp()
                    ? master.frameworks().subscribe(framework, suppressed, masterEnd(connection, listener, aware))
                    : null);
            return new SchedulerGateway.Subscription() {
                @Override
                public void call(Call call) {
                    connection.toMaster(end -> end.call(call), !(call instanceof Call.Teardown));
                }

                @Override
                public void close() {
                    connection.closedByClient();
                }
            };
        }

        /** Interrupts all present connections. */
        public void breakOff() {
            own.forEach(link -> link.connection.interrupt());
            forget();
        }

        /** Cuts or restores the network to one master. */
        void partitionFrom(MasterEndpoint master, boolean cut) {
            if (!cut) {
                away.remove(master);
            } else if (away.add(master)) {
                breakOff(master);
            }
        }

        private void breakOff(MasterEndpoint master) {
            List<Link> broken =
                    own.stream().filter(link -> link.master.equals(master)).toList();
            broken.forEach(link -> link.connection.interrupt());
            own.removeAll(broken);
            all.removeAll(broken);
        }

        /** Cuts or restores the network to all masters. */
        public void partition(boolean away) {
            partitioned = away;
            if (away) {
                breakOff();
            }
        }

        boolean isPartitioned() {
            return partitioned;
        }

        /** The client's process crashed. */
        public void crashed() {
            own.forEach(link -> link.connection.clientCrashed());
            forget();
        }

        /** Adds a connection to the next master. */
        private MasterEndpoint add(Connection<?> connection) {
            MasterEndpoint master = known.get(next);
            next = (next + 1) % known.size();
            Link link = new Link(master, connection);
            own.removeIf(old -> old.connection.isClosed());
            own.add(link);
            all.add(link);
            if (partitioned) {
                breakOff();
            } else if (away.contains(master)) {
                breakOff(master);
            }
            return master;
        }

        private void forget() {
            all.removeAll(own);
            own.clear();
        }
    }

    /** Creates the connections of a further client. */
    public ClientConnections newConnections() {
        return new ClientConnections();
    }

    /** A master's process crashed. */
    void crashed(MasterEndpoint master) {
        all.removeIf(link -> {
            if (link.master.equals(master)) {
                link.connection.masterCrashed();
            }
            return link.master.equals(master) || link.connection.isClosed();
        });
    }

    /** Messages that open or end a session are not repeated, because a connection only exists once. */
    private static boolean mayRepeat(ToAgent message) {
        return message instanceof ToAgent.Run
                || message instanceof ToAgent.Kill
                || message instanceof ToAgent.Acknowledge
                || message instanceof ToAgent.DestroyVolumes
                || message instanceof ToAgent.Ping;
    }

    /** The direct connection of a framework in the process of {@code master}. */
    SchedulerGateway direct(MasterEndpoint master) {
        return new SchedulerGateway() {
            @Override
            public Subscription subscribe(FrameworkInfo framework, Set<String> suppressed, Listener listener) {
                return master.frameworks().subscribe(framework, suppressed, new Recorder(listener));
            }

            @Override
            public void fleet(Consumer<Fleet> receiver) {
                if (master.isUp()) {
                    master.frameworks().fleet(receiver);
                }
            }

            @Override
            public void preemptable(Demand demand, Map<AgentId, Resources> leaving, Consumer<Set<AgentId>> receiver) {
                if (master.isUp()) {
                    master.frameworks().preemptable(demand, leaving, receiver);
                }
            }

            @Override
            public Optional<Headroom> headroom() {
                return master.isUp() ? master.frameworks().headroom() : Optional.of(Headroom.NONE);
            }

            @Override
            public Map<AgentId, String> agentHosts() {
                return master.isUp() ? master.frameworks().agentHosts() : Map.of();
            }

            @Override
            public Map<String, Withheld> waitReasons(FrameworkId framework) {
                return master.isUp() ? master.frameworks().waitReasons(framework) : Map.of();
            }

            @Override
            public Optional<Map<AgentId, String>> agentsNotOffered() {
                return master.isUp() ? master.frameworks().agentsNotOffered() : Optional.empty();
            }
        };
    }

    private AgentGateway.Listener masterEnd(
            Connection<AgentGateway.Session> connection, AgentGateway.Listener listener) {
        return new AgentGateway.Listener() {
            @Override
            public void onMessage(ToAgent message) {
                tamper.toAgent(message)
                        .forEach(one -> connection.toClient(() -> listener.onMessage(one), mayRepeat(one)));
            }

            @Override
            public void onClosed(String reason) {
                connection.closedByMaster(reason);
            }
        };
    }

    private SchedulerGateway.Listener masterEnd(
            Connection<SchedulerGateway.Subscription> connection, SchedulerGateway.Listener listener, boolean aware) {
        Recorder recorder = new Recorder(listener, aware);
        return new SchedulerGateway.Listener() {
            @Override
            public void onEvent(Event event) {
                recorder.sent(event);
                connection.toClient(() -> recorder.onEvent(event), event instanceof Event.Update);
            }

            @Override
            public void onClosed(String reason) {
                connection.closedByMaster(reason);
            }
        };
    }

    /** Records the events of a framework. */
    private final class Recorder implements SchedulerGateway.Listener {
        private final SchedulerGateway.Listener listener;
        private final boolean aware;
        private @Nullable FrameworkId framework;

        Recorder(SchedulerGateway.Listener listener, boolean aware) {
            this.listener = listener;
            this.aware = aware;
        }

        /** For a partition-aware framework with a direct connection. */
        Recorder(SchedulerGateway.Listener listener) {
            this(listener, true);
        }

        @Override
        public boolean isBuiltIn() {
            return listener.isBuiltIn();
        }

        void sent(Event event) {
            if (event instanceof Event.Subscribed subscribed) {
                framework = subscribed.frameworkId();
            }
        }

        @Override
        public void onEvent(Event event) {
            sent(event);
            for (Event one : tamper.toFramework(event)) {
                if (one instanceof Event.Update update && framework != null) {
                    if (update.status().uuid() != null) {
                        history.received(framework, update.status());
                    }
                    if (aware) {
                        history.reportedToFramework(framework, update.status());
                    }
                }
                listener.onEvent(one);
            }
        }

        @Override
        public void onClosed(String reason) {
            listener.onClosed(reason);
        }
    }
}
