package io.slipway.installer.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.host.LocalHost;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.plan.BundledJava;
import io.slipway.installer.testing.FakeHost;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Commands;
import io.slipway.testing.JavaMirror;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks of simulated hosts with given facts. */
class PreflightTest {
    private final Map<String, SimulatedHost> machines = new ConcurrentHashMap<>();

    private static String good(int number) {
        return """
            uid=0
            os=debian 12
            kernel=Linux 6.1.0
            arch=x86_64
            hostname=h%1$d
            machine-id=id%1$d
            init=systemd
            systemd=252
            cpus=4
            memory-kib=8000000
            entropy=256
            disk=/opt/slipway 90000000 ext2/ext3 yes
            disk=/var/lib/slipway 90000000 xfs yes
            disk=/etc/slipway 90000000 ext2/ext3 yes
            cgroup=2
            controllers=cpuset cpu io memory pids
            ntp=yes
            java=17 /usr/lib/jvm/java-17
            java=25 /usr/lib/jvm/java-25
            listen=22
            mtu=eth0 1500
            own-name=10.0.0.%1$d
            done=yes
            """.formatted(number);
    }

    /** A host with scripted responses. */
    private static final class SimulatedHost extends FakeHost {
        private String facts;
        private Duration skew = Duration.ZERO;
        private String reach = "";
        private volatile String reached = "";
        private volatile String listening = "";
        private HostException refusal;

        SimulatedHost(String name, String facts) {
            super(name);
            this.facts = facts;
        }

        @Override
        public Result run(String program, Duration timeout) {
            if (program.startsWith("others=")) {
                long clock = Clock.system().now().plus(skew).toEpochMilli();
                String line = "clock=%d.%03d000000%n".formatted(clock / 1000, clock % 1000);
                return new Result(0, line + facts, "");
            }
            if (program.startsWith("index='/")) { // a folder of the test
                Commands.Outcome outcome = Commands.attempt(List.of("sh"), program, Map.of());
                return new Result(outcome.exitCode(), outcome.out(), outcome.err());
            }
            if (program.contains(" reach ")) {
                reached = program;
                return new Result(0, reach, "");
            }
            if (program.contains(" listen ")) {
                listening = program;
            }
            return new Result(0, "4711\n", "");
        }

        @Override
        public Result send(String program, InputStream content, Duration timeout) {
            return new Result(0, "/tmp/slipway-probe.1\n", "");
        }
    }

    private SimulatedHost machine(int number) {
        String name = "10.0.0." + number;
        return machines.computeIfAbsent(name, one -> new SimulatedHost(one, good(number)));
    }

    private Preflight.Report check(int hosts) {
        return check(hosts, "");
    }

    private Preflight.Report check(int hosts, String more) {
        return check(hosts, more, "");
    }

    private Preflight.Report check(int hosts, String more, String cluster) {
        return check(hosts, more, cluster, Optional.empty());
    }

    private Preflight.Report check(int hosts, String more, String cluster, Optional<BundledJava> java) {
        String agents = IntStream.rangeClosed(2, hosts)
                .mapToObj(number -> machine(number).name())
                .collect(Collectors.joining(", "));
        Inventory inventory = InventoryReader.read(
                        "masters: [" + machine(1).name() + "]\nagents: [" + agents + "]\n" + more)
                .inventory()
                .orElseThrow();
        Hosts opener = new Hosts() {
            @Override
            public Host open(HostSpec spec) {
                SimulatedHost host = machines.get(spec.address());
                if (host.refusal != null) {
                    throw host.refusal;
                }
                return host;
            }

            @Override
            public void close() {
                // nothing to close
            }
        };
        try (Fleet fleet = new Fleet(opener, 20)) {
            return new Preflight(fleet, inventory, Clock.system(), text -> {}).check(cluster, java);
        }
    }

    private static List<String> bad(Preflight.Report report) {
        return report.findings().stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(one -> one.severity().text() + " " + one.host() + " " + one.check() + ": " + one.found())
                .toList();
    }

