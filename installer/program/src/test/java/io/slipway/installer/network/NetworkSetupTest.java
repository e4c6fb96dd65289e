package io.slipway.installer.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.slipway.client.ClientException;
import io.slipway.client.Network;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.testing.FakeHost;
import io.slipway.runtime.time.Clock;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of the installer on two simulated agents, of which the first is also the master. */
class NetworkSetupTest {
    private static final String HOSTS = "masters: [10.0.0.1]\nagents: [10.0.0.1, 10.0.0.2]\n";

    private final Machine first = new Machine("10.0.0.1");
    private final Machine second = new Machine("10.0.0.2");
    private final Masters masters = new Masters();
    private final List<String> notes = new ArrayList<>();
    private final Fleet fleet = new Fleet(
            new Hosts() {
                @Override
                public Host open(HostSpec spec) {
                    return spec.address().equals(first.name()) ? first : second;
                }

                @Override
                public void close() {}
            },
            2);
    private boolean fresh = true;
    private boolean secured = true;

    @TempDir
    private Path folder;

    private static final class Machine extends FakeHost {
        private String facts = "";
        private String lacks = "";
        private String routes = "";
        private int arrives = 1500;
        private boolean installs = true;
        private int scripts;

        Machine(String name) {
            super(name);
        }

        @Override
        public Result run(String program, Duration timeout) {
            scripts++;
            if (program.contains("prepare_network nft")) {
                return new Result(installs ? 0 : 1, "", "its package manager did not install nft");
            }
            return new Result(
                    0,
                    switch (program.split("[= ]", 2)[0]) {
                        case "others" -> facts + "\njava=25 /jdk\npackage-manager=apt-get\ndone=yes";
                        case "wireguard" -> lacks;
                        case "peers" -> routes;
                        case "cat" ->
                            "listening\n" + (arrives == 0 ? "" : "10.0.0.1=%d\n10.0.0.2=%1$d".formatted(arrives));
                        default -> "";
                    },
                    "");
        }

        @Override
        public Result send(String program, InputStream content, Duration timeout) {
            return new Result(0, "/tmp/probe", "");
        }
    }

    /** Their clock runs while they probe, or refuse for good. */
    private static final class Masters implements RunningNetwork, Clock {
        private NetworkSettings settings = InventoryReader.readNetwork(
                "{network: false, network-range: 10.200.0.0/14, network-mtu: 1500, network-wireguard: false, network-teams: open,"
                        + " network-ports: open, open-ports: []}");
        private final List<String> changes = new ArrayList<>();
        private List<String> problems = List.of();
        private String killedAt = "";
        private boolean busy;
        private long nanos;

        @Override
        public NetworkSettings settings() {
            return settings;
        }

        @Override
        public void change(NetworkSettings change) {
            if (change.lines().contains(killedAt)) {
                killedAt = "";
                throw new IllegalStateException("killed");
            }
            if (busy) {
                busy = false;
                throw refusal();
            }
            if (!problems.isEmpty()) {
                nanos += Duration.ofMinutes(3).toNanos();
                throw refusal();
            }
            changes.addAll(change.without(settings).lines());
            settings = change.or(settings);
        }

        @Override
        public List<Agent> probe() {
            nanos += Duration.ofMinutes(2).toNanos();
            return List.of(new Agent("10.0.0.2", true, problems));
        }

        @Override
        public boolean hasTasks() {
            return true;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanoTime() {
            return nanos;
        }
    }

