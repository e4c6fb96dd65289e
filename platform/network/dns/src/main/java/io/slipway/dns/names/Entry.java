package io.slipway.dns.names;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Something in the cluster that has names. A host is a name or an address of a machine. */
public sealed interface Entry {
    /** Identifies it in a {@link Zone}. */
    String key();

    /** The addresses of a machine that is known by its name. */
    record Host(String name, List<String> addresses) implements Entry {
        static final String KEYS = "host/";

        /** Copies the list. */
        public Host {
            addresses = List.copyOf(addresses);
        }

        @Override
        public String key() {
            return KEYS + name;
        }
    }

    /** A master or an agent, or the scheduler of a framework. */
    sealed interface Located extends Entry {
        /** Its machine; may be empty. */
        String host();
    }

    /**
     * @param port of its front door; only known for the leader
     * @param answers whether the leader has contact with it
     */
    record Master(String id, String host, int port, boolean leads, boolean answers) implements Located {
        static final String KEYS = "master/";

        @Override
        public String key() {
            return KEYS + id;
        }
    }

    /** An agent. */
    record Agent(String id, String host, int port) implements Located {
        static final String KEYS = "agent/";

        /** The key of the agent with this id. */
        public static String key(String id) {
            return KEYS + id;
        }

        @Override
        public String key() {
            return key(id);
        }
    }

    /**
     * @param name as in DNS; see {@link Labels#framework}
     * @param port where its scheduler listens; 0 if that is not known
     */
    record Framework(String id, String name, String host, int port) implements Located {
        static final String KEYS = "framework/";

        /** The key of the framework with this id. */
        public static String key(String id) {
            return KEYS + id;
        }

        @Override
        public String key() {
            return key(id);
        }
    }

    /** What belongs to an agent, and is known only while that is. */
    sealed interface OnAgent extends Entry {
        /** The id of the agent. */
        String agentId();
    }

    /**
     * A task that has labels for virtual IPs, from its start to its end.
     *
     * @param framework its name as in DNS
     * @param owner the service that it belongs to
     * @param app the id of its app or pod; empty for other frameworks
     * @param state what the master knows of its health
     * @param labels a port for each label, with the label's value as its name
     */
    record Backend(
            String frameworkId,
            String id,
            String agentId,
            String framework,
            String owner,
            String app,
            String state,
            List<Port> labels,
            Optional<Container> container)
            implements OnAgent {
        static final String KEYS = "backend/";

        /** Copies the list. */
        public Backend {
            labels = List.copyOf(labels);
        }

        /** The key of the task with these ids. */
        public static String key(String frameworkId, String id) {
            return KEYS + frameworkId + "/" + id;
        }

        @Override
        public String key() {
            return key(frameworkId, id);
        }
    }

    /**
     * A task on the container network.
     *
     * @param names its short names
     * @param ports the port in the container for each label that has one
     */
    record Container(String address, List<String> names, Map<String, Integer> ports) {}

    /** Whether a task has records. */
    enum Listed {
        /** It has. */
        ALWAYS,
        /** Only while all tasks of its name are so, or have none. */
        LAST_RESORT,
        /** It has none. */
        NEVER
    }

    /** @param name may be empty */
    record Port(int number, String name, String protocol) {}

    /** A task's place on the container network, and whether ports of its agent lead there. */
    record OwnAddress(String address, boolean mapsPorts) {}

    /**
     * A task that runs and is not unhealthy.
     *
     * @param framework its name as in DNS
     * @param name from its {@code DiscoveryInfo}, or else its own
     * @param announced the ports of its {@code DiscoveryInfo}; null without one
     * @param hostPorts the ports among its resources
     * @param unique see {@link Labels#unique}
     */
    record Task(
            String frameworkId,
            String id,
            String framework,
            String name,
            String agentId,
            @Nullable List<Port> announced,
            List<Integer> hostPorts,
            String unique,
            Listed listed,
            Optional<OwnAddress> container)
            implements OnAgent {
        static final String KEYS = "task/";

        /** Copies the lists. */
        public Task {
            announced = announced == null ? null : List.copyOf(announced);
            hostPorts = List.copyOf(hostPorts);
        }

        /** One that is always listed. Computes {@link #unique}. */
        public Task(
                String frameworkId,
                String id,
                String framework,
                String name,
                String agentId,
                @Nullable List<Port> announced,
                List<Integer> hostPorts) {
            this(
                    frameworkId,
                    id,
                    framework,
                    name,
                    agentId,
                    announced,
                    hostPorts,
                    Labels.unique(id, agentId),
                    Listed.ALWAYS,
                    Optional.empty());
        }

        /** A copy. */
        public Task with(Listed other) {
            return other == listed
                    ? this
                    : new Task(
                            frameworkId, id, framework, name, agentId, announced, hostPorts, unique, other, container);
        }

        /** A copy. */
        public Task in(Optional<OwnAddress> other) {
            return new Task(frameworkId, id, framework, name, agentId, announced, hostPorts, unique, listed, other);
        }

        /** The key of the task with these ids. */
        public static String key(String frameworkId, String id) {
            return KEYS + frameworkId + "/" + id;
        }

        @Override
        public String key() {
            return key(frameworkId, id);
        }
    }
}
