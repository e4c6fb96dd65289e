package io.slipway.topology.network.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.SubordinateIds;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.resources.PortRange;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import io.slipway.topology.network.Tasks;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Outside;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import io.slipway.topology.network.plan.TeamMode;
import io.slipway.vips.nft.NftPath;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two agents configure real kernels, and real programs try them. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.CGROUPS})
@SlowTest
class AgentNetworkTest {
    private static final Party SHOP = new Party("shop", 70_000, true, true);
    /** Its id has the bit with which virtual IPs mark packets. */
    private static final Party BANK = new Party("bank", 90_000, true, true);

    private static final Party KAFKA = new Party("kafka", 70_001, false, false);
    private static final Party EDGE = new Party("edge", 70_002, false, false);
    /** Stands for the tasks that an admin runs without a confinement. */
    private static final Party TOOLS = new Party("tools", 0, false, false);

    private static final String MASTER = "198.51.100.10";

    @TempDir
    Path folder;

    private final List<Node> nodes = new ArrayList<>();
    private final List<Work> works = new ArrayList<>();
    private final List<Share> shares = new ArrayList<>();
    private Lab lab;
    private boolean wireguard;
    private int versions;
    private Outside outside = new Outside(TeamMode.OPEN, List.of());

    private volatile Consumer<String> afterProgram = _ -> {};

    private enum Kind {
        PROCESS,
        ON_HOST,
        CONTAINER
    }

    private record Node(Peer peer, Lab.Place place, AgentNetwork network) {}

    /** A task with a declared and an undeclared port. */
    private record Work(
            Party team,
            Kind kind,
            Node node,
            Lab.Place place,
            String declared,
            String undeclared,
            Consumer<AgentNetwork> announce) {
        Stream<String> targets() {
            return Stream.of(declared, undeclared).flatMap(one -> Stream.of("tcp:" + one, "udp:" + one));
        }

        String ip() {
            return undeclared.split(":", 2)[0];
        }
    }

    @BeforeEach
    void startAgents() throws IOException {
        lab = new Lab();
        for (int i = 1; i <= 2; i++) {
            String address = "198.51.100." + i;
            Lab.Place place = lab.host(address);
            String key = new Machine(
                            place,
                            Files.createDirectory(folder.resolve(address)).resolve("network.key"))
                    .publicKey();
            nodes.add(start(
                    new Peer(
                            address,
                            address,
                            5051,
                            Cidr.parse("10.200." + i + ".0/24"),
                            key,
                            List.of(new PortRange(31_000, 32_000))),
                    place));
        }
        apply(TeamMode.OPEN);
    }

    private Node start(Peer peer, Lab.Place place) {
        Programs programs = (input, command) -> {
            String output = place.run(input, command);
            afterProgram.accept(output);
            return output;
        };
        AgentNetwork network =
                new AgentNetwork(peer.host(), folder.resolve(peer.host()), programs, Clock.system(), EventLog.NONE);
        works.stream()
                .filter(work -> work.node().peer().equals(peer))
                .forEach(work -> work.announce().accept(network));
        network.recovered();
        return new Node(peer, place, network);
    }

    @AfterEach
    void stop() throws IOException {
        nodes.forEach(node -> node.network().close());
        lab.close();
    }

    private void apply(TeamMode mode) {
        apply(new NetworkPlan(
                new NetworkSettings(
                        true,
                        mode,
                        NetworkSettings.OFF.range(),
                        1500,
                        wireguard,
                        List.of(Cidr.parse("198.51.100.64/26")),
                        Optional.of(outside)),
                nodes.stream().map(Node::peer).toList(),
                List.of(MASTER),
                7070,
                List.of(SHOP, BANK, KAFKA, EDGE),
                List.copyOf(shares),
                List.of(EDGE.id()),
                List.of()));
    }

    private void apply(NetworkPlan plan) {
        String version = "v" + ++versions;
        nodes.forEach(node -> node.network().offer(plan, version));
        nodes.forEach(node -> Await.until("the plan", () -> {
            assertThat(report(node, false).faults()).isEmpty();
            return node.network().version().equals(version);
        }));
    }

