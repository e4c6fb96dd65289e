package io.slipway.topology.network.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.endpoints.AppEndpoints;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.paths.Started;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.SlowTest;
import io.slipway.topology.network.Tasks;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import io.slipway.topology.network.plan.TeamMode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader with agents that answer as the test says. */
class NetworkApiTest implements Surroundings {
    private static final Party SHOP = new Party("shop", 70_000, true, true);
    private static final Party BANK = new Party("bank", 70_001, true, true);
    private static final Party EDGE = new Party("edge", 70_002, false, false);
    private static final Party MONITORING = new Party("monitoring", 70_003, false, false);

    private final MemoryDisk disk = new MemoryDisk();
    private final ThreadEventLoop loop = new ThreadEventLoop("test", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
    private final List<String> hosts = new CopyOnWriteArrayList<>(List.of("10.0.0.1", "10.0.0.2"));
    private final List<Party> parties = new CopyOnWriteArrayList<>(List.of(SHOP, BANK, EDGE, MONITORING));
    private final List<TeamMode> modes = new CopyOnWriteArrayList<>();
    private volatile PersistentMap<PathId, AppEndpoints> apps = PersistentMap.of();
    private volatile Map<String, String> silent = Map.of();
    private volatile List<NodeReport.Refusal> refusals = List.of();
    private volatile boolean confines = true;
    private volatile int containers;
    private volatile boolean slow;
    private final AtomicInteger missed = new AtomicInteger();
    private MemoryLog log;
    private ClusterNetwork network;
    private Started api;

    @BeforeEach
    void start() {
        ComponentContext context = new ComponentContext(loop, Ids.secure(), new Metrics());
        log = MemoryLog.single(disk);
        network = new ClusterNetwork(context, log, this);
        api = NetworkApi.start(
                context,
                network,
                id -> CompletableFuture.completedFuture(
                        Optional.of(request -> CompletableFuture.completedFuture(report(id)))),
                () -> false);
        log.start();
        Await.until("the first plan", () -> !network.version().isEmpty());
    }

    @AfterEach
    void stop() throws Exception {
        api.close().close();
        loop.close();
    }

    private HttpResponse report(String id) {
        modes.add(network.settings().teams());
        boolean first = id.equals("S1");
        if (first && missed.getAndDecrement() > 0) {
            return HttpResponse.message(503, "busy");
        }
        return HttpResponse.json(
                200,
                NetworkPlan.JSON.bytes(new NodeReport(
                        slow ? "" : network.version(),
                        "A".repeat(43) + "=",
                        Optional.of(Cidr.parse("10.200.9.0/24")).filter(any -> id.equals("S4")),
                        first ? 9000 : 1460,
                        containers,
                        List.of(),
                        List.of(),
                        first ? silent : Map.of(),
                        first ? List.of() : refusals)));
    }

    private String call(int status, String method, String path, String body) {
        HttpResponse.Full response = new LoopbackTransport(api.handler())
                .send(HttpRequest.json(method, "/slipway/v1/network" + path, body.replace('\'', '"')))
                .join();
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return response.text();
    }

    private String change(int status, String body) {
        return call(status, "PATCH", "", body);
    }

    private List<String> whoReaches(String to) {
        return Stream.of("bank", "shop", "edge", "monitoring", "OUTSIDE")
                .filter(from -> Json.parse(call(200, "GET", "/check?from=" + from + "&to=" + to, ""))
                        .path("reaches")
                        .asBoolean())
                .toList();
    }

    private void define(String id, String label, String value) {
        PersistentMap<PathId, AppEndpoints> before = apps;
        apps = before.with(
                PathId.absolute(id),
                new AppEndpoints(
                        AppDefinition.of(PathId.absolute(id))
                                .labels(Map.of(label, value))
                                .build(),
                        List::of));
        CompletableFuture.runAsync(network::tick, loop).join();
    }

    @Test
    void subnetsLastThroughARestartAndAnAgentKeepsTheOneThatItHas() throws Exception {
        assertThat(change(200, "{'containers':true}")).contains("\"mtu\":1460");
        log.takeSnapshots();
        hosts.addAll(List.of("10.0.0.3", "10.0.0.4"));
        Await.until("the new agents", () -> network.peers().size() == 4);
        call(200, "POST", "/shares/bank", "{'with':['shop']}");
        NetworkPlan before = network.plan();
        assertThat(before.peers())
                .extracting(Peer::tunnel)
                .containsExactly("10.200.0.0", "10.200.1.0", "10.200.10.0", "10.200.9.0");
        api.close().close();
        log.close();
        start();
        assertThat(network.plan()).isEqualTo(before);
    }

    @Test
    @SlowTest
    void aSlowAgentKeepsWhatItHasSetUpForTheNextAttempt() {
        slow = true;
        assertThat(change(409, "{'containers':true}")).contains("repeat the command");
        assertThat(network.settings().containers()).isFalse();
        assertThat(network.peers()).hasSize(2);
        slow = false;
        assertThat(change(200, "{'containers':true}")).contains("\"mtu\":1460");
    }

    @Test
    void anAgentThatMissesOneQuestionDoesNotStopASwitch() {
        missed.set(2);
        assertThat(change(409, "{'containers':true}")).contains("10.0.0.1: its agent does not answer");
        missed.set(1);
        change(200, "{'containers':true}");
        assertThat(network.peers()).hasSize(2);
    }

    @Test
    void whatDoesNotWorkIsRefusedOrTakenBack() {
        assertThat(change(400, "{'containers':true,'range':'10.201.0.0/14'}")).contains("write 10.200.0.0/14");
        assertThat(change(400, "{'containers':true,'range':'11.0.0.0/16'}")).contains("reserved");
        assertThat(change(409, "{'containers':true,'range':'10.0.0.0/16'}")).contains("has addresses of nodes");
        assertThat(change(409, "{'containers':true,'mtu':1500}")).contains("--mtu 1460");
        assertThat(change(409, "{'teams':'report'}")).contains("slipway network on");
        change(200, "{'containers':true,'trusted':['192.0.2.0/24']}");
        silent = Map.of("10.0.0.2", "no packets");
        assertThat(change(409, "{'mtu':1400}")).contains("taken back", "10.0.0.1: no packets");
        assertThat(change(409, "{'wireguard':true}")).contains("nothing was changed", "10.0.0.1: no packets");
        assertThat(network.settings())
                .matches(settings -> settings.containers()
                        && !settings.wireguard()
                        && settings.mtu() == 1460
                        && settings.trusted().size() == 1);
        assertThat(change(409, "{'range':'10.100.0.0/16'}")).contains("is in use");
        confines = false;
        assertThat(change(409, "{'teams':'report'}")).contains("policy enforce");
    }

    @Test
    void teamsCloseAfterTheReportIsSettledAndOpenThroughIt() {
        change(200, "{'containers':true}");
        assertThat(change(409, "{'teams':'closed'}")).contains("slipway network watch");
        change(200, "{'teams':'report'}");
        refusals = Stream.of(SHOP, BANK)
                .map(from ->
                        new NodeReport.Refusal(from.id(), "10.0.0.2", "10.0.0.1", "tcp", 31_000, "", Instant.EPOCH))
                .toList();
        assertThat(change(409, "{'teams':'closed'}"))
                .contains("shop to /bank/db at port 31000")
                .doesNotContain("bank to");
        call(200, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['5432']}");
        change(200, "{'teams':'closed'}");

        define("/shop/web", "SLIPWAY_ALL_PORTS", "true");
        assertThat(change(409, "{'containers':false}")).contains("/shop/web");
        containers = 1;
        modes.clear();
        assertThat(change(200, "{'containers':false,'force':true}")).contains("\"agents\":2");
        assertThat(modes).containsSubsequence(TeamMode.REPORT, TeamMode.OPEN);
        containers = 0;
        assertThat(change(200, "{'containers':false}")).contains("\"agents\":0");
    }

    @Test
    void portsCloseWhenNobodyOutsideWouldBeCutOff() {
        assertThat(change(409, "{'ports':'closed'}")).contains("slipway network on");
        assertThat(change(409, "{'containers':true,'ports':'closed'}")).contains("watch --ports");
        assertThat(change(200, "{'containers':true}")).contains("\"ports\":\"report\"");
        assertThat(network.settings().outside())
                .as("nothing that needs a new level")
                .isEmpty();
        change(200, "{'teams':'report'}");
        refusals = List.of(
                new NodeReport.Refusal(Party.OUTSIDE, "192.0.2.7", "10.0.0.1", "tcp", 31_004, "", Instant.EPOCH),
                new NodeReport.Refusal(Party.OUTSIDE, "192.0.2.8", "10.0.0.1", "tcp", 31_005, "", Instant.EPOCH));
        change(200, "{'teams':'closed'}");
        refusals = Stream.concat(
                        refusals.stream(),
                        Stream.of(new NodeReport.Refusal(
                                Party.OUTSIDE, "192.0.2.9", "10.0.0.1", "tcp", 31_000, "", Instant.EPOCH)))
                .toList();
        assertThat(change(409, "{'ports':'closed'}"))
                .contains("192.0.2.7 to /kafka at port 31004", "192.0.2.8 to /kafka-ui")
                .as("its team refuses that one already")
                .doesNotContain("192.0.2.9");
        assertThat(whoReaches("/kafka")).contains("OUTSIDE");
        assertThat(call(200, "GET", "/refusals", "")).contains("share /kafka --with OUTSIDE --port main");

        assertThat(call(422, "POST", "/shares/kafka", "{'with':['shop']}")).contains("belongs to no team");
        call(200, "POST", "/shares/kafka", "{'with':['OUTSIDE'],'ports':['main']}");
        assertThat(change(409, "{'ports':'closed'}")).contains("192.0.2.8").doesNotContain("192.0.2.7");
        Stream.of("0", "65536", "9-8", "80/udp", "80; flush ruleset")
                .forEach(wrong -> change(400, "{'openPorts':['" + wrong + "']}"));
        assertThat(change(200, "{'ports':'closed','openPorts':['31005-31009','31000']}"))
                .contains("\"ports\":\"closed\",\"openPorts\":[\"31005-31009\",\"31000\"]");
        assertThat(List.of("/kafka", "/kafka-ui")).allMatch(to -> whoReaches(to).contains("OUTSIDE"));
        assertThat(whoReaches("/bank/db")).containsExactly("bank");

        change(200, "{'openPorts':[]}");
        assertThat(whoReaches("/kafka-ui")).containsExactly("bank", "shop", "edge", "monitoring");
        define("/kafka-ui", Share.LABEL, "OUTSIDE");
        Await.until("the label's share", () -> whoReaches("/kafka-ui").contains("OUTSIDE"));
        parties.add(new Party("kafka", 70_010, true, true));
        Await.until("a new team to inherit nothing", () -> network.shares().size() == 1);
    }

    @Test
    void eachPortIsOpenToThoseThatItsTeamHasDeclared() {
        define("/edge", "DCOS_PACKAGE_NAME", "edge");
        define("/monitoring", "DCOS_PACKAGE_NAME", "monitoring");
        define("/shop/edge", "DCOS_PACKAGE_NAME", "edge");
        define("/shop/monitoring", "DCOS_PACKAGE_NAME", "monitoring");
        assertThat(whoReaches("/bank/db")).hasSize(5);
        change(200, "{'containers':true,'teams':'closed','force':true}");
        assertThat(whoReaches("/bank/db")).containsExactly("bank");
        assertThat(whoReaches("/bank/web")).containsExactly("bank", "edge");
        assertThat(whoReaches("10.0.0.1:31002")).containsExactly("bank", "monitoring");
        assertThat(whoReaches("/bank/dns")).hasSize(5);
        assertThat(call(200, "GET", "/check?from=shop&to=/bank/web", "")).contains("\"routed\":true");
        assertThat(call(200, "GET", "/check?from=shop&to=/bank/db", ""))
                .contains("\"routed\":false", "--with shop --port 5432");
        call(200, "POST", "/shares/bank/db", "{'with':['ALL']}");
        assertThat(whoReaches("/bank/db:5432")).containsExactly("bank", "shop", "edge", "monitoring");
        assertThat(whoReaches("/bank/db:7199")).containsExactly("bank");
        assertThat(whoReaches("/bank/db2")).doesNotContain("shop");
        assertThat(call(409, "POST", "/shares/bank/db", "{'with':['shop'],'remove':true}"))
                .contains("is shared with ALL");
        call(400, "POST", "/shares/bank/web", "{'with':['shop'],'port':['80']}");
        silent = Map.of("10.0.0.1:31000", "it does not answer");
        assertThat(call(200, "GET", "/check?from=shop&to=/bank/db", ""))
                .contains("it is allowed, but it does not answer");
    }

    @Test
    void portsAreSharedAndTakenBackOneByOne() {
        call(200, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['5432']}");
        call(200, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['9187']}");
        assertThat(network.shares()).flatExtracting(Share::ports).containsExactly("5432", "9187");
        call(409, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['80'],'remove':true}");
        call(200, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['5432'],'remove':true}");
        assertThat(network.shares()).flatExtracting(Share::ports).containsExactly("9187");
        call(200, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['9187'],'remove':true}");
        assertThat(network.shares()).isEmpty();

        call(200, "POST", "/shares/bank/db", "{'with':['shop']}");
        assertThat(call(200, "POST", "/shares/bank/db", "{'with':['shop'],'ports':['5432']}"))
                .contains("shop had all ports");
    }

    @Test
    void theNextTeamOfANameGetsNoShare() {
        change(200, "{'containers':true,'teams':'closed','force':true}");
        define("/bank/db", Share.LABEL, "shop, unknown");
        call(200, "POST", "/shares/bank/web", "{'with':['shop']}");
        assertThat(List.of("/bank/db", "/bank/web"))
                .allMatch(to -> whoReaches(to).contains("shop"));
        parties.set(0, new Party("shop", 70_009, true, true));
        Await.until("the command's share to go", () -> network.plan().shares().size() == 1);
        assertThat(List.of("/bank/db", "/bank/web"))
                .noneMatch(to -> whoReaches(to).contains("shop"));
        assertThat(call(200, "GET", "", "")).contains("\"inEffect\":false");
        define("/bank/db", "other", "label");
        Await.until("the label's share to go", () -> network.plan().shares().isEmpty());
    }

    @Override
    public boolean leads() {
        return true;
    }

    @Override
    public Zone zone() {
        Zone zone = Zone.EMPTY.with(new Entry.Master("m", "10.0.0.10", 7070, true, true));
        for (String host : hosts) {
            zone = zone.with(new Entry.Agent(id(host).value(), host, 5051));
        }
        return zone;
    }

    private static AgentId id(String host) {
        return new AgentId(host.replace("10.0.0.", "S"));
    }

    @Override
    public PersistentMap<PathId, AppEndpoints> apps() {
        return apps;
    }

    @Override
    public List<Party> parties() {
        return List.copyOf(parties);
    }

    @Override
    public boolean confines() {
        return confines;
    }

    @Override
    public CompletableFuture<MasterView> view() {
        FrameworkId id = new FrameworkId("f");
        Instant now = Instant.EPOCH;
        List<Task> tasks = Stream.of(
                        Tasks.process("/bank/db", BANK.uid(), 31_000, Map.of("VIP_0", "/bank/db:5432")),
                        Tasks.process("/bank/web", 0, 31_001, Map.of())
                                .withLabels(Map.of("HAPROXY_0_GROUP", "external")),
                        Tasks.process("/bank/db2", BANK.uid(), 31_002, Map.of("DCOS_METRICS_FORMAT", "prometheus")),
                        Tasks.process("/bank/dns", BANK.uid(), 31_003, Map.of("SLIPWAY_PUBLIC", "true")),
                        Tasks.process("/kafka", 0, 31_004, Map.of()),
                        Tasks.process("/kafka-ui", 0, 31_005, Map.of()))
                .map(task -> new Task(id, task, TaskState.TASK_RUNNING, null, List.of(), null))
                .toList();
        Resources ports = Resources.parse("ports:[31000-32000]");
        return CompletableFuture.completedFuture(new MasterView(
                "m",
                now,
                now,
                hosts.stream()
                        .map(host -> new AgentView(
                                id(host),
                                new AgentInfo(id(host), host, 5051, ports, Attributes.NONE, "1"),
                                true,
                                now,
                                null,
                                null,
                                false,
                                null,
                                List.of(),
                                List.of(),
                                ports,
                                ports,
                                ports,
                                null))
                        .toList(),
                Map.of(),
                List.of(),
                List.of(new FrameworkView(
                        id, null, true, false, now, null, null, Set.of(), tasks, List.of(), List.of(), List.of(),
                        List.of())),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                null,
                List.of(),
                Map.of()));
    }
}
