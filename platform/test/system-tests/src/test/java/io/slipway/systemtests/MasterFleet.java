package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Ports;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three masters and some agents as processes, on loopback or each on its own {@link Host}. Masters are counted from 0,
 * their ids are m1 to m3; agents too, their hosts are a1 and so on. The attribute {@code side} of the agents is left
 * and right in turn.
 */
final class MasterFleet implements AutoCloseable {
    static final String TOKEN = "0123456789abcdef0123456789abcdef";
    static final int SIZE = 3;
    private static final Duration SOON = Duration.ofMinutes(4);

    private final Path folder;
    private final Site site;
    private final Map<Integer, String> taskPorts = new HashMap<>();
    private final Map<String, String> more;
    private final List<Integer> doorPorts;
    private final List<Integer> logPorts;
    private final List<RoleProcess> masters = new ArrayList<>();
    private final List<RoleProcess> agents = new ArrayList<>();

    /** Where the processes run. */
    interface Site {
        /** Everything on loopback. */
        Site LOOPBACK = new Site() {
            @Override
            public String address(String name) {
                return name.startsWith("m") ? "127.0.0.1" : "127.0.0." + (1 + Integer.parseInt(name.substring(1)));
            }

            @Override
            public int port(String address, int usual) {
                return Ports.free();
            }

            @Override
            public Host host(String name) {
                return null;
            }
        };

        /** The address of master m1 or agent a1, and so on. */
        String address(String name);

        /** A port there that is free. */
        int port(String address, int usual);

        /** The host; null on loopback. */
        Host host(String name);
    }

    /** Two agents, everything on loopback. */
    MasterFleet(Path folder) {
        this(folder, Site.LOOPBACK, 2, Map.of("ping-interval", "1s", "max-pings", "120"));
    }

    /** @param more settings of the masters */
    MasterFleet(Path folder, Site site, int agentCount, Map<String, String> more) {
        this(folder, site, agentCount, more, "cpus:2;mem:256;disk:256");
    }

    MasterFleet(Path folder, Site site, int agentCount, Map<String, String> more, String resources) {
        this.folder = folder;
        this.site = site;
        this.more = more;
        doorPorts = ports(7070);
        logPorts = ports(7071);
        String members = IntStream.range(0, SIZE).mapToObj(this::member).collect(Collectors.joining(","));
        for (int index = 0; index < SIZE; index++) {
            masters.add(master(index, "master-" + index, Map.of("members", members)));
        }
        for (int index = 0; index < agentCount; index++) {
            agents.add(agent(index, resources));
        }
    }

    /** Four agents on loopback, with room for Kafka, Cassandra or Spark. */
    static MasterFleet forDataServices(Path folder) {
        return new MasterFleet(folder, Site.LOOPBACK, 4, Map.of(), "cpus:4;mem:6144;disk:10000");
    }

    private List<Integer> ports(int usual) {
        return IntStream.range(0, SIZE)
                .mapToObj(index -> site.port(site.address(id(index)), usual))
                .toList();
    }

    /** The master's entry in the option {@code members}. */
    String member(int index) {
        return id(index) + "@" + site.address(id(index)) + ":" + logPorts.get(index);
    }

    static String id(int index) {
        return "m" + (index + 1);
    }

    static String agentName(int index) {
        return "a" + (index + 1);
    }