    private static NodeReport report(Node node, boolean refusals) throws IOException {
        return node.network()
                .report(
                        new NodeReport.Question(
                                NetworkSettings.OFF, node.peer().address(), List.of(), List.of(), refusals),
                        Map.of(),
                        List.of());
    }

    private Work launch(int on, Party team, Kind kind) throws Exception {
        Node node = nodes.get(on);
        int port = 31_000 + works.size();
        String app = "/" + team.name() + "/a" + works.size();
        ContainerId id = new ContainerId("task-" + port);
        TaskInfo task = kind == Kind.PROCESS
                ? Tasks.process(app, team.uid(), port, Map.of())
                : Tasks.container(
                        app,
                        team.uid(),
                        port,
                        kind == Kind.ON_HOST ? ContainerInfo.Network.Mode.HOST : ContainerInfo.Network.Mode.BRIDGE);
        Await.get(node.network().admit(id, task, id.value()));
        Lab.Place place = switch (kind) {
            case PROCESS -> node.place().as(team.uid());
            case ON_HOST -> lab.inCgroup(node.place());
            case CONTAINER ->
                lab.container(node.place(), node.network().lease(id).orElseThrow(), port);
        };
        String own = node.network().lease(id).map(TaskNetworks.Lease::address).orElse("");
        long pid = lab.serve(place, own.isEmpty() ? port : 80, port - 20_000);
        String host = node.peer().address();
        Work work = new Work(
                team,
                kind,
                node,
                place,
                host + ":" + port,
                (own.isEmpty() ? host : own) + ":" + (port - 20_000),
                network -> network.running(id, task, id.value(), own, pid));
        work.announce().accept(node.network());
        works.add(work);
        return work;
    }

    private boolean reaches(Lab.Place from, String target) {
        return !lab.ask(from, List.of("tcp:" + target)).isEmpty();
    }

    private List<String> targets(Predicate<Work> which) {
        return works.stream().filter(which).flatMap(Work::targets).toList();
    }

