package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.installerchecks.Peer.Form;
import io.slipway.installerchecks.Peer.Port;
import io.slipway.installerchecks.ReachTable.Probe;
import io.slipway.installerchecks.ReachTable.Way;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The teams shop and bank on a new cluster with Docker: the agent a has firewalld, and b has ufw. With
 * {@code -Dslipway.emulated=ROOT}, b is a virtual machine. The firewalls let everybody reach the ports of tasks, so
 * each refusal is the cluster's.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "topology", "vips", "agent"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallNetworkTest {
    private static final String EMULATED = System.getProperty("slipway.emulated", "");
    private static final int SLOWNESS = EMULATED.isEmpty() ? 1 : 4;
    private static final String SHARED = "container-b1 process-a1";

    private static final String BUILD_IMAGE = """
        set -e; mkdir /tmp/image; cd /tmp/image
        cp -rL --parents /bin/sh /usr/bin/perl /usr/local/bin/peer /usr/lib/*/perl-base /etc/protocols $(ldd /usr/bin/perl | grep -o '/[^ ]*') .
        tar -c . | docker import - %s""".formatted(Peer.IMAGE);

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("network"));
    private final TestHost master = site.boot("master", "outside", "a1").get(0);
    private final TestHost outside = site.host("outside");
    private final TestHost a = site.host("a1");
    private final TestHost b = EMULATED.isEmpty() ? site.boot("b1").get(0) : site.emulate("b1", Path.of(EMULATED));
    private final List<TestHost> agents = List.of(a, b);
    private final List<Peer> peers = peers();
    private final ReachTable table = new ReachTable(peers, SLOWNESS);
    private final List<String> faults = new ArrayList<>();
    private Workstation admin;

    private List<Peer> peers() {
        List<Peer> all = new ArrayList<>();
        for (TestHost agent : agents) {
            for (Form form : EnumSet.range(Form.PROCESS, Form.JOB)) {
                all.add(new Peer("shop", form, agent));
                all.add(new Peer("bank", form, agent));
            }
        }
        all.addAll(List.of(
                new Peer("edge", Form.PROCESS, a),
                new Peer("monitoring", Form.PROCESS, a),
                new Peer("tools", Form.CONTAINER, a),
                new Peer("outsider", Form.MACHINE, outside)));
        return all;
    }

    /** The rule while teams are closed. An admin's container, as in tools, may be a proxy or a monitor. */
    private static boolean allowed(Probe probe) {
        return probe.port() == Port.PUBLIC
                || probe.way() == Way.EDGE
                || switch (probe.client().owner()) {
                    case "shop" -> true;
                    case "edge" -> probe.port() == Port.ROUTED;
                    case "monitoring" -> probe.port() == Port.METRICS;
                    case "tools" -> probe.port() == Port.ROUTED || probe.port() == Port.METRICS;
                    default -> false;
                };
    }

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void onlyItsOwnTeamReachesATask() throws IOException {
        prepareHosts();
        install();
        startPeers();
        check("a new cluster", InstallNetworkTest::allowed);
        aShareOpensOnlyItsServers();
        rulesReturnAfterAFlush();
        trafficOutlastsMastersAgentsAndEngines();
        aRebootedHostJoinsAgain();
        connectionsOutlastTheSwitches();
        assertThat(faults.stream().limit(100))
                .as("the first of %d faults", faults.size())
                .isEmpty();

        installer.run("uninstall", "--yes").orFail();
        agents.forEach(agent -> assertThat(
                        agent.root(
                                "ip link; ip rule; ip route show table all; nft list tables; iptables -S FORWARD; docker network ls; ls /etc/systemd/network"))
                .doesNotContain("slip", "lookup 479", "10.200.", "connmark"));
    }

    private void prepareHosts() throws IOException {
        PackageFolder packages = PackageFolder.download(site.folder("packages"), a, "docker.io firewalld ufw haproxy");
        (EMULATED.isEmpty() ? agents : List.of(a)).parallelStream().forEach(agent -> {
            packages.offerTo(agent);
            // The site's engine would replace this file at each boot.
            agent.root(
                    "umount /etc/resolv.conf && : >/etc/resolv.conf && sed -i '$i umount /etc/resolv.conf' /usr/local/sbin/boot-host");
            // An engine cannot keep its layers on the layers of the host's own image.
            agent.root("ln -s /mnt/disk /var/lib/docker");
            agent.root("echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/quick; systemctl mask haproxy");
            PackageFolder.install(agent, agent == a ? "iptables firewalld haproxy" : "ufw");
        });
        a.root("systemctl reload dbus && systemctl restart firewalld");
        b.root("ufw allow 22/tcp && ufw logging off && ufw --force enable");
        String peer = Files.readString(RootFileSystem.script(installer.folder(), "peer"));
        for (TestHost host : List.of(master, outside, a, b)) {
            host.compileQuickly();
            host.root("cat >/usr/local/bin/peer <<'END'\n" + peer + "END");
        }
    }

    private void install() {
        installer.hosts(site.key(), List.of(master), agents, List.of());
        installer.add(
                "docker: true",
                "dns: true",
                "master-settings: {max-pings: 100}",
                "agent-settings: {resources: 'cpus:8'}");
        agents.parallelStream()
                .forEach(agent -> agent.root(Commands.run(
                        "sh",
                        "-c",
                        "cd %s && %s/bin/slipway install firewall %s --network %s --network %s --network %s"
                                        .formatted(
                                                installer.folder(),
                                                Release.unpacked(),
                                                agent.address(),
                                                master.address(),
                                                a.address(),
                                                b.address())
                                + " --open 10000-32000 --open 10000-32000/udp")));
        for (String phase : List.of("deploy", "postflight")) {
            Commands.Outcome outcome = installer.run(phase);
            System.out.println(outcome.said());
            outcome.orFail();
        }
        admin = Workstation.ofAdmin(installer, master);
        assertThat(network().path("teams").asText()).isEqualTo("closed");
        // An outsider on the same switch can send packets for containers to their agents.
        nodes().forEach(node -> outside.root("ip route add "
                + node.path("subnet").asText() + " via " + node.path("host").asText()));
    }

    private void startPeers() {
        agents.forEach(agent -> agent.root(BUILD_IMAGE));
        admin.run("slipway team create shop && slipway team create bank");

        admin.run("slipway node drain " + b.address()); // only a has HAProxy
        admin.run("slipway package install edge --wait --set service.name=edge/proxy --set service.public=false");
        admin.run("slipway node activate " + b.address());
        peers.forEach(peer -> peer.start(admin.door()));
        awaitPeers();
    }

    /** Names, virtual IPs and edge follow a task's start with a delay. */
    private void awaitPeers() {
        table.locate();
        await(
                "the deployments",
                () -> TwoTeams.parse(admin.door().get("/v2/deployments")).isEmpty());
        settle(probe -> probe.way() == Way.EDGE
                || (probe.client().id().startsWith("/shop/process")
                        && probe.protocol().equals("tcp")));
    }

    /** Gives some allowed probes time to pass. The next table reports them if they do not. */
    private void settle(Predicate<Probe> some) {
        long end = System.nanoTime() + Duration.ofSeconds(30L * SLOWNESS).toNanos();
        await(
                "probes to settle",
                () -> System.nanoTime() - end > 0
                        || table.faults(table.probes().stream().filter(some).toList(), any -> true)
                                .isEmpty());
    }

    private void aShareOpensOnlyItsServers() {
        change("for app in " + SHARED + "; do slipway network share /shop/$app --with bank; done");
        check(
                "two servers shared with bank",
                probe -> allowed(probe)
                        || (probe.client().owner().equals("bank")
                                && SHARED.contains(probe.server().shortName())
                                && (probe.server().hasAddress() || probe.port() != Port.UNDECLARED)));
        change("for app in " + SHARED + "; do slipway network share /shop/$app --with bank --remove; done");
    }

    private void rulesReturnAfterAFlush() {
        a.root("nft delete table inet slipnet && ip link delete slipvx && firewall-cmd --reload");
        b.root("nft flush table inet slipnet && ip rule delete priority 4799 && ufw reload");
        await(
                "the report of the repair",
                () -> admin.door().get("/slipway/v1/problems").contains("network-repaired"));
        settle(probe -> probe.client().id().startsWith("/shop/container"));
        check("flushed rules and reloaded firewalls", InstallNetworkTest::allowed);
    }

    private void trafficOutlastsMastersAgentsAndEngines() {
        check("connections are opened", kept(), any -> true);
        master.root("systemctl stop slipway-master");
        check("without masters", InstallNetworkTest::allowed);
        agents.parallelStream()
                .forEach(agent -> agent.root("systemctl restart docker && systemctl restart slipway-agent"));
        settle(probe -> probe.client().id().startsWith("/shop/container"));
        check("engines and agents restarted without masters", InstallNetworkTest::allowed);
        check("the open connections", kept(), any -> true);
        master.root("systemctl start slipway-master");
    }

    private void aRebootedHostJoinsAgain() {
        b.powerOff();
        b.powerOn();
        awaitPeers();
        check("after a reboot", InstallNetworkTest::allowed);
    }

    private void connectionsOutlastTheSwitches() {
        List<Probe> kept =
                kept().stream().filter(probe -> probe.client().host() == b).toList();
        check("connections are opened", kept, any -> true);
        change("slipway network off");
        check("the open connections after 'off'", kept, any -> true);
        check(
                "host ports after 'off'",
                table.probes().stream()
                        .filter(probe -> probe.way() == Way.HOST_PORT)
                        .toList(),
                any -> true);
        installer.run("deploy").orFail();
        assertThat(network().path("containers").asBoolean())
                .as("the network after a deploy")
                .isFalse();
        // The agents still list the forbidden probes, so closing needs force.
        for (String command : List.of("on", "watch", "close --force", "close --ports --force")) {
            change("slipway network " + command);
        }
        check("the open connections after 'close'", kept, any -> true);
        check("switched off and on", InstallNetworkTest::allowed);
    }

    /** Lasting connections of shop between the two agents. */
    private List<Probe> kept() {
        return table.probes().stream()
                .filter(probe -> probe.client().owner().equals("shop")
                        && probe.client().host() != probe.server().host()
                        && probe.port() == Port.PLAIN
                        && probe.protocol().equals("tcp"))
                .map(probe -> new Probe(
                        probe.client(),
                        probe.server(),
                        probe.port(),
                        probe.way(),
                        "keep",
                        probe.host(),
                        probe.number()))
                .toList();
    }

    private void check(String stage, Predicate<Probe> rule) {
        check(stage, table.probes(), rule);
    }

    /** Later stages run also after a fault, because a run takes long. */
    private void check(String stage, List<Probe> probes, Predicate<Probe> rule) {
        List<String> found = table.faults(probes, rule);
        long allowed = probes.stream().filter(rule).count();
        System.out.printf(
                "%s: %d allowed and %d forbidden probes, %d faults%n",
                stage, allowed, probes.size() - allowed, found.size());
        found.forEach(System.out::println);
        found.forEach(fault -> faults.add(stage + ": " + fault));
    }

    private void change(String commands) {
        admin.run("set -e; " + commands);
        await(
                "the agents to follow",
                () -> nodes().valueStream()
                        .allMatch(node -> node.path("current").asBoolean()));
    }

    private JsonNode network() {
        return TwoTeams.parse(admin.door().get("/slipway/v1/network"));
    }

    private JsonNode nodes() {
        return TwoTeams.parse(admin.door().get("/slipway/v1/network/nodes")).path("nodes");
    }

    private static void await(String what, BooleanSupplier so) {
        Commands.await(what, Duration.ofMinutes(2L * SLOWNESS), () -> so.getAsBoolean() ? true : null);
    }
}