    @Test
    void acceptsValidHosts() {
        Preflight.Report report = check(4);
        assertThat(bad(report)).isEmpty();
        assertThat(report.passed()).isTrue();
        assertThat(report.facts()).hasSize(4);
    }

    @Test
    void namesTheProgramThatHasPort53WhereTheClusterNeedsIt() {
        machine(1).facts +=
                "dns-socket=3500007F 7 systemd-resolved.service systemd-resolve\ndns-socket=017AA8C0 8 - dnsmasq\n";
        machine(2).facts += "dns-socket=" + "0".repeat(32)
                + " 9 dnsmasq.service dnsmasq\ndns-socket=00000000 9 dnsmasq.service dnsmasq\n";
        machine(3).facts += "dns-socket=0000000000000000FFFF00000300000A - - -\n";
        machine(4).facts += "dns-socket=" + "0".repeat(32) + " 11 - my server\n";
        machine(5).facts += "resolved=10.0.0.5 10.0.1.5\ndns-socket=0501000A 12 named.service named\n";

        Preflight.Report report = check(5, "dns: true\n");

        assertThat(bad(report))
                .containsExactlyInAnyOrder(
                        "error 10.0.0.2 port 53: taken by dnsmasq (pid 9, dnsmasq.service) at 0.0.0.0",
                        "error 10.0.0.3 port 53: taken by an unknown program at 10.0.0.3",
                        "warning 10.0.0.4 port 53: taken by my server (pid 11) at ::",
                        "error 10.0.0.5 port 53: taken by named (pid 12, named.service) at 10.0.1.5");
        assertThat(report.findings())
                .anySatisfy(one -> assertThat(one.remedy())
                        .contains("bind-interfaces", "systemctl disable --now dnsmasq.service", "dns: false"));
        assertThat(bad(check(5))).isEmpty();
        assertThat(bad(check(5, "dns: true\nagent-settings: {dns-port: 5353}\n")))
                .isEmpty();
    }

    @Test
    void anInstalledClusterMayHavePort53ButNoOtherProgramBesideIt() {
        machine(1).facts +=
                "installed=c1\nown-unit=slipway-master\ndns-socket=0000000000000000FFFF00000100000A 7 slipway-master.service java\n";
        machine(2).facts += "installed=c1\nown-unit=slipway-agent\ndns-socket=0200000A 8 - unbound\n";

        assertThat(bad(check(2, "dns: true\n", "c1")))
                .containsExactly("error 10.0.0.2 port 53: taken by unbound (pid 8) at 10.0.0.2");
    }

    @Test
    void refusesAResolverThatWouldRejectTheClustersAnswers() {
        machine(2).facts += "resolved-requires=DNSOverTLS\n";
        assertThat(bad(check(2, "dns: true\n"))).containsExactly("error 10.0.0.2 systemd-resolved: DNSOverTLS=yes");
        assertThat(bad(check(2))).isEmpty();
    }

    @Test
    void queriesEveryResolverFromEveryHost() {
        machine(1).reach = "dns:10.0.0.53 ok\ndns:10.0.0.54 ok\n";
        machine(2).reach = "10.0.0.1:7070 ok\ndns:10.0.0.53 ok\ndns:10.0.0.54 failed no response\n";
        Preflight.Report report = check(2, "resolvers: [10.0.0.53, 10.0.0.54]\n");
        assertThat(bad(report)).containsExactly("error 10.0.0.2 resolver 10.0.0.54: no response");
        assertThat(report.findings())
                .filteredOn(one -> one.check().equals("reachability"))
                .extracting(Finding::found)
                .containsExactlyInAnyOrder("0 ports of others", "1 ports of others");
        assertThat(machine(1).reached).contains("'dns:10.0.0.53' 'dns:10.0.0.54'");
    }

