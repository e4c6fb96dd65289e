package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Machines join by Debian's cloud-init, from a file that the installer writes. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH})
@LongTest(guards = {"installer", "admission"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallCloudInitTest {
    private static final String SEED = "/var/lib/cloud/seed/nocloud";
    private static final String UNIT = "cat /etc/systemd/system/slipway-agent.service";
    private static final String SETTINGS = "grep -vE '^(hostname|attributes|container-dns) ' /etc/slipway/agent.conf";

    /** It reads only the seed on the disk, and leaves network, keys and devices alone. The test starts its stages. */
    private static final String NO_CLOUD = """
            set -e
            systemctl mask --quiet cloud-init-local.service cloud-init.service cloud-config.service cloud-final.service
            mkdir -p /etc/cloud/cloud.cfg.d %1$s
            echo 'instance-id: test' >%1$s/meta-data
            cat >/etc/cloud/cloud.cfg.d/99-test.cfg <<'END'
            datasource_list: [NoCloud]
            datasource: {NoCloud: {fs_label: null}}
            network: {config: disabled}
            cloud_init_modules: [write-files]
            cloud_config_modules: [runcmd]
            cloud_final_modules: [scripts-user]
            END
            """.formatted(SEED);

    private final HostSite site = HostSite.shared();
    private final Installer installer = Installer.in(site.folder("cloud-init"));
    private final List<TestHost> all = site.boot("m1", "agent", "spot", "keeper");
    private final TestHost master = site.host("m1");
    private final TestHost agent = site.host("agent");
    private final TestHost spot = site.host("spot");
    private final TestHost keeper = site.host("keeper");
    private final Path file = installer.folder().resolve("user-data");
    private UserDoor door;

    @Test
    void machinesJoinAndAreForgottenUnlessTheyHoldData() {
        prepareHosts();
        configure(List.of(agent));
        installer.run("deploy").orFail();
        door = UserDoor.logIn(installer, master);
        String token = writeFile();

        join(spot);
        join(keeper);
        assertThat(spot.root(UNIT)).isEqualTo(agent.root(UNIT));
        assertThat(spot.root(SETTINGS)).isEqualTo(agent.root(SETTINGS));
        assertThat(spot.root("ls -d /var/lib/slipway-join /etc/slipway/join-token 2>/dev/null || true"))
                .isBlank();
        theTokenDecidesTheAttributes();
        run(
                "db",
                keeper,
                ",'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':8}}]}");
        theInstallerKnowsThem();

        aLostMachineIsForgottenAndItsAddressIsFree();
        aMachineWithDataIsKept();

        assertThat(succeeds("remove-node", spot.address())).contains("delete the machine");
        assertThat(machine(spot)).isEmpty();
        replace(spot);
        run("web", spot, "");

        assertThat(succeeds("upgrade", LaterRelease.archive().toString()))
                .contains("2 joined machines (", "are not on release", "file of join token " + token + " installs");
        theInstallerTakesOverAMachine();

        awaitState(spot, "active");
        assertThat(sleepers(spot)).isNotBlank();
        assertThat(succeeds("uninstall", "--yes")).contains("1 joined machine (" + spot.address() + ") is left");
        await("the task of the machine to end", () -> sleepers(spot).isBlank());
    }

    private void prepareHosts() {
        PackageFolder packages = PackageFolder.download(site.folder("packages"), agent, "cloud-init");
        all.forEach(TestHost::compileQuickly);
        List.of(agent, spot, keeper).parallelStream().forEach(host -> {
            packages.offerTo(host);
            host.script(NO_CLOUD);
            PackageFolder.install(host, host == agent ? "python3" : "cloud-init");
        });
    }

    private void configure(List<TestHost> agents) {
        installer.hosts(site.key(), List.of(master), agents, List.of());
        installer.add("master-settings: {ping-interval: 4s, agent-loss-slow: 5s, agent-loss-interval: 5s}");
    }

    /** Returns the id of the token. */
    private String writeFile() {
        String url = "http://" + agent.address() + ":8000/release.tar.gz";
        String command = "cloud-init --json --pool ci --attribute zone:b --forget-after 20s --archive-url " + url
                + " -o " + file;
        Commands.Outcome outcome = installer.run(command.split(" "));
        assertThat(outcome.exitCode()).as(outcome.said()).isZero();
        JsonNode written = json(outcome.out());
        assertThat(file.toFile().length())
                .as("user data has 16 KiB at some providers")
                .isLessThan(16 << 10);
        agent.copy(Path.of(written.path("archive").asText()), "/srv/release.tar.gz");
        agent.root("systemd-run python3 -m http.server --directory /srv 8000");
        return written.path("tokenId").asText();
    }

    private void join(TestHost host) {
        host.copy(file, SEED + "/user-data");
        assertThat(host.root("cloud-init schema --config-file " + SEED + "/user-data 2>&1"))
                .contains("Valid cloud-config");
        String said = host.root("{ cloud-init init --local; cloud-init init; cloud-init modules --mode config;"
                + " cloud-init modules --mode final; cat /var/log/cloud-init-output.log; } 2>&1");
        assertThat(said).contains("This machine has joined the cluster");
        awaitState(host, "active");
    }

    /** A new machine at the same address. */
    private void replace(TestHost host) {
        host.root("systemctl stop slipway-agent && rm -rf /etc/slipway /var/lib/slipway /opt/slipway"
                + " /var/log/cloud-init-output.log && cloud-init clean");
        join(host);
    }

    private void theTokenDecidesTheAttributes() {
        master.root("systemctl stop slipway-master");
        spot.root("sed -i 's/^attributes = .*/attributes = pool:bank;gpu:yes/' /etc/slipway/agent.conf"
                + " && systemctl restart slipway-agent");
        master.root("systemctl start slipway-master");
        List.of(spot, keeper).forEach(host -> awaitState(host, "active"));
        await("the agent to return", () -> node(agent).isPresent());

        JsonNode expected = node(agent).orElseThrow().path("attributes");
        assertThat(node(spot).orElseThrow().path("attributes"))
                .isEqualTo(((ObjectNode) expected).put("pool", "ci").put("zone", "b"));
    }

    private void theInstallerKnowsThem() {
        assertThat(succeeds("status")).containsPattern(keeper.address() + " +joined machine .* active");
        assertThat(succeeds("patch", "--run", "true", "--dry-run")).contains("2 joined machines", "not patched");
        Commands.Outcome refused = installer.run("remove-node", keeper.address());
        assertThat(refused.exitCode()).as(refused.said()).isEqualTo(1);
        assertThat(refused.said()).contains(keeper.address() + " has volumes", "/db");
    }

    private void aLostMachineIsForgottenAndItsAddressIsFree() {
        String key = machine(spot).orElseThrow().path("key").asText();
        spot.powerOff();
        await("the machine to be forgotten", () -> machine(spot).isEmpty());
        assertThat(door.get("/mesos/slaves")).doesNotContain('"' + spot.address() + '"');
        assertThat(door.get("/system/v1/revoked-agents")).contains(key);

        spot.powerOn();
        await(
                "its certificate to be refused",
                () -> spot.root("journalctl -u slipway-agent").contains("was revoked"));
        replace(spot);
    }

    private void aMachineWithDataIsKept() {
        String id = node(keeper).orElseThrow().path("id").asText();
        String problem = "machine-kept:" + keeper.address();
        keeper.powerOff();
        await("a problem", () -> door.get("/slipway/v1/problems").contains(problem));
        assertThat(succeeds("postflight")).contains("it holds volumes");

        keeper.powerOn();
        awaitState(keeper, "active");
        assertThat(node(keeper).orElseThrow().path("id").asText()).isEqualTo(id);
        await("the problem to end", () -> !door.get("/slipway/v1/problems").contains(problem));
        await("the app to return to its data", () -> !sleepers(keeper).isBlank());
    }

    private void theInstallerTakesOverAMachine() {
        List.of(spot, keeper).forEach(host -> awaitState(host, "active"));
        String id = node(keeper).orElseThrow().path("id").asText();
        String task = sleepers(keeper);
        configure(List.of(agent, keeper));
        succeeds("add-node", keeper.address());

        assertThat(machine(keeper)).isEmpty();
        assertThat(node(keeper).orElseThrow().path("id").asText()).isEqualTo(id);
        assertThat(sleepers(keeper)).isEqualTo(task);
        assertThat(keeper.root("readlink /opt/slipway/current")).isEqualTo(agent.root("readlink /opt/slipway/current"));
    }

    private void run(String id, TestHost host, String more) {
        String app = "{'id':'" + id + "','cmd':'exec sleep 9999','user':'nobody','cpus':0.1,'mem':32,"
                + "'constraints':[['hostname','IS','" + host.address() + "']]" + more + "}";
        assertThat(door.ask("POST", "/v2/apps", app.replace('\'', '"')).statusCode())
                .isEqualTo(201);
        await(id + " to run", () -> !sleepers(host).isBlank());
    }

    private static String sleepers(TestHost host) {
        return host.root("pgrep -xf 'sleep 9999' || true");
    }

    private String succeeds(String... phase) {
        Commands.Outcome outcome = installer.run(phase);
        assertThat(outcome.exitCode()).as(outcome.said()).isZero();
        return outcome.said();
    }

    private void awaitState(TestHost host, String state) {
        await(
                host.name() + " to be " + state,
                () -> door.ask("GET", "/system/v1/machines", "").statusCode() == 200
                        && machine(host)
                                .filter(one -> one.path("state").asText().equals(state))
                                .isPresent());
    }

    private Optional<JsonNode> machine(TestHost host) {
        return find("/system/v1/machines", "machines", "name", host);
    }

    private Optional<JsonNode> node(TestHost host) {
        return find("/mesos/slaves", "slaves", "hostname", host);
    }

    private Optional<JsonNode> find(String path, String list, String field, TestHost host) {
        return json(door.get(path))
                .path(list)
                .valueStream()
                .filter(one -> one.path(field).asText().equals(host.address()))
                .findFirst();
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        Commands.await(what, Duration.ofMinutes(3), () -> condition.getAsBoolean() ? true : null);
    }
}
