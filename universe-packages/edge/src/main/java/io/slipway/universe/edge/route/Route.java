package io.slipway.universe.edge.route;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What leads to one port of a service. Its texts have been checked, and can stand in a configuration.
 *
 * @param name of its backend in HAProxy
 * @param port its service port; 0 for none
 * @param rules its virtual hosts and paths
 * @param servers the tasks that get requests
 */
public record Route(String name, String service, int port, List<Rule> rules, Options options, List<Server> servers) {
    private static final int USUAL_WEIGHT = 100;

    /**
     * A host that leads to the route.
     *
     * @param path how the path begins; empty for any
     * @param passesTls whether it is for the host's TLS connections, which the tasks end themselves
     */
    public record Rule(String host, String path, boolean passesTls) {
        /** Whether it is for all hosts directly below its {@link #domain}. */
        public boolean isWildcard() {
            return host.startsWith("*.");
        }

        /** Whether the tasks of one of these routes end TLS for its host, so that edge needs no certificate. */
        public boolean isPassedBy(List<Route> routes) {
            Rule passed = new Rule(host, "", true);
            return routes.stream().anyMatch(route -> route.rules().contains(passed));
        }

        /** The host without its first part. */
        public String domain() {
            return host.replaceFirst("^[^.]*[.]?", "");
        }

        @Override
        public String toString() {
            return passesTls ? "tls://" + host : host + path;
        }
    }

    /**
     * @param h2 whether its tasks speak HTTP/2, as gRPC does
     * @param networks the clients that may use it; empty for all
     * @param strip what is removed from the beginning of paths
     */
    public record Options(
            boolean http,
            boolean h2,
            String balance,
            boolean sticky,
            boolean toHttps,
            boolean hsts,
            List<String> networks,
            String strip,
            Optional<Duration> serverTimeout,
            Optional<Duration> tunnelTimeout,
            Optional<Tls> tls,
            Optional<Login> login) {}

    /**
     * Who may use it, as SHA-256 in hexadecimal.
     *
     * @param pairs of each {@code user:password}
     * @param passwords of those that hold for any user
     */
    public record Login(List<String> pairs, List<String> passwords) {}

    /**
     * TLS to tasks.
     *
     * @param name that it asks them for; may be empty unless their certificates are verified
     */
    public record Tls(boolean verified, String name) {}

    /** A port of a task, and its share of the requests. */
    public record Server(String task, String ip, int port, int weight, Duration responseTime) {
        @Override
        public String toString() {
            return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
        }
    }

    /** Whether a release divides the requests. */
    public boolean isDivided() {
        return servers.stream().anyMatch(server -> server.weight() != USUAL_WEIGHT);
    }

    /** The sum of the weights of its tasks. */
    public int weight() {
        return servers.stream().mapToInt(Server::weight).sum();
    }

    /** With other tasks. */
    public Route withServers(List<Server> others) {
        return new Route(name, service, port, rules, options, others);
    }
}
