package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * {@code docker: true} and {@code dns: true} on hosts without an engine. The master has a plain {@code resolv.conf};
 * the agents have systemd-resolved, one with a name server for its interface, as from DHCP, and one with a global one.
 * A fourth host has that name server and a registry.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "dns"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallEngineAndNamesTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String OFFICE = "registry.office.example";
    private static final String IMAGE = OFFICE + ":5000/web:1";
    private static final String RESOLVER =
            "ls -l /etc/resolv.conf* /etc/systemd/resolved.conf.d 2>&1 | awk '{print $9, $11}';"
                    + " cat /etc/resolv.conf; resolvectl dns 2>/dev/null | grep -E 'Global|eth0'; true";
    private static final String CONTAINERS = "docker ps -q --no-trunc --filter ancestor=" + IMAGE;

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("engine"));
    private final List<TestHost> all = site.boot("m1", "by-link", "global", "office");
    private final List<TestHost> nodes = all.subList(0, 3);
    private final List<TestHost> agents = all.subList(1, 3);
    private final TestHost master = site.host("m1");
    private final TestHost office = site.host("office");

    @Test
    void containersRunAndHaveNamesUntilTheInstallerUndoesIt() {
        prepareHosts();
        Map<TestHost, String> before = onEach(nodes, RESOLVER);

        aResolverThatRequiresTlsIsRefused();
        install("dns: true", "docker-insecure-registries: [" + OFFICE + ":5000]");
        UserDoor door = UserDoor.logIn(installer, master);
        Map<TestHost, String> running = startContainers(door);
        namesResolveEverywhere();
        postflightFindsAFirewallThatOnlyStopsContainers();
        aRestartOfTheEngineLeaves(running);
        aNamedVolumeKeepsItsNode();

        install("dns: false", "docker-insecure-registries: [" + OFFICE + ":5000, 10.9.0.0/16]");
        assertThat(agents).allMatch(agent -> agent.root("docker info").contains("10.9.0.0/16"));
        assertThat(onEach(agents, CONTAINERS)).isEqualTo(running);
        resolversAreAs(before);

        install("dns: true");
        nodes.forEach(node -> awaitName(node, "web.marathon.mesos", agents.get(0)));
        installer.run("uninstall", "--yes").orFail();
        resolversAreAs(before);
        assertThat(onEach(agents, "docker ps -aq").values())
                .as("the engine stays, without containers")
                .containsOnly("");
    }

    private void prepareHosts() {
        PackageFolder packages = PackageFolder.download(
                site.folder("packages"),
                office,
                "docker.io systemd-resolved dnsmasq-base docker-registry busybox-static");
        all.forEach(packages::offerTo);
        PackageFolder.install(office, "dnsmasq-base docker-registry");
        office.root("sed -i '/^auth:/,/path:/d' /etc/docker/registry/config.yml && systemctl restart docker-registry");
        office.root("systemd-run dnsmasq -k --no-resolv --local=/#/ --host-record=" + OFFICE + "," + office.address());
        master.root("echo nameserver " + office.address() + " >/etc/resolv.conf");
        for (TestHost agent : agents) {
            // An engine cannot keep its layers on the layers of the host's own image.
            agent.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker && umount /etc/resolv.conf");
            PackageFolder.install(agent, "systemd-resolved busybox-static");
            agent.root("rm -rf /var/lib/apt/lists/* && systemctl reload dbus && systemctl restart systemd-resolved");
        }
        site.host("by-link").root("resolvectl dns eth0 " + office.address());
        site.host("global")
                .root("echo DNS=" + office.address()
                        + " >>/etc/systemd/resolved.conf && systemctl restart systemd-resolved");
        nodes.forEach(TestHost::compileQuickly);
        nodes.forEach(node -> awaitName(node, OFFICE, office));
        assertThat(onEach(nodes, "command -v dockerd || true").values()).containsOnly("");
    }

    private void aResolverThatRequiresTlsIsRefused() {
        TestHost strict = site.host("global");
        strict.root("echo DNSOverTLS=yes >>/etc/systemd/resolved.conf && systemctl restart systemd-resolved");
        Commands.Outcome refused = attempt("dns: true");
        assertThat(refused.exitCode()).as(refused.said()).isNotZero();
        assertThat(refused.said()).contains("DNSOverTLS=yes");
        strict.root(
                "! test -e /opt/slipway && sed -i '$d' /etc/systemd/resolved.conf && systemctl restart systemd-resolved");
    }

    private void install(String... settings) {
        attempt(settings).orFail();
    }

    private Commands.Outcome attempt(String... settings) {
        installer.hosts(site.key(), List.of(master), agents, List.of());
        installer.add("docker: true");
        installer.add(settings);
        return installer.run();
    }

    /** One agent has built the image, so the other one has to pull it. */
    private Map<TestHost, String> startContainers(UserDoor door) {
        assertThat(master.root("command -v dockerd || true")).isEmpty();
        agents.get(0)
                .root(
                        "mkdir -p /tmp/image/bin && cd /tmp/image && cp /bin/busybox bin && chroot . /bin/busybox --install -s /bin"
                                + " && echo hello >index.html && tar -c . | docker import - " + IMAGE
                                + " && docker push " + IMAGE);
        String app = """
            {"id":"/web","cmd":"exec httpd -f -h /","cpus":0.1,"mem":32,"instances":2,"constraints":[["hostname","UNIQUE"]],
             "container":{"type":"DOCKER","docker":{"image":"%s","network":"BRIDGE",
               "portMappings":[{"containerPort":80,"hostPort":0,"labels":{"VIP_0":"/web:80"}}]}}}""".formatted(IMAGE);
        assertThat(door.ask("POST", "/v2/apps", app).statusCode()).isEqualTo(201);
        try {
            Commands.await(
                    "both containers",
                    SOON,
                    () -> door.get("/v2/apps//web").contains("\"tasksRunning\":2") ? true : null);
        } catch (AssertionError late) {
            throw new AssertionError(door.get("/v2/apps//web?embed=app.lastTaskFailure") + door.get("/v2/queue"), late);
        }
        return onEach(agents, CONTAINERS);
    }

    private void namesResolveEverywhere() {
        for (TestHost node : nodes) {
            agents.forEach(agent -> awaitName(node, "web.marathon.mesos", agent));
            awaitName(node, "leader.mesos", master);
            awaitName(node, OFFICE, office);
            awaitOutput(node, "curl -sS -m 5 http://web.marathon.l4lb.thisdcos.directory/", "hello");
        }
        for (TestHost agent : agents) {
            String inside = "docker exec $(" + CONTAINERS + ") ";
            awaitOutput(agent, inside + "nslookup -type=a leader.mesos", "Name:\tleader.mesos");
            awaitOutput(agent, inside + "timeout 5 wget -qO- http://" + OFFICE + ":5000/v2/_catalog", "web");
            awaitOutput(agent, inside + "timeout 5 wget -qO- http://web.marathon.l4lb.thisdcos.directory/", "hello");
        }
    }

    private void postflightFindsAFirewallThatOnlyStopsContainers() {
        TestHost closed = agents.get(0);
        closed.root("iptables -I INPUT -i docker0 -j DROP");
        Commands.Outcome outcome = installer.run("postflight");
        closed.root("iptables -D INPUT -i docker0 -j DROP");
        assertThat(outcome.exitCode()).as(outcome.said()).isNotZero();
        assertThat(outcome.said()).contains("from a container", "dns:" + closed.address());
    }

    private void aRestartOfTheEngineLeaves(Map<TestHost, String> running) {
        agents.forEach(agent -> agent.root("systemctl restart docker"));
        assertThat(onEach(agents, CONTAINERS)).isEqualTo(running).doesNotContainValue("");
    }

    private void aNamedVolumeKeepsItsNode() {
        TestHost agent = agents.get(0);
        agent.root("docker volume create && docker volume create -o type=tmpfs -o device=tmpfs scratch"
                + " && docker create --name foreign -v foreign:/data " + IMAGE + " true");
        assertThat(installer.run("remove-node", agent.address(), "--dry-run").orFail())
                .contains("no volumes");

        agent.root("docker volume create orders && docker rm foreign");
        Commands.Outcome refused = installer.run("remove-node", agent.address());

        assertThat(refused.exitCode()).as(refused.said()).isOne();
        assertThat(refused.said()).contains("orders (a named volume");
    }

    private void resolversAreAs(Map<TestHost, String> before) {
        assertThat(onEach(nodes, RESOLVER)).isEqualTo(before);
        nodes.forEach(node -> awaitName(node, OFFICE, office));
        assertThat(onEach(nodes, "getent hosts leader.mesos || true").values()).containsOnly("");
    }

    private static void awaitName(TestHost on, String name, TestHost expected) {
        awaitOutput(on, "getent ahostsv4 " + name, expected.address() + " ");
    }

    private static void awaitOutput(TestHost host, String command, String part) {
        String attempt = command + " 2>&1 || true";
        try {
            Commands.await(
                    part + " from " + command,
                    Duration.ofSeconds(30),
                    () -> host.root(attempt).contains(part) ? true : null);
        } catch (AssertionError late) {
            throw new AssertionError(host.name() + ": " + host.root(attempt) + host.root(RESOLVER), late);
        }
    }

    private static Map<TestHost, String> onEach(List<TestHost> hosts, String command) {
        return hosts.stream().collect(Collectors.toMap(Function.identity(), host -> host.root(command)));
    }
}