    @Test
    void eachKindOfTaskReachesExactlyItsOwnTeam() throws Exception {
        for (Kind kind : Kind.values()) {
            for (int i = 0; i < 4; i++) {
                launch(i % 2, i < 2 ? SHOP : BANK, kind);
            }
        }
        apply(TeamMode.OPEN);
        List<String> all = targets(any -> true);
        works.forEach(work -> assertThat(lab.ask(work.place(), all).keySet())
                .as("open, from %s", work)
                .containsAll(all));
        apply(TeamMode.CLOSED);
        Map<Lab.Place, List<String>> expected = new LinkedHashMap<>();
        works.forEach(work ->
                expected.put(work.place(), targets(other -> other.team().equals(work.team()))));
        expected.put(
                works.get(4).place().as(BANK.uid()),
                targets(other -> other.team().equals(SHOP))); // a container can be any user
        expected.put(
                lab.host(MASTER),
                all.stream().filter(target -> target.contains(":198.")).toList());
        expected.put(
                lab.host("198.51.100.65"),
                all.stream().filter(target -> target.contains(":198.")).toList());
        Lab.Place outsider = lab.host("198.51.100.20");
        outsider.sh("ip route add 10.200.0.0/14 via 198.51.100.1");
        expected.put(outsider, List.of());
        Map<Lab.Place, CompletableFuture<Map<String, String>>> asked = new HashMap<>();
        expected.keySet()
                .forEach(from -> asked.put(
                        from,
                        CompletableFuture.supplyAsync(() -> lab.ask(from, all), work -> Daemons.start("ask", work))));
        expected.forEach((from, reached) -> assertThat(
                        Objects.requireNonNull(asked.get(from)).join().keySet())
                .as("closed, from %s", from)
                .containsExactlyInAnyOrderElementsOf(reached));
        assertThat(works).allMatch(work -> reaches(nodes.get(0).place(), work.declared()));
        assertThat(lab.ask(
                        works.get(0).place(),
                        List.of("tcp:127.0.0.1:31000", "tcp:127.0.0.1:31002", "tcp:127.0.0.1:11006")))
                .containsOnlyKeys("tcp:127.0.0.1:31000");
        assertThat(nodes)
                .allSatisfy(
                        node -> assertThat(node.network().health().problems()).isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"OPEN", "CLOSED"})
    void closedPortsLeaveMachinesOutsideOnlyWhatWasOpened(TeamMode teams) throws Exception {
        for (Kind kind : Kind.values()) {
            launch(0, KAFKA, kind);
        }
        Work edge = launch(0, EDGE, Kind.PROCESS);
        Work tool = launch(0, TOOLS, Kind.PROCESS);
        launch(0, SHOP, Kind.CONTAINER);
        Work far = launch(1, KAFKA, Kind.CONTAINER);
        Lab.Place host = nodes.get(0).place();
        lab.serve(host, 22, 31_999);
        List<String> all = Stream.concat(
                        targets(any -> true).stream().filter(target -> target.contains(":198.")),
                        Stream.of("tcp:198.51.100.1:22", "tcp:198.51.100.1:31999"))
                .toList();
        Lab.Place outsider = lab.host("198.51.100.20");
        outsider.sh("ip route add 198.51.100.2 via 198.51.100.1");
        host.sh("for device in all eth1; do echo 0 >/proc/sys/net/ipv4/conf/$device/send_redirects; done");
        apply(TeamMode.OPEN);
        assertThat(lab.ask(outsider, all).keySet()).containsAll(all);

        outside = new Outside(TeamMode.CLOSED, List.of());
        apply(teams);
        List<String> open = new ArrayList<>(List.of("tcp:198.51.100.1:22", "tcp:198.51.100.1:31999"));
        open.addAll(both(edge.undeclared(), tool.undeclared()));
        assertThat(lab.ask(outsider, all).keySet()).containsExactlyInAnyOrderElementsOf(open);
        List<String> ofKafka = all.stream()
                .filter(targets(work -> work.team().equals(KAFKA))::contains)
                .toList();
        for (Lab.Place inside : List.of(
                lab.host(MASTER),
                lab.host("198.51.100.65"),
                nodes.get(1).place(),
                far.place(),
                works.get(5).place(),
                edge.place())) {
            assertThat(lab.ask(inside, ofKafka).keySet()).as("from %s", inside).containsAll(ofKafka);
        }
        lab.serve(outsider, 8000, 8001);
        works.stream()
                .filter(work -> !work.equals(far))
                .forEach(work -> assertThat(lab.ask(work.place(), both("198.51.100.20:8000")))
                        .as("outwards from %s", work)
                        .hasSize(2));

        shares.add(new Share("/kafka/a0", 0, Share.OUTSIDE, 0, List.of(), false));
        shares.add(new Share("/kafka/a2", 0, Share.OUTSIDE, 0, List.of("80"), false));
        outside = new Outside(TeamMode.CLOSED, List.of(new PortRange(11_000, 11_001), new PortRange(31_005, 31_005)));
        apply(teams);
        open.addAll(both(
                works.get(0).declared(),
                works.get(2).declared(),
                works.get(0).undeclared(),
                works.get(1).undeclared()));
        open.addAll(teams == TeamMode.OPEN ? both(works.get(5).declared()) : List.of());
        assertThat(lab.ask(outsider, all).keySet()).containsExactlyInAnyOrderElementsOf(open);
    }

    private static List<String> both(String... places) {
        return Stream.of(places)
                .flatMap(one -> Stream.of("tcp:" + one, "udp:" + one))
                .toList();
    }