    /** The installer was killed while it started a master, and runs again before the master is ready. */
    @Test
    void ignoresPortsOfStartingDaemons() {
        machine(1).facts = machine(1).facts.replace("done=yes", "own-unit=slipway-master\ninstalled=c-1\ndone=yes");
        machine(1).facts = machine(1).facts.replace("listen=22", "listen=22\nlisten=7070");
        machine(2).facts = machine(2).facts.replace("done=yes", "installed=c-1\ndone=yes");
        Preflight.Report report = check(2, "", "c-1");
        assertThat(bad(report)).isEmpty();
        assertThat(machine(1).listening).contains("listen 120 0.0.0.0 >out");
        assertThat(machine(2).listening).contains("listen 120 0.0.0.0 5051 >out");
        assertThat(machine(2).reached).contains("'10.0.0.1:7070?'");
    }

    @Test
    void reportsAllProblemsOfAllHosts() {
        machine(1).facts = machine(1).facts.replace("listen=22", "listen=22\nlisten=7071");
        machine(2).refusal = new HostException(HostException.Kind.UNREACHABLE, "no SSH connection", "look");
        machine(3).refusal = new HostException(HostException.Kind.AUTHENTICATION, "user x is not let in", "key");
        machine(4).refusal = new HostException(HostException.Kind.SUDO, "sudo requires a password", "sudoers");
        machine(5).facts = machine(5).facts.replace("lib/slipway 90000000", "lib/slipway 1000");
        machine(6).skew = Duration.ofMinutes(-10);
        machine(8).facts = machine(8).facts.replace("machine-id=id8", "machine-id=id7");
        machine(9).facts = machine(9).facts.replace("java=25 /usr/lib/jvm/java-25", "java=21 /usr/lib/jvm/java-21");
        machine(10).facts = machine(10).facts.replace("done=yes", "unit=mesos-slave\nmissing=tar\ndone=yes");
        machine(11).reach = "10.0.0.1:7070 failed Connection refused\n";
        machine(12).reach = "10.0.0.1:7070 stuck 12000 bytes did not arrive\n";
        Preflight.Report report = check(12);
        assertThat(report.passed()).isFalse();
        assertThat(bad(report))
                .containsExactlyInAnyOrder(
                        "error 10.0.0.1 port 7071: taken",
                        "error 10.0.0.2 ssh: no SSH connection",
                        "error 10.0.0.3 ssh: user x is not let in",
                        "error 10.0.0.4 sudo: sudo requires a password",
                        "error 10.0.0.5 disk /var/lib/slipway: 0 MiB free",
                        "error 10.0.0.6 clock: 10 min behind",
                        "error 10.0.0.7, 10.0.0.8 machine-id: id7 on 2 hosts",
                        "error 10.0.0.9 java: no Java 25 or newer",
                        "warning 10.0.0.9 reachability: not checked: there is no Java for the check",
                        "error 10.0.0.10 programs: no tar",
                        "error 10.0.0.10 software: mesos-slave runs",
                        "error 10.0.0.11 reach 10.0.0.1:7070: Connection refused",
                        "error 10.0.0.12 mtu to 10.0.0.1:7070: 12000 bytes did not arrive");
        assertThat(report.findings())
                .filteredOn(one -> one.severity() != Severity.OK)
                .allSatisfy(one -> assertThat(one.remedy()).isNotEmpty());
    }

    @Test
    void requiresThePlatformOfTheBundledJava() {
        machine(2).facts = machine(2).facts.replace("arch=x86_64", "arch=aarch64");
        Preflight.Report report = check(2, "", "", Optional.of(new BundledJava("Linux", "x86_64")));
        assertThat(bad(report)).containsExactly("error 10.0.0.2 java: included in the archive, for Linux x86_64");
        assertThat(bad(check(2, "", "", Optional.of(new BundledJava("", ""))))).isEmpty();
    }