    private static ClientException refusal() {
        SlipwayClient client = new SlipwayClient(
                new LoopbackTransport(
                        request -> CompletableFuture.completedFuture(HttpResponse.message(409, "taken back"))),
                Duration.ofSeconds(5),
                warning -> {});
        return catchThrowableOfType(
                ClientException.class,
                () -> client.network().change(Json.object().as(Network.Update.class)));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private StateFolder state() {
        return StateFolder.of(folder.resolve("cluster.yaml"), "c", masters);
    }

    private NetworkSetup setup(String yaml) {
        state().locked().close();
        return new NetworkSetup(new NetworkSetup.Setting(
                fleet,
                InventoryReader.read(HOSTS + yaml).inventory().orElseThrow(),
                state(),
                masters,
                masters,
                notes::add));
    }

    /** Returns the warnings and errors. */
    private List<String> deploy(String yaml) {
        masters.changes.clear();
        NetworkSetup setup = setup(yaml);
        List<Finding> findings = setup.check(new NetworkSetup.Situation(fresh, secured));
        if (findings.stream().noneMatch(one -> one.severity() == Severity.ERROR)) {
            setup.prepare(Set.of());
            fresh = false;
            setup.apply();
        }
        return findings.stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(one -> one.severity().text() + " " + one.check() + ": " + one.found())
                .toList();
    }

    @Test
    void aNewClusterGetsAnEncryptedNetworkClosedTeamsAndPortsAndNamesInContainers() {
        assertThat(deploy("")).isEmpty();
        assertThat(masters.changes)
                .containsExactly(
                        "network: true",
                        "network-wireguard: true",
                        "network-teams: report",
                        "network-ports: report",
                        "network-teams: closed",
                        "network-ports: closed");
        assertThat(setup("").inventory().names()).contains(Inventory.Names.CONTAINERS);
        assertThat(setup("dns: false").inventory().containerDns()).isFalse();
    }

    @Test
    void aBusyAgentDoesNotEndTheDefault() {
        masters.busy = true;
        deploy("");
        assertThat(masters.changes).contains("network-teams: closed");
    }

    @Test
    void teamsStayOpenWithoutALogin() {
        secured = false;
        assertThat(deploy("network-teams: closed")).containsExactly("error network: it has no login, and so no teams");
        deploy("");
        assertThat(masters.settings.lines()).contains("network: true", "network-teams: open", "network-ports: closed");
    }

    @Test
    void theFileOverridesEachDefault() {
        deploy("network-wireguard: false\nnetwork-teams: open\nnetwork-ports: open\nopen-ports: [8443, 9000-9010]");
        assertThat(masters.changes).containsExactly("network: true", "open-ports: [8443, 9000-9010]");
        deploy("open-ports: [8443, 9000-9010]");
        assertThat(masters.changes).isEmpty();
        assertThat(deploy("network-ports: closed"))
                .containsExactly("error network: tasks run, and may have clients outside");
        deploy("network-ports: report\nopen-ports: []");
        assertThat(masters.changes).containsExactly("network-ports: report", "open-ports: []");
    }

    @Test
    void aNewClusterCanDoWithout() {
        deploy("network: false");
        deploy("");
        assertThat(masters.settings.isOn()).isFalse();
    }

    @Test
    void anExistingClusterChangesOnlyWhenAskedAndReportsFirst() {
        fresh = false;
        deploy("");
        assertThat(masters.changes).isEmpty();
        assertThat(second.scripts).isZero();
        assertThat(setup("").inventory().containerDns()).isFalse();

        deploy("network: true");
        assertThat(masters.changes).containsExactly("network: true");
        assertThat(deploy("network-teams: closed"))
                .containsExactly("error network: tasks run, and may use other teams");
        deploy("network-teams: report");
        deploy("network-teams: closed");
        assertThat(masters.changes).containsExactly("network-teams: closed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "network: true\nnetwork-teams: closed"})
    void keepsWhatAnAdminHasSwitched(String yaml) {
        deploy(yaml);
        for (String order : List.of("network-teams: open", "network: false")) {
            masters.change(InventoryReader.readNetwork(order));
            assertThat(deploy(yaml)).isEmpty();
            assertThat(masters.changes).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"network: true", "network-teams: report", "network-teams: closed", "network-ports: closed"})
    void anInterruptedInstallationContinues(String step) {
        masters.killedAt = step;
        assertThatThrownBy(() -> deploy("")).hasMessage("killed");
        deploy("");
        assertThat(masters.settings.lines())
                .contains("network: true", "network-wireguard: true", "network-teams: closed", "network-ports: closed");
    }

    @Test
    void anObstacleStopsTheInstallationUnlessTheFileDoesWithoutTheNetwork() {
        second.arrives = 0;
        first.lacks = "no-module=vxlan";
        assertThat(deploy(""))
                .containsExactly("error network kernel: no vxlan", "error tunnel from 10.0.0.1: no packet arrives");
        assertThat(setup("").check(new NetworkSetup.Situation(true, true)))
                .filteredOn(one -> one.severity() == Severity.ERROR)
                .allMatch(one -> one.remedy().contains("'network: false'"));

        assertThat(deploy("network: false")).isEmpty();
        assertThat(masters.settings.isOn()).isFalse();
        assertThat(setup("").inventory().containerDns()).isFalse();
    }

    @Test
    void aMissingProgramStopsTheInstallation() {
        second.installs = false;
        assertThatThrownBy(() -> deploy("")).hasMessageContainingAll("10.0.0.2: its package manager", "network: false");
        assertThat(masters.changes).isEmpty();
    }

    @Test
    void aRefusalOfTheMastersStopsEachRunUntilTheDefaultsHold() {
        masters.problems = List.of("no answer from 10.0.0.1");
        for (int run = 0; run < 2; run++) {
            assertThatThrownBy(() -> deploy("")).hasMessageContaining("taken back");
        }
        masters.problems = List.of();
        deploy("");
        assertThat(masters.settings.lines())
                .contains("network: true", "network-teams: closed", "network-ports: closed");
        masters.problems = List.of("no answer from 10.0.0.1");
        assertThat(setup("").postflight()).extracting(Finding::severity).containsExactly(Severity.ERROR);
    }

    @Test
    void choosesAFreeRangeAndTheLowestMtu() {
        first.facts = "route=0.0.0.0/1 dev tun0\nroute=10.0.0.0/8 via 10.0.0.9 dev eth0\nroute=10.203.9.0/24 dev eth1";
        second.arrives = 1450;
        second.routes = "10.0.0.1=1500\n10.0.0.1=1400";
        assertThat(deploy("network: true\nnetwork-range: 10.200.0.0/14\nnetwork-mtu: 1450"))
                .containsExactly("error network range: overlaps 10.203.9.0/24 dev eth1", "error network mtu: 1400");
        deploy("");
        assertThat(masters.changes).contains("network-range: 10.232.0.0/14", "network-mtu: 1400");
    }

    @Test
    void aNewAgentMustFitTheRunningNetwork() {
        deploy("");
        first.facts = "agent-installed=yes\nudp=4799";
        second.arrives = 1400;
        assertThat(deploy("")).containsExactly("error network mtu: 1400");
    }

    @Test
    void containersKeepTheirNameServersBehindAFirewall() {
        second.lacks = "bridges=closed";
        assertThat(deploy("")).containsExactly("warning port 53: the firewall has no rule for bridges");
        assertThat(masters.settings.isOn()).isTrue();
        assertThat(setup("").inventory().containerDns()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network-range: 10.200.0.1/14",
                "network-range: 8.0.0.0/8",
                "network-range: 10.0.0.0/24",
                "network-range: 172.0.0.0/8",
                "network-mtu: 500",
                "network-teams: true",
                "open-ports: [65536]",
                "open-ports: [53/udp]",
                "network: false\nnetwork-ports: closed",
                "network: false\nnetwork-teams: closed"
            })
    void refusesWrongValues(String yaml) {
        assertThat(InventoryReader.read(HOSTS + yaml).problems()).hasSize(1);
    }
}