    @Test
    void watchedPortsListTheirClientsOutsideAndAPublicAgentStaysOpen() throws Exception {
        Node second = nodes.get(1);
        Peer peer = second.peer();
        nodes.set(
                1,
                new Node(
                        new Peer(peer.host(), peer.address(), peer.port(), peer.subnet(), peer.key(), List.of()),
                        second.place(),
                        second.network()));
        Work process = launch(0, KAFKA, Kind.PROCESS);
        Work container = launch(0, KAFKA, Kind.CONTAINER);
        Work onPublic = launch(1, KAFKA, Kind.CONTAINER);
        Lab.Place outsider = lab.host("198.51.100.20");
        apply(TeamMode.OPEN);
        Callable<Boolean> earlier = lab.hold(outsider, process.declared());
        assertThat(earlier.call()).isTrue();

        outside = Outside.WATCHED;
        apply(TeamMode.OPEN);
        CompletableFuture<Boolean> whileListed = new CompletableFuture<>();
        // A client that connects between the listing of the set and its cleaning must not be lost.
        afterProgram = output -> {
            if (output.contains("\"198.51.100.20\"") && !whileListed.isDone()) {
                whileListed.complete(reaches(outsider, container.declared()));
            }
        };
        assertThat(List.of(
                        earlier.call(),
                        Await.get(whileListed),
                        reaches(outsider, onPublic.declared()),
                        reaches(onPublic.place(), process.declared()),
                        reaches(container.place(), process.declared())))
                .containsOnly(true);
        Await.until(
                "both to be listed", () -> report(nodes.get(0), true).refusals().size() >= 2);
        assertThat(report(nodes.get(0), true).refusals())
                .allMatch(one -> one.sender() == Party.OUTSIDE && one.source().equals("198.51.100.20"))
                .extracting(NodeReport.Refusal::path)
                .containsExactlyInAnyOrder("/kafka/a0", "/kafka/a1");
        assertThat(report(nodes.get(1), true).refusals()).isEmpty();

        outside = new Outside(TeamMode.CLOSED, List.of());
        apply(TeamMode.OPEN);
        assertThat(List.of(
                        earlier.call(),
                        reaches(outsider, container.declared()),
                        reaches(outsider, onPublic.declared())))
                .containsExactly(false, false, true);
    }

    /** As for a port of a Compose file that agents do not offer. */
    @Test
    void aPortThatOnlyTheEnginePublishesNeedsItsLabel() throws Exception {
        outside = new Outside(TeamMode.CLOSED, List.of());
        apply(TeamMode.OPEN);
        Node node = nodes.get(0);
        for (int port : List.of(2500, 2501)) {
            ContainerId id = new ContainerId("task-" + port);
            TaskInfo task = Tasks.unbooked("/kafka/mail", 80, Map.of("SLIPWAY_PUBLIC", String.valueOf(port == 2500)));
            Await.get(node.network().admit(id, task, id.value()));
            lab.serve(lab.container(node.place(), node.network().lease(id).orElseThrow(), port), 80, 81);
        }
        List<String> all = both("198.51.100.1:2500", "198.51.100.1:2501");
        assertThat(lab.ask(lab.host(MASTER), all)).hasSize(4);
        assertThat(lab.ask(lab.host("198.51.100.20"), all)).containsOnlyKeys(both("198.51.100.1:2500"));
    }

    @Test
    void theStepsOfAnImageBuildCountAsTheirTeam() throws Exception {
        for (int i = 0; i < 4; i++) {
            launch(i % 2, i < 2 ? SHOP : BANK, Kind.PROCESS);
        }
        apply(TeamMode.CLOSED);
        Lab.Place host = nodes.get(0).place();
        for (Party team : List.of(SHOP, BANK)) {
            SubordinateIds ids = SubordinateIds.of(team.uid()).orElseThrow();
            int port = team.equals(SHOP) ? 12_000 : 12_002;
            lab.serve(host.as(ids.first() + 1000), port, port + 1);
            for (long id : List.of(ids.first(), ids.last())) {
                assertThat(lab.ask(host.as(id), targets(any -> true)).keySet())
                        .containsExactlyInAnyOrderElementsOf(
                                targets(work -> work.team().equals(team)));
            }
            assertThat(works.stream().filter(work -> reaches(work.place(), "198.51.100.1:" + port)))
                    .contains(works.get(team.equals(SHOP) ? 0 : 2))
                    .allMatch(work -> work.team().equals(team));
        }
    }