    /** Creates a master's process without starting it. */
    RoleProcess master(int index, String name, Map<String, String> special) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("role", "master");
        settings.put("host", site.address(id(index)));
        settings.put("port", String.valueOf(doorPorts.get(index)));
        settings.put("join-token", TOKEN);
        settings.put("member-id", id(index));
        settings.put("members", member(index));
        settings.putAll(more);
        settings.putAll(special);
        return new RoleProcess("master", folder, name, settings).on(Optional.ofNullable(site.host(id(index))));
    }

    private RoleProcess agent(int index, String resources) {
        String address = site.address(agentName(index));
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("role", "agent");
        settings.put("host", address);
        settings.put("port", String.valueOf(site.port(address, 5051)));
        settings.put("masters", String.join(",", urls()));
        settings.put("join-token", TOKEN);
        settings.put("resources", resources + ";" + taskPorts.computeIfAbsent(index, any -> Ports.forTasks()));
        settings.put("attributes", "side:" + (index % 2 == 0 ? "left" : "right"));
        if (site.host(agentName(index)) != null) {
            settings.put("control-groups", "false"); // the host's end would leave them behind
        }
        return new RoleProcess("agent", folder, "agent-" + index, settings)
                .on(Optional.ofNullable(site.host(agentName(index))));
    }

    /** For tests in which agents have to meet a limit of the masters. Their tasks get that priority too. */
    void favourAgents() {
        agents.forEach(RoleProcess::favour);
    }

    /** Starts all and waits until a master leads and the agents have registered with it. */
    void start() {
        masters.forEach(RoleProcess::launch);
        masters.forEach(RoleProcess::awaitServing);
        agents.forEach(RoleProcess::launch);
        agents.forEach(RoleProcess::awaitServing);
        awaitAgents();
    }

    RoleProcess master(int index) {
        return masters.get(index);
    }

    RoleProcess agent(String name) {
        return agents.get(Integer.parseInt(name.substring(1)) - 1);
    }

    RoleProcess agentAt(String address) {
        return agent(agentNames().stream()
                .filter(name -> site.address(name).equals(address))
                .findFirst()
                .orElseThrow());
    }

    List<String> agentNames() {
        return IntStream.range(0, agents.size())
                .mapToObj(MasterFleet::agentName)
                .toList();
    }

    /** Replaces a master's process. */
    void replace(int index, RoleProcess by) {
        masters.set(index, by);
    }

    String url(int index) {
        return "http://" + site.address(id(index)) + ":" + doorPorts.get(index);
    }

    List<String> urls() {
        return IntStream.range(0, SIZE).mapToObj(this::url).toList();
    }

    /** A master's front door. */
    Slipway frontDoor(int index) {
        return Slipway.at(url(index));
    }

    /** Runs a command with the addresses of all masters. */
    Slipway.Outcome cli(String... arguments) {
        return Slipway.run(Map.of("SLIPWAY_URL", String.join(",", urls())), Duration.ofMinutes(4), arguments);
    }

    /** Runs a command that may take long and must succeed. */
    Slipway.Outcome run(String... arguments) {
        Slipway.Outcome outcome =
                Slipway.run(Map.of("SLIPWAY_URL", String.join(",", urls())), Duration.ofMinutes(12), arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome;
    }

    /** Kills the leader, waits for the next one, and starts the killed master again. */
    void failOver() {
        int killed = awaitLeader();
        master(killed).kill();
        Slipway.await(
                "another leader",
                SOON,
                () -> leader().filter(next -> next != killed).orElse(null));
        master(killed).start();
        awaitAgents();
    }

    List<String> masterNames() {
        return IntStream.range(0, SIZE).mapToObj(MasterFleet::id).toList();
    }

    /** The leader, as reported by a running master. */
    int awaitLeader() {
        return Slipway.await("a leader", SOON, () -> leader().orElse(null));
    }

    /** The leader, as reported by a running master that is none of these. */
    Optional<Integer> leader(Integer... not) {
        for (int index = 0; index < SIZE; index++) {
            if (masters.get(index).isAlive() && !List.of(not).contains(index)) {
                try {
                    HttpResponse<String> answer = frontDoor(index).get("/v2/leader");
                    if (answer.statusCode() == 200) {
                        String address = Slipway.JSON
                                .readTree(answer.body())
                                .path("leader")
                                .asText();
                        return Optional.of(urls().indexOf("http://" + address));
                    }
                } catch (UncheckedIOException | com.fasterxml.jackson.core.JsonProcessingException e) {
                    continue; // it is starting
                }
            }
        }
        return Optional.empty();
    }

    /** A running master that is none of these. */
    int other(Integer... not) {
        return IntStream.range(0, SIZE)
                .filter(index ->
                        !List.of(not).contains(index) && masters.get(index).isAlive())
                .findFirst()
                .orElseThrow();
    }

    void awaitAgents() {
        Slipway.await("the agents", SOON, () -> activeAgents(frontDoor(awaitLeader())) == agents.size() ? true : null);
    }

    /** The number of connected agents that this master reports; -1 if it does not respond. */
    int activeAgents(Slipway frontDoor) {
        int active = 0;
        try {
            for (JsonNode agent : frontDoor.json("/mesos/slaves").path("slaves")) {
                active += agent.path("active").asBoolean() ? 1 : 0;
            }
        } catch (AssertionError | UncheckedIOException e) {
            return -1; // the leader is just changing
        }
        return active;
    }

    /** The output of all processes. */
    String output() {
        return masters.stream().map(RoleProcess::output).collect(Collectors.joining("\n--------\n"));
    }

    @Override
    public void close() {
        agents.forEach(RoleProcess::close);
        masters.forEach(RoleProcess::close);
        TaskProcesses.endAllBelow(folder);
    }
}
