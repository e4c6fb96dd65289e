package io.slipway.installer.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for hosts with a given state. */
class PlannerTest {
    private static final ReleaseId RELEASE = new ReleaseId("0.1.0-abc", "d1gest", Optional.empty());
    private static final Secrets SECRETS = new Secrets("plant-1", "0123456789abcdef", Optional.empty());

    private static final Secrets.TlsFile ROOT = new Secrets.TlsFile("ca.pem", "root", false);
    private static final Secrets.TlsFile KEY = new Secrets.TlsFile("node.key", "k3y of a master", true);
    private static final Secrets SECURED = new Secrets(
            "plant-1",
            "0123456789abcdef",
            Optional.of(new Secrets.Tls(
                    List.of(ROOT),
                    Map.of("10.0.0.1", List.of(ROOT, KEY, new Secrets.TlsFile("node.pem", "one", false))),
                    "slipway-installer:MII",
                    Optional.of(new Secrets.FrontDoor(
                            new Secrets.TlsFile("front-door.pem", "chain", false),
                            new Secrets.TlsFile("front-door.key", "k3y of the door", true),
                            List.of("slipway.example"))))));

    private final Inventory inventory = InventoryReader.read("""
        cluster-name: plant
        masters: [10.0.0.1, 10.0.0.2, 10.0.0.3]
        agents: [{address: 10.0.0.4, attributes: {rack: a, zone: b}, resources: "cpus:2"}]
        public-agents: [10.0.0.5]
        https-proxy: http://proxy.example:3128
        no-proxy: [.example]
        """).inventory().orElseThrow();
    private final List<Node> nodes = inventory.hosts().stream()
            .map(spec -> new Node(spec, spec.address(), "/usr/lib/jvm/java-25"))
            .toList();
    private final DesiredState desired = new DesiredState(inventory, nodes, RELEASE, SECRETS, Set.of(), Map.of());