    @Test
    void switchingKeepsOpenConnectionsAndListsThemButTheEndOfAShareCutsItsOwn() throws Exception {
        Work client = launch(0, SHOP, Kind.PROCESS);
        Work server = launch(1, BANK, Kind.PROCESS);
        Work colleague = launch(0, BANK, Kind.PROCESS);
        Callable<Boolean> earlier = lab.hold(client.place(), server.declared());
        assertThat(earlier.call()).isTrue();
        apply(TeamMode.REPORT);
        assertThat(earlier.call()
                        && reaches(client.place(), server.declared())
                        && reaches(colleague.place(), server.declared()))
                .isTrue();
        Await.until(
                "both to be listed",
                () -> !report(nodes.get(0), true).refusals().isEmpty()
                        && !report(nodes.get(1), true).refusals().isEmpty());
        assertThat(report(nodes.get(0), true).refusals())
                .singleElement()
                .matches(one -> one.sender() == SHOP.id()
                        && one.port() == 31_001
                        && one.path().isEmpty());
        assertThat(report(nodes.get(1), true).refusals())
                .singleElement()
                .matches(one -> one.sender() == SHOP.id() && one.path().equals("/bank/a1"));

        shares.add(new Share("/bank/a1", BANK.id(), "shop", SHOP.id(), List.of("main"), false));
        apply(TeamMode.CLOSED);
        Callable<Boolean> shared = lab.hold(client.place(), server.declared());
        Callable<Boolean> own = lab.hold(colleague.place(), server.declared());
        assertThat(List.of(earlier.call(), shared.call(), own.call(), reaches(client.place(), colleague.declared())))
                .containsExactly(true, true, true, false);
        shares.clear();
        apply(TeamMode.CLOSED);
        assertThat(shared.call()).isFalse();

        apply(NetworkPlan.OFF);
        assertThat(List.of(earlier.call(), own.call(), reaches(client.place(), server.declared())))
                .containsOnly(true);
        assertThat(nodes.get(0).place().sh("ip link; ip rule; ip route show table all; nft list ruleset"))
                .doesNotContain("slip", "4799:", "10.200");
    }

    @Test
    void whatIsRemovedReturnsAlsoAfterARestartWithoutMasters() throws Exception {
        Work client = launch(0, SHOP, Kind.CONTAINER);
        Work own = launch(1, SHOP, Kind.CONTAINER);
        Work other = launch(1, BANK, Kind.CONTAINER);
        Work process = launch(0, SHOP, Kind.PROCESS);
        apply(TeamMode.CLOSED);
        Callable<Boolean> open = lab.hold(client.place(), own.undeclared());
        assertThat(open.call()).isTrue();
        Node second = nodes.get(1);
        for (String damage : List.of(
                "nft flush set inet slipnet closed_addresses",
                "nft flush table inet slipnet; ip link set slipvx down",
                "nft delete table inet slipnet; ip link delete slipvx")) {
            second.place().sh(damage);
            Await.until(
                    "the repair of " + damage,
                    () -> report(second, true).faults().isEmpty()
                            && reaches(client.place(), own.undeclared())
                            && !reaches(client.place(), other.undeclared()));
        }
        assertThat(second.network().health().problems())
                .extracting(Problem::kind)
                .containsExactly("network-repaired");

        Node first = nodes.get(0);
        first.network().close();
        assertThat(open.call()).isTrue();
        first.place().sh("nft delete table inet slipnet");
        assertThat(reaches(process.place(), other.declared()) || reaches(client.place(), other.undeclared()))
                .as("a sender without rules gains nothing")
                .isFalse();
        first.place().sh("ip link delete slipvx");
        nodes.set(0, start(first.peer(), first.place()));
        Await.until("the saved plan", () -> reaches(process.place(), own.declared()));
        assertThat(reaches(process.place(), other.declared())).isFalse();
    }

