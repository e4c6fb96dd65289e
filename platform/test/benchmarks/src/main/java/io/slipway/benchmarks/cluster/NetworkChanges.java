package io.slipway.benchmarks.cluster;

import io.slipway.agent.session.HttpAgentGateway;
import io.slipway.benchmarks.Arguments;
import io.slipway.benchmarks.Result;
import io.slipway.benchmarks.UpProcess;
import io.slipway.http.AuthorizedTransport;
import io.slipway.http.BearerToken;
import io.slipway.http.FeedFollower;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.json.Json;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.PortRange;
import io.slipway.resources.Resources;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.text.ShortNames;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.topology.network.agent.AgentNetwork;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import io.slipway.topology.network.plan.TeamMode;
import io.slipway.vips.NodeVips;
import io.slipway.vips.copy.VipChanges;
import io.slipway.vips.copy.VipCopy;
import io.slipway.vips.nft.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The time until a change of the container network is in the kernel of one node, and all other nodes have received it.
 * The master is a process of its own; the agents are simulated. It must run in a network namespace of its own.
 */
public final class NetworkChanges {
    private static final String SECRET = "0123456789abcdef0123456789abcdef";
    private static final BearerToken TOKEN = new BearerToken(SECRET);
    private static final int INSTANCES = 10;
    private static final int WARM_UP = 10;
    private static final int TEAMS = 50;

    private final Closers closers;
    private final Path folder;
    private final int agents;
    private final int rounds;

    private NetworkChanges(Closers closers, Path folder, Arguments given) {
        this.closers = closers;
        this.folder = folder;
        this.agents = given.number(0);
        this.rounds = given.number(1);
    }