    @Test
    void requiresIpv4Addresses() {
        machine(1).facts = machine(1).facts.replace("done=yes", "detected=fd00::1\nresolved=10.0.0.2 \ndone=yes");
        assertThat(bad(check(2, "ip-detect: hostname -I\n")))
                .contains("error 10.0.0.1 dns: 10.0.0.2 has no IPv4 address", "error 10.0.0.1 ip-detect: fd00::1");
    }

    @Test
    void requiresHostsToResolveTheirOwnAddress() {
        machine(1).facts = machine(1)
                .facts
                .replace("done=yes", "resolved=10.0.0.1 127.0.1.1\nresolved=10.0.0.2 10.0.0.2\ndone=yes");
        assertThat(bad(check(2))).containsExactly("warning 10.0.0.1 address: 10.0.0.1 is 127.0.1.1 there");
        assertThat(bad(check(1))).isEmpty();
    }

    @Test
    void checksFiftyHosts() {
        assertThat(check(50).passed()).isTrue();
    }

    @Test
    void detectsStartingDaemons(@TempDir Path tools) throws IOException {
        Path systemctl = Files.writeString(tools.resolve("systemctl"), """
            #!/bin/sh
            [ "$1" = is-active ] || exit 0
            shift
            for unit; do
              case $unit in
                slipway-master) echo activating ;;
                marathon | slipway-agent) echo active ;;
                kubelet) echo activating ;;
                *) echo inactive ;;
              esac
            done
            """);
        Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwxr-xr-x"));
        Map<String, String> environment = Map.of("PATH", tools + ":" + System.getenv("PATH"));
        Inventory inventory =
                InventoryReader.read("masters: [localhost]").inventory().orElseThrow();
        Facts facts = Facts.of(new LocalHost("localhost", List.of(), environment), inventory, Clock.system());
        assertThat(facts.all("own-unit")).containsExactly("slipway-master", "slipway-agent");
        assertThat(facts.all("unit")).containsExactly("marathon");
    }

    @Test
    void readsFactsOfThisMachine() {
        Inventory inventory = InventoryReader.read("masters: [localhost]\nip-detect: echo 192.0.2.7")
                .inventory()
                .orElseThrow();
        Facts facts = Facts.of(new LocalHost("localhost", List.of(), Map.of()), inventory, Clock.system());
        assertThat(facts.one("kernel")).get().asString().startsWith("Linux");
        assertThat(facts.number("memory-kib")).isPositive();
        assertThat(facts.all("disk")).hasSize(3).allMatch(line -> line.matches("/\\S+ [0-9]+ \\S+ (yes|no)"));
        assertThat(facts.javaHomes()).isNotEmpty();
        assertThat(facts.skew()).isLessThan(Duration.ofSeconds(1));
        assertThat(facts.one("detected")).contains("192.0.2.7");
        assertThat(facts.address(inventory.hosts().get(0))).isEqualTo("192.0.2.7");
        assertThat(new LinkedHashMap<>(facts.values())).containsKey("listen");
        assertThat(BundledJava.of("OS_NAME=Linux\nOS_ARCH=" + System.getProperty("os.arch"))
                        .runsOn(facts.machine()))
                .isTrue();
    }

    /** The scripts of DC/OS are bash scripts. */
    @Test
    void runsBashScriptsForIpDetect() {
        Inventory inventory = InventoryReader.read("masters: [localhost]")
                .inventory()
                .orElseThrow()
                .withIpDetect("#!/usr/bin/env bash\nset -o pipefail\nif [[ a == a ]]; then echo 192.0.2.8; fi\n");
        Facts facts = Facts.of(new LocalHost("localhost", List.of(), Map.of()), inventory, Clock.system());
        assertThat(facts.one("detected")).contains("192.0.2.8");
    }

