package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The container network, closed teams and shares: {@code /slipway/v1/network}. Thread-safe. */
public final class Network {
    private static final String PATH = "/slipway/v1/network";

    private final ApiClient api;

    Network(ApiClient api) {
        this.api = api;
    }

    /**
     * The settings, and the shares that the caller may see.
     *
     * @param allPorts whether short names have all ports, as with {@code slipway up}
     * @param teams {@code open}, {@code report} or {@code closed}
     * @param ports the same for machines outside the cluster; empty from masters that cannot close them
     */
    public record Status(
            boolean containers,
            boolean allPorts,
            String teams,
            @OmitEmpty String ports,
            List<String> openPorts,
            String range,
            int mtu,
            boolean wireguard,
            List<String> trusted,
            int agents,
            List<Share> shares,
            List<String> warnings)
            implements JsonRecord {}

    /** A share. It is not in effect if its label means a team that has been removed. */
    public record Share(String path, String with, List<String> ports, boolean byLabel, boolean inEffect) {}

    /**
     * What an admin changes. All that it does not name stays.
     *
     * @param ports the mode for machines outside the cluster
     * @param openPorts all ports that are open to those on every agent, such as 8443 or 9000-9010
     * @param force whether to go on although connections or apps would suffer
     */
    public record Update(
            Optional<Boolean> containers,
            Optional<String> teams,
            Optional<String> range,
            Optional<Integer> mtu,
            Optional<Boolean> wireguard,
            Optional<List<String>> trusted,
            Optional<String> ports,
            Optional<List<String>> openPorts,
            @OmitEmpty boolean force)
            implements JsonRecord {
        /** Returns a change of the switches alone. */
        public static Update ofModes(
                Optional<Boolean> containers, Optional<String> teams, Optional<String> ports, boolean force) {
            return new Update(
                    containers,
                    teams,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    ports,
                    Optional.empty(),
                    force);
        }
    }

    /**
     * The request that shares a path, or ends that.
     *
     * @param with names of teams, {@code ALL} or {@code OUTSIDE}
     * @param ports names or numbers; none for all
     */
    public record ShareChange(
            List<String> with,
            List<String> ports,
            @OmitEmpty boolean remove) implements JsonRecord {}

    /**
     * The network of one agent.
     *
     * @param current whether it has applied the settings
     */
    public record Agent(String host, String subnet, int containers, boolean current, List<String> problems)
            implements JsonRecord {}

    /** The networks of all agents. */
    public record Agents(List<Agent> nodes) {}

    /**
     * The verdict about one port of one task.
     *
     * @param port 0 for all that it does not declare
     * @param fix a command, or empty
     */
    public record Way(String to, String node, int port, String address, boolean reaches, String reason, String fix) {}

    /**
     * The verdicts about a target, which is reached if a port of each task is.
     *
     * @param routed whether a load balancer has a route to one of the ports, which is for all clients
     */
    public record Check(String from, String to, boolean reaches, boolean routed, List<Way> ways)
            implements JsonRecord {}

    /** Connections that were refused, or would be. */
    public record Refused(
            String from, String source, String to, int port, String protocol, String node, Instant last, String fix) {}

    /** The refused connections, and the hosts whose agents did not send theirs. */
    public record Refusals(String teams, @OmitEmpty String ports, List<Refused> refusals, List<String> unanswered)
            implements JsonRecord {}

    /** Returns the settings, and the shares that the caller may see. */
    public Status status() {
        return api.get(PATH, Status.class);
    }

    /** Changes the settings, and returns the {@link #status} once the agents have followed. */
    public Status change(Update update) {
        return api.send("PATCH", PATH, update.json(), Status.class);
    }

    /** Returns each agent's subnet and problems. With {@code probe} they send packets of the full size first. */
    public List<Agent> nodes(boolean probe) {
        return api.get(PATH + "/nodes?probe=" + probe, Agents.class).nodes();
    }

    /** Returns the connections that closed teams or ports have refused, or would refuse. */
    public Refusals refusals() {
        return api.get(PATH + "/refusals", Refusals.class);
    }

    /**
     * Returns whether a path, a team or {@code OUTSIDE} reaches a target such as {@code /bank/db:5432}, and why.
     */
    public Check check(String from, String to) {
        return api.get(PATH + "/check?from=" + Paths.value(from) + "&to=" + Paths.value(to), Check.class);
    }

    /** Lets teams connect to these ports of a path, or to all if none is named. Returns the {@link #status}. */
    public Status share(String path, List<String> teams, List<String> ports) {
        return send(path, new ShareChange(teams, ports, false));
    }

    /** Ends a share, or that of these ports, and its connections. Returns the {@link #status}. */
    public Status unshare(String path, List<String> teams, List<String> ports) {
        return send(path, new ShareChange(teams, ports, true));
    }

    private Status send(String path, ShareChange change) {
        return api.send(
                "POST",
                Stream.of(path.split("/", -1))
                        .filter(part -> !part.isEmpty())
                        .map(Paths::segment)
                        .collect(Collectors.joining("/", PATH + "/shares/", "")),
                change.json(),
                Status.class);
    }
}