    /** Runs it. Arguments: {@code [--json] [agents (500)] [rounds (40)] [apps (1000)]}. */
    public static void main(String[] arguments) throws IOException {
        Arguments given = Arguments.of(arguments, 500, 40, 1000);

        Path folder = Files.createTempDirectory("slipway-network");
        try (Closers closers = new Closers()) {
            NetworkChanges benchmark = new NetworkChanges(closers, folder, given);
            double slowest = Math.max(benchmark.health(given.number(2)), benchmark.plans(given.number(2) * INSTANCES));
            new Result("a change is in effect, p95", slowest, "ms", "the aim", 1000).print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    /** From an agent's report about a container's health until its short name follows. */
    private double health(int apps) throws IOException {
        URI url = URI.create(closers.add("master", UpProcess.master(folder.resolve("master"), SECRET))
                .url());
        HttpTransport master = new NetworkTransport(url);
        ThreadEventLoop sessions = closers.add("sessions", ControlPlane.loop("sessions"));
        Fleet fleet = closers.add("fleet", new Fleet());
        fleet.reaches(new HttpAgentGateway(
                List.of(url), Optional.of(TOKEN), any -> master, sessions, Ids.secure(), Optional.empty()));
        fleet.giveAddresses();
        fleet.answerHealthChecks(agents);
        fleet.start(agents, "cpus:100;mem:100000");
        Waiting.until("all agents are in", () -> fleet.registered() == agents);
        Rotation.call(
                master,
                HttpRequest.json(
                        "PUT",
                        "/v2/apps",
                        IntStream.range(0, apps)
                                .mapToObj(number -> """
            {"id": "/g%d/a%d", "cmd": "serve", "cpus": 1, "mem": 16, "instances": %d, "portDefinitions": [],
             "healthChecks": [{"protocol": "COMMAND", "command": {"value": "true"}, "maxConsecutiveFailures": 0}]}
            """.formatted(number % TEAMS, number, INSTANCES))
                                .collect(Collectors.joining(",", "[", "]"))));
        Waiting.until("all tasks run", () -> fleet.started() == apps * INSTANCES);
        fleet.health(any -> true, true);
        Waiting.untilSeen(
                "all tasks are healthy",
                () -> Rotation.call(master, HttpRequest.get("/v2/deployments")).isEmpty());
        String task = Rotation.call(master, HttpRequest.get("/v2/apps/g0/a0/tasks"))
                .at("/tasks/0/id")
                .asText();

        HttpTransport asNode = new AuthorizedTransport(
                master, TOKEN.addTo(Headers.NONE).first("Authorization").orElseThrow());
        NodeVips vips = closers.add(
                "node",
                NodeVips.start(
                        new NodeVips.Config(NodeVips.Mode.NFTABLES, folder.resolve("vips.json"), "vips", false),
                        Programs.SYSTEM,
                        Clock.system()));
        closers.add("copy", VipCopy.start(() -> List.of(() -> asNode), vips::offer));
        List<Bystander> others =
                Stream.generate(Bystander::new).limit(agents - 1L).toList();
        for (Bystander other : others) {
            closers.add("bystander", new FeedFollower("bystander", () -> List.of(() -> asNode), other));
            Waiting.until("it has the table", () -> !other.version.isEmpty());
        }
        return measure("the health of a container", round -> {
            String before = others.get(0).version;
            fleet.health(task::equals, round % 2 == 1);
            return () -> vips.health().healthy()
                    && others.stream().noneMatch(other -> other.version.equals(before))
                    && vips.applied()
                            .flatMap(table -> table.named("a0.g0" + ShortNames.SUFFIX))
                            .filter(vip -> vip.serving().size() == INSTANCES - 1 + round % 2)
                            .isPresent();
        });
    }

    /** From the arrival of a plan until it is in the kernel, which has the virtual IPs too. */
    private double plans(int tasks) {
        AgentNetwork network =
                closers.add("network", new AgentNetwork("0", folder, Programs.SYSTEM, Clock.system(), EventLog.NONE));
        List<Cidr> subnets = NetworkSettings.OFF.range().subnets().toList();
        List<Peer> peers = IntStream.rangeClosed(0, agents)
                .mapToObj(i -> new Peer(
                        String.valueOf(i),
                        Cidr.parse("10.0.0.0/8").address(i + 1),
                        5051,
                        subnets.get(i),
                        "A".repeat(43) + "=",
                        List.of(new PortRange(31_000, 32_000))))
                .toList();
        List<Party> teams = IntStream.range(0, TEAMS)
                .mapToObj(i -> new Party("g" + i, Party.FIRST_UID + i, true, true))
                .toList();
        for (int i = 0; i < Math.min(250, tasks / agents); i++) {
            TaskInfo task = new TaskInfo(
                    "a",
                    new TaskId("g0_a@" + i),
                    new AgentId("S0"),
                    Resources.parse("ports:[%1$d-%1$d]".formatted(31_000 + i)),
                    CommandInfo.NONE,
                    List.of(),
                    null,
                    null,
                    null,
                    Map.of(),
                    "*");
            network.running(
                    new ContainerId("c" + i), task, "c" + i, subnets.get(0).address(2 + i), 0);
        }
        network.recovered();
        return measure("a share and a node, from the plan's arrival", round -> {
            Party guest = teams.get(1 + round % 2);
            network.offer(
                    new NetworkPlan(
                            NetworkSettings.OFF.with(true, TeamMode.CLOSED),
                            peers.subList(0, agents + round % 2),
                            List.of(),
                            7070,
                            teams,
                            List.of(new Share("/g0", teams.get(0).id(), guest.name(), guest.id(), List.of(), false)),
                            List.of(),
                            List.of()),
                    "v" + round);
            return () -> network.version().equals("v" + round);
        });
    }

    private double measure(String what, IntFunction<BooleanSupplier> change) {
        Random random = new Random(1);
        double[] times = new double[rounds];
        for (int round = 0; round < WARM_UP + rounds; round++) {
            Pause.unlessInterrupted(Duration.ofMillis(random.nextInt(500)));
            times[Math.max(0, round - WARM_UP)] = Waiting.until(what, change.apply(round));
        }
        Arrays.sort(times);
        double p95 = times[(rounds * 95 + 99) / 100 - 1];
        System.out.printf(Locale.ROOT, "%s: median %.0f ms, p95 %.0f ms%n", what, Result.median(times), p95);
        return p95;
    }

    /** A node that fetches each change, and keeps only its version. */
    private static final class Bystander implements FeedFollower.Copy {
        private volatile String version = "";

        @Override
        public HttpRequest request() {
            return HttpRequest.get(VipChanges.PATH + "?since=" + version);
        }

        @Override
        public void accept(byte[] page) {
            version = Json.parse(page).path("version").asText();
        }
    }
}