    @Test
    void warnsOfTheSettingsOfAnEngineThatItDoesNotManage() {
        machine(2).facts += "docker=20.10\ndocker-settings=false cgroupfs [journald]\ndocker-file=own\n";
        machine(3).facts += "docker=20.10\ndocker-settings=false systemd [journald json-file]\n";
        assertThat(bad(check(3, "docker: true\ndocker-insecure-registries: [10.0.0.0/24]\n")))
                .containsExactlyInAnyOrder(
                        "warning 10.0.0.2 docker live-restore: false",
                        "warning 10.0.0.2 docker log driver: [journald]",
                        "warning 10.0.0.2 docker cgroup driver: cgroupfs",
                        "warning 10.0.0.2 docker registries: /etc/docker/daemon.json of another author");
    }

    @Test
    void warnsIfAnAgentNeitherHasNorCanFetchTheJavaOfCassandra(@TempDir Path mirror) throws IOException {
        JavaMirror.add(mirror, 17, "linux", "aarch64");
        machine(2).facts = good(2).replace("java=17", "java=21").replace("debian 12", "debian 13");
        machine(3).facts = good(3).replace("java=17", "java=21").replace("x86_64", "aarch64");

        assertThat(check(4, "agent-settings:\n  java-source: " + mirror).findings())
                .filteredOn(finding -> finding.check().equals("java for packages"))
                .satisfiesExactly(
                        lacking -> {
                            assertThat(lacking.severity()).isEqualTo(Severity.WARNING);
                            assertThat(lacking.found()).contains("no Java 17 for linux/x64", "lists no such archive");
                            assertThat(lacking.remedy()).startsWith("unpack a JDK 17");
                        },
                        served -> assertThat(served.severity()).isEqualTo(Severity.OK));
    }

    @Test
    void refusesToInstallAnEngineThatNoRepositoryHas() {
        machine(1).facts += "docker-package=none\n";
        machine(2).facts += "docker=4.9\ndocker-package=none\n";
        machine(3).facts += "docker-package=unknown\n";
        machine(4).facts += "docker-package=docker-ce\n";

        assertThat(bad(check(4, "docker: true\n")))
                .containsExactly(
                        "error 10.0.0.2 docker: no repository has it",
                        "warning 10.0.0.3 docker: dnf cannot list its packages");
    }

    @Test
    void theAdviceForAFirewallCoversNamesAndContainers() {
        machine(2).facts += "unit=ufw\n";

        assertThat(check(2).findings().get(0).remedy())
                .contains("5051/tcp", "31000-32000/udp", "53/udp", "bridges", "slipway install firewall 10.0.0.2");
    }

    @Test
    void warnsOfAPublicAddressWithoutAFirewall() {
        machine(1).facts += "addresses=10.0.0.1 172.17.0.1 fd00::1\n";
        machine(2).facts += "addresses=10.0.0.2 203.0.113.7\n";
        assertThat(check(2).findings())
                .filteredOn(one -> one.severity() == Severity.WARNING)
                .extracting(one -> one.host() + " " + one.found())
                .containsExactly("10.0.0.2 none, and the public address 203.0.113.7");
    }

    @Test
    void warnsOfMissingProgramsWhereTheirFeatureIsWanted() {
        machine(1).facts += "lacks=conntrack\n";
        machine(2).facts += "package-manager=apt-get\nlacks=conntrack\nlacks=haproxy\nlacks=patroni\nlacks=etcd\n";
        machine(3).facts += "package-manager=apt-get\nlacks=etcd\nlacks=postgres\nelsewhere=postgres\n";
        machine(4).facts += "package-manager=dnf\nlacks=conntrack\nlacks=haproxy\n";

        Preflight.Report report = check(3, "public-agents: [10.0.0.4]\n");

        assertThat(report.passed()).isTrue();
        assertThat(report.findings())
                .filteredOn(one -> one.severity() == Severity.WARNING)
                .extracting(one -> one.host() + " " + one.remedy())
                .containsExactlyInAnyOrder(
                        "10.0.0.2 run 'apt-get install conntrack'",
                        "10.0.0.3 run 'apt-get install etcd-server'",
                        "10.0.0.4 run 'dnf install conntrack-tools'",
                        "10.0.0.4 run 'dnf install haproxy'");
    }
}