    private static String content(List<Item> items, String path) {
        return items.stream()
                .filter(item -> item.name().equals(path))
                .map(item -> ((Item.TextFile) item).content())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void mastersGetTheCapabilityForPrivilegedPorts() {
        String path = "/etc/systemd/system/slipway-master.service";
        assertThat(content(desired.on(nodes.get(0)), path))
                .contains("\nCapabilityBoundingSet=\nAmbientCapabilities=\n");

        Inventory https = InventoryReader.read("masters: [10.0.0.1]\nagents: [10.0.0.2]\nfront-door-port: 443\n")
                .inventory()
                .orElseThrow();
        assertThat(content(new DesiredState(https, nodes, RELEASE, SECRETS, Set.of(), Map.of()).on(nodes.get(0)), path))
                .contains("\nCapabilityBoundingSet=CAP_NET_BIND_SERVICE\nAmbientCapabilities=CAP_NET_BIND_SERVICE\n");
    }

    @Test
    void namesForContainersLeaveTheHostsResolverAlone() {
        Inventory named = InventoryReader.read("masters: [one]\nagents: [one]")
                .inventory()
                .orElseThrow()
                .withContainerNames();
        Node node = new Node(named.hosts().get(0), "one", "");

        List<Item> items =
                new DesiredState(named, List.of(node), RELEASE, SECRETS, Set.of(), Map.of("one", "10.0.0.1")).on(node);

        assertThat(content(items, "/etc/slipway/agent.conf")).contains("\ndns = true\n", "container-dns = 10.0.0.1\n");
        assertThat(items).contains(new Item.Resolver(List.of()));
    }

    @Test
    void plansANewMaster() {
        assertThat(Planner.steps("plant-1", desired.on(nodes.get(0)), ObservedState.NOTHING))
                .extracting(Step::text)
                .containsExactly(
                        "+ record /var/lib/slipway/installed.json (missing)",
                        "+ user slipway (missing)",
                        "+ folder /var/lib/slipway (missing)",
                        "+ folder /etc/slipway (missing)",
                        "+ folder /opt/slipway (missing)",
                        "+ folder /opt/slipway/releases (missing)",
                        "+ file /etc/slipway/proxy.env (missing)",
                        "+ release /opt/slipway/releases/0.1.0-abc (missing)",
                        "+ file /etc/systemd/journald.conf.d/slipway.conf (missing)",
                        "+ folder /var/lib/slipway/master (missing)",
                        "+ file /etc/slipway/master.conf (missing)",
                        "+ file /etc/systemd/system/slipway-master.service (missing)",
                        "+ link /opt/slipway/current (missing)",
                        "+ service slipway-master.service (missing)");
    }

    @Test
    void writesSettingsOfEachRole() {
        assertThat(content(desired.on(nodes.get(0)), "/etc/slipway/master.conf"))
                .contains(
                        "member-id = m-10-0-0-1\n",
                        "members = m-10-0-0-1@10.0.0.1:7071,m-10-0-0-2@10.0.0.2:7071,m-10-0-0-3@10.0.0.3:7071\n",
                        "cluster-id = plant-1\n");
        assertThat(content(desired.on(nodes.get(3)), "/etc/slipway/agent.conf"))
                .contains(
                        "attributes = rack:a;zone:b\n",
                        "resources = cpus:2\n",
                        "masters = http://10.0.0.1:7070,http://10.0.0.2:7070,http://10.0.0.3:7070\n")
                .doesNotContain("public");
        assertThat(content(desired.on(nodes.get(4)), "/etc/slipway/agent.conf")).contains("public = true\n");
    }

    @Test
    void writesUnitsThatKeepTasksRunning() {
        String unit = content(desired.on(nodes.get(3)), "/etc/systemd/system/slipway-agent.service");
        assertThat(unit)
                .contains("KillMode=process\n", "Delegate=yes\n", "EnvironmentFile=/etc/slipway/proxy.env\n")
                .doesNotContain("proxy.example");
        assertThat(content(desired.on(nodes.get(0)), "/etc/systemd/system/slipway-master.service"))
                .contains("User=slipway\n", "NoNewPrivileges=yes\n", "ProtectSystem=strict\n")
                .doesNotContain("KillMode");
    }

    /** Everyone can read units, and the URL of a proxy may contain a password. */
    @Test
    void onlyRootCanReadTheProxy() {
        Item.TextFile file = proxyFile("https-proxy: 'http://me:p\"w%$@proxy.example:3128'\nno-proxy: [.example]");
        assertThat(file.mode()).isEqualTo("600");
        assertThat(file.secret()).isTrue();
        assertThat(file.content())
                .contains(
                        "https_proxy=\"http://me:p\\\"w%\\$@proxy.example:3128\"\n",
                        "HTTPS_PROXY=",
                        "no_proxy=\".example,localhost,127.0.0.1,.mesos,.thisdcos.directory,.thisdcos.global,10.0.0.1\"\n")
                .doesNotContain("http_proxy=\"\"");
    }

    @Test
    void removesAnOldProxy() {
        assertThat(proxyFile("use-proxy: false\nhttp-proxy: http://me:pw@proxy.example:3128")
                        .content())
                .doesNotContain("proxy.example");
    }

    private static Item.TextFile proxyFile(String yaml) {
        Inventory one =
                InventoryReader.read("masters: [10.0.0.1]\n" + yaml).inventory().orElseThrow();
        Node node = new Node(one.hosts().get(0), "10.0.0.1", "");
        return new DesiredState(one, List.of(node), RELEASE, SECRETS, Set.of(), Map.of())
                .on(node).stream()
                        .filter(item -> item.name().equals("/etc/slipway/proxy.env"))
                        .map(Item.TextFile.class::cast)
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void writesCertificatesAndJoinFiles() {
        DesiredState secured = new DesiredState(inventory, nodes, RELEASE, SECURED, Set.of(), Map.of());
        List<Item> master = secured.on(nodes.get(0));
        List<Item> agent = secured.on(nodes.get(3));

        assertThat(content(master, "/etc/slipway/master.conf"))
                .contains(
                        "tls-folder = /etc/slipway/tls/master\n",
                        "initial-admin-file = /etc/slipway/initial-admin\n",
                        "tls-certificate = /etc/slipway/tls/master/front-door.pem\n",
                        "tls-key = /etc/slipway/tls/master/front-door.key\n",
                        "allow-host = slipway.example\n")
                .doesNotContain("join-token");
        assertThat(content(master, "/etc/slipway/initial-admin")).isEqualTo("slipway-installer:MII\n");
        assertThat(master)
                .filteredOn(item -> item.name().endsWith(".key"))
                .extracting(item -> ((Item.TextFile) item).mode())
                .containsExactly("600", "600");
        assertThat(content(agent, "/etc/slipway/agent.conf"))
                .contains(
                        "tls-folder = /etc/slipway/tls/agent\n",
                        "join-token-file = /etc/slipway/join-token\n",
                        "task-port = 5052\n",
                        "masters = https://10.0.0.1:7070,https://10.0.0.2:7070,https://10.0.0.3:7070\n")
                .doesNotContain("0123456789abcdef");
        assertThat(agent).extracting(Item::name).contains("/etc/slipway/tls/agent/ca.pem");
    }

    @Test
    void newCertificatesDoNotRestartDaemons() {
        List<Item> before = new DesiredState(inventory, nodes, RELEASE, SECURED, Set.of(), Map.of()).on(nodes.get(0));
        Secrets.Tls tls = SECURED.tls().orElseThrow();
        Secrets renewed = new Secrets(
                "plant-1",
                "0123456789abcdef",
                Optional.of(new Secrets.Tls(
                        tls.agents(),
                        Map.of("10.0.0.1", List.of(ROOT, KEY, new Secrets.TlsFile("node.pem", "two", false))),
                        tls.firstAdmin(),
                        tls.frontDoor())));
        Map<String, String> there = new HashMap<>();
        before.forEach(item -> there.put(item.id(), item.fingerprint()));

        assertThat(Planner.steps(
                        "plant-1",
                        new DesiredState(inventory, nodes, RELEASE, renewed, Set.of(), Map.of()).on(nodes.get(0)),
                        new ObservedState(there, Set.of())))
                .filteredOn(step -> step.item().kind() != Item.Kind.RECORD)
                .extracting(Step::text)
                .containsExactly("~ file /etc/slipway/tls/master/node.pem (different content)");
    }

    @Test
    void showsNoSecret() {
        new DesiredState(inventory, nodes, RELEASE, SECURED, Set.of(), Map.of())
                .on(nodes.get(0))
                .forEach(item -> assertThat(item.toString()).doesNotContain("k3y"));
        assertThat(SECURED + " " + SECURED.tls()).doesNotContain("k3y", "0123456789abcdef");
        desired.on(nodes.get(0)).forEach(item -> assertThat(item.toString()).doesNotContain("0123456789abcdef"));
        assertThat(SECRETS.toString()).doesNotContain("0123456789abcdef");
    }

    /** A simulated host: from any state, and after any interrupted plan, the next plan leads to the desired state. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void plansConvergeFromAnyState(long seed) {
        Random random = new Random(seed);
        List<Item> items = desired.on(nodes.get(random.nextInt(nodes.size())));
        Map<String, String> there = new HashMap<>();
        Set<String> made = new HashSet<>();
        for (Item item : items) {
            if (random.nextBoolean()) {
                there.put(item.id(), random.nextBoolean() ? item.fingerprint() : "inactive enabled other");
            }
        }
        for (int round = 0; round < 5; round++) {
            List<Step> plan = Planner.steps("plant-1", items, new ObservedState(there, made));
            int end = round == 4 ? plan.size() : random.nextInt(plan.size() + 1);
            for (Step step : new ArrayList<>(plan).subList(0, end)) {
                if (step.item() instanceof Item.MadeList list) {
                    list.content()
                            .lines()
                            .filter(line -> line.startsWith("\"") && line.contains(" /"))
                            .forEach(line -> made.add(line.replaceAll("[\",]", "")));
                } else {
                    boolean listed = made.contains(step.item().id())
                            || step.item().kind() == Item.Kind.USER
                            || step.item().kind() == Item.Kind.SERVICE
                            || step.item() instanceof Item.Resolver
                            || step.item() instanceof Item.Address;
                    assertThat(listed)
                            .as("recorded before it is created: " + step.item().id())
                            .isTrue();
                }
                there.put(step.item().id(), step.item().fingerprint());
            }
        }
        assertThat(Planner.steps("plant-1", items, new ObservedState(there, made)).stream()
                        .filter(step -> step.item().kind() != Item.Kind.RECORD))
                .isEmpty();
    }
}