    @Test
    void aBrokenTunnelLeavesSshAndTheMastersAlone() throws Exception {
        Work server = launch(1, BANK, Kind.PROCESS);
        lab.serve(nodes.get(1).place(), 2222, 5051);
        apply(TeamMode.CLOSED);
        nodes.get(1)
                .place()
                .sh(
                        "nft 'table ip wall { chain c { type filter hook input priority 0; udp dport 4799 counter drop; }; }'");
        lab.ask(nodes.get(0).place().as(SHOP.uid()), List.of("udp:198.51.100.2:4799"));
        assertThat(nodes.get(1).place().sh("nft list table ip wall"))
                .as("a task cannot send to the tunnel's port")
                .contains("packets 0 ");
        assertThat(lab.ask(nodes.get(0).place(), List.of("tcp:198.51.100.2:2222", "tcp:198.51.100.2:5051")))
                .hasSize(2);
        assertThat(reaches(lab.host(MASTER), server.declared())).isTrue();
    }

    @Test
    void aVirtualIpForAllPortsKeepsTheClientsAddressAndItsTeam() throws Exception {
        Work client = launch(0, SHOP, Kind.CONTAINER);
        List<Work> servers = List.of(
                client,
                launch(0, SHOP, Kind.CONTAINER),
                launch(1, SHOP, Kind.CONTAINER),
                launch(1, BANK, Kind.CONTAINER));
        apply(TeamMode.CLOSED);
        NftPath vips = new NftPath("vips", nodes.get(0).place());
        List<String> both = List.of("tcp:11.1.1.1:80", "udp:11.1.1.1:80");
        for (Work server : servers) {
            Vip vip = new Vip(
                    "db",
                    "11.1.1.1",
                    Vip.ANY,
                    0,
                    "/db",
                    List.of(new Backend("t", server.ip(), 0, Backend.State.READY)));
            vips.apply(new VipTable(VipTable.EMPTY.vips().with(vip.key(), vip), List.of()));
            int answers = server.team().equals(SHOP) ? 2 : 0;
            assertThat(lab.ask(client.place(), both).values())
                    .as("to %s", server)
                    .hasSize(answers)
                    .allMatch(seen -> server.equals(client) || seen.equals(client.ip()));
            assertThat(lab.ask(nodes.get(0).place().as(SHOP.uid()), both)).hasSize(answers);
            assertThat(lab.hold(nodes.get(0).place(), "11.1.1.1:80").call()).isTrue();
            assertThat(vips.usage()).extracting(usage -> usage.open()).containsExactly(1L);
        }
    }

    @Test
    @Needs(Need.WIREGUARD)
    void wireGuardCarriesTheTunnelAndCanBeSwitchedUnderAConnection() throws Exception {
        Work client = launch(0, SHOP, Kind.CONTAINER);
        Work own = launch(1, SHOP, Kind.CONTAINER);
        launch(1, SHOP, Kind.PROCESS);
        launch(1, BANK, Kind.CONTAINER);
        apply(TeamMode.CLOSED);
        Callable<Boolean> open = lab.hold(client.place(), own.undeclared());
        assertThat(open.call()).isTrue();
        Machine machine = new Machine(nodes.get(0).place(), folder.resolve("key"));
        assertThat(machine.obstacleToWireguard()).isEmpty();
        assertThat(new Machine(nodes.get(0).place().as(SHOP.uid()), folder.resolve("key"))
                        .obstacleToWireguard()
                        .orElseThrow())
                .contains("TUN");
        wireguard = true;
        apply(TeamMode.CLOSED);
        nodes.get(1)
                .place()
                .sh(
                        "nft 'table ip plain { chain c { type filter hook prerouting priority -500; iifname eth1 th dport != 4798 counter; }; }'");
        Await.until("the handshake", () -> reaches(client.place(), own.undeclared()));
        assertThat(open.call()).isTrue();
        assertThat(lab.ask(client.place(), targets(any -> true)).keySet())
                .containsExactlyInAnyOrderElementsOf(targets(work -> work.team().equals(SHOP)));
        assertThat(nodes.get(1).place().sh("nft list table ip plain")).contains("packets 0 ");
        wireguard = false;
        apply(TeamMode.CLOSED);
        assertThat(open.call()).isTrue();
        assertThat(nodes.get(0).place().sh("ip link; ip rule")).doesNotContain("slipwg", "4798:");
    }
}
