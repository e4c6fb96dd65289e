package io.slipway.installer.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.plan.DesiredState;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.ObservedState;
import io.slipway.installer.plan.Planner;
import io.slipway.installer.plan.Reason;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.plan.Step;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.testing.FolderMachine;
import io.slipway.testing.Commands;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real steps with a real shell, in a folder that replaces the root, with fakes for systemd and users. */
@SlowTest
class StepsOnAFolderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Ownership OURS = new Ownership("c", Optional.of("c-1"));

    @TempDir
    private Path folder;

    private FolderMachine host;
    private Path root;
    private HostSteps steps;
    private ReleaseArchive archive;
    private List<Item> desired;

    @BeforeEach
    void prepare() throws IOException {
        host = new FolderMachine("trial", folder, folder.resolve("starts"));
        root = host.root();
        steps = new HostSteps(host, root.toString(), TIMEOUT);
        archive = archive("one");
        desired = desired("masters: [10.0.0.1]\nagents: [10.0.0.1]", archive);
    }

    private ReleaseArchive archive(String content) throws IOException {
        return ReleaseArchive.pack(FolderMachine.distribution(folder, content), folder.resolve("archives"));
    }

    private static List<Item> desired(String yaml, ReleaseArchive release) {
        Inventory inventory = InventoryReader.read(yaml).inventory().orElseThrow();
        HostSpec spec = inventory.hosts().get(0);
        Node node = new Node(spec, spec.address(), "/usr/lib/jvm/java-25");
        return new DesiredState(
                        inventory,
                        List.of(node),
                        release.id(),
                        new Secrets("c-1", "0123456789abcdef", Optional.empty()),
                        Set.of(),
                        Map.of())
                .on(node);
    }

    private List<Step> plan(List<Item> items) {
        return Planner.steps("c-1", items, steps.observe(items));
    }

    private void perform(List<Step> plan, ReleaseArchive release) {
        List<Step> done = new ArrayList<>();
        for (List<Step> together : HostSteps.batches(plan)) {
            if (together.get(0).item().kind() == Item.Kind.RELEASE
                    && steps.needsArchive(release.id().archive())) {
                steps.sendArchive(release.file(), release.id().archive(), (sent, all) -> {});
            }
            steps.perform(together, done::add);
        }
        assertThat(done).isEqualTo(plan);
    }

    private static Step file(String name) {
        return new Step(
                new Item.TextFile(name, "root", "600", "text", false, false),
                new Reason(Reason.Kind.MISSING, "missing"));
    }

    @Test
    void stopsAtTheFirstFailure() {
        List<Step> done = new ArrayList<>();
        Step first = file("/etc/one");
        List<Step> three = List.of(first, file("/etc/one/below-a-file"), file("/etc/three"));
        assertThatThrownBy(() -> steps.perform(three, done::add))
                .isInstanceOf(HostException.class)
                .hasMessageContaining("file /etc/one/below-a-file");
        assertThat(done).containsExactly(first);
        assertThat(root.resolve("etc/one")).hasContent("text");
        assertThat(root.resolve("etc/three")).doesNotExist();
    }

    @Test
    void secondPlanIsEmpty() throws IOException {
        perform(plan(desired), archive);
        assertThat(plan(desired)).isEmpty();
        assertThat(host.read("/opt/slipway/releases/" + archive.id().id() + "/bin/slipway"))
                .contains("# one");
        assertThat(Files.readSymbolicLink(root.resolve("opt/slipway/current")))
                .hasToString("/opt/slipway/releases/" + archive.id().id());
        assertThat(Files.getPosixFilePermissions(root.resolve("etc/slipway/agent.conf")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.readString(root.resolve("etc/slipway/agent.conf")))
                .contains("masters = http://10.0.0.1:7070", "join-token = 0123456789abcdef");
        assertThat(folder.resolve("known/active-slipway-agent.service")).exists();
    }

    @Test
    void continuesAfterAnyInterruption() throws IOException {
        Random random = new Random(7);
        for (int round = 0; round < 4; round++) {
            List<Step> plan = plan(desired);
            perform(plan.subList(0, random.nextInt(plan.size() + 1)), archive);
            damage(random);
        }
        perform(plan(desired), archive);
        assertThat(plan(desired)).isEmpty();
    }

    private void damage(Random random) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("installed.json"))
                    .toList();
        }
        if (!files.isEmpty()) {
            Files.writeString(files.get(random.nextInt(files.size())), "spoilt");
            Files.deleteIfExists(files.get(random.nextInt(files.size())));
        }
    }

    @Test
    void changesOnlyDifferentItemsAndRestartsTheirDaemon() throws IOException {
        perform(plan(desired), archive);
        List<Item> changed =
                desired("masters: [10.0.0.1]\nagents: [10.0.0.1]\nagent-settings: {cap-cpu: true}", archive);
        assertThat(plan(changed))
                .extracting(Step::text)
                .containsExactly(
                        "~ file /etc/slipway/agent.conf (different content)",
                        "~ service slipway-agent.service (the configuration of slipway-agent.service has changed)");
        perform(plan(changed), archive);
        assertThat(Files.readString(folder.resolve("known/starts-slipway-agent.service")))
                .isEqualTo("restart\nrestart\n");
        assertThat(Files.readString(folder.resolve("known/starts-slipway-master.service")))
                .isEqualTo("restart\n");
    }

    @Test
    void keepsThePreviousReleaseForARollback() throws IOException {
        perform(plan(desired), archive);
        ReleaseArchive next = archive("two");
        List<Item> upgraded = desired("masters: [10.0.0.1]\nagents: [10.0.0.1]", next);
        perform(plan(upgraded), next);
        assertThat(plan(upgraded)).isEmpty();
        assertThat(Files.readSymbolicLink(root.resolve("opt/slipway/previous")))
                .hasToString("/opt/slipway/releases/" + archive.id().id());
        assertThat(plan(desired)).noneMatch(step -> step.item().kind() == Item.Kind.RELEASE);
    }

    @Test
    void deletesUnusedReleases() throws Exception {
        Path releases = root.resolve("opt/slipway/releases");
        perform(plan(desired), archive);
        List<String> ids = new ArrayList<>(List.of(archive.id().id()));
        for (String content : List.of("two", "three", "four")) {
            ReleaseArchive next = archive(content);
            perform(plan(desired("masters: [10.0.0.1]", next)), next);
            ids.add(next.id().id());
        }
        Files.writeString(releases.resolve(".sent-and-never-unpacked.tar.gz"), "");
        ProcessBuilder using = new ProcessBuilder("sleep", "600");
        using.environment().put("JAVA_HOME", releases.resolve(ids.get(1)) + "/jre");
        Process old = using.start();
        try {
            assertThat(steps.clearReleases()).containsExactly(ids.get(0));
        } finally {
            old.destroyForcibly().waitFor();
        }
        assertThat(steps.clearReleases()).containsExactly(ids.get(1));
        try (Stream<Path> left = Files.list(releases)) {
            assertThat(left.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(ids.get(2), ids.get(3));
        }
        assertThat(plan(desired("masters: [10.0.0.1]", archive("four"))))
                .as("the list on the host is complete")
                .isEmpty();
        assertThat(steps.observe(desired).made())
                .contains("release /opt/slipway/releases/" + ids.get(2))
                .doesNotContain("release /opt/slipway/releases/" + ids.get(0));
    }

    @Test
    void doesNotRemoveAnotherCluster() throws IOException {
        perform(plan(desired), archive);
        for (Ownership other :
                List.of(new Ownership("c", Optional.of("c-2")), new Ownership("other", Optional.empty()))) {
            assertThatThrownBy(() -> Removal.from(host, other, root.toString(), TIMEOUT))
                    .isInstanceOf(HostException.class)
                    .hasMessageContaining("belongs to the cluster c-1");
        }
        assertThat(plan(desired)).isEmpty();
        assertThat(Removal.from(host, new Ownership("C", Optional.empty()), root.toString(), TIMEOUT))
                .as("the installer's state is lost, but the cluster's name is the same")
                .isTrue();
    }

    @Test
    void reportsWhyAUnitDoesNotStart() {
        host.breakUnits();
        List<Step> plan = plan(desired);
        assertThatThrownBy(() -> perform(plan, archive))
                .isInstanceOf(HostException.class)
                .hasMessageContaining("slipway-master.service does not start")
                .hasMessageContaining("slipway daemon: why it does not start")
                .hasMessageNotContaining("a line of its log");
    }

    @Test
    void restoresThePreviousConfiguration() {
        perform(plan(desired), archive);
        String settings = host.read("/etc/slipway/agent.conf");
        List<Step> plan = plan(desired(
                "masters: [10.0.0.1]\nagents: [{address: 10.0.0.1, attributes: {rack: " + FolderMachine.REFUSED + "}}]",
                archive));
        assertThat(steps.refusal(
                        "agent",
                        Optional.of(FolderMachine.REFUSED),
                        Layout.release(archive.id().id()),
                        "/j"))
                .hasValueSatisfying(
                        why -> assertThat(why).contains("agent.conf:1: ").doesNotContain("/tmp"));
        assertThat(steps.refusal(
                        "agent", Optional.empty(), Layout.release(archive.id().id()), "/j"))
                .isEmpty();

        steps.saveConfiguration("agent");
        assertThatThrownBy(() -> perform(plan, archive)).isInstanceOfSatisfying(HostException.class, e -> {
            assertThat(e.kind()).isEqualTo(HostException.Kind.SETTINGS);
            assertThat(e.remedy()).contains("cluster.yaml");
        });
        steps.saveConfiguration("agent"); // like the next run does
        steps.restoreConfiguration("agent");

        assertThat(host.read("/etc/slipway/agent.conf")).isEqualTo(settings);
        assertThat(plan(desired)).isEmpty();
    }

    @Test
    void refusesADamagedArchive() throws IOException {
        Path damaged = Files.writeString(folder.resolve("damaged.tar.gz"), "half of it");
        assertThatThrownBy(() -> steps.sendArchive(damaged, archive.id().archive(), (sent, all) -> {}))
                .isInstanceOf(HostException.class)
                .hasMessageContaining("expected " + archive.id().archive());
        assertThat(steps.needsArchive(archive.id().archive())).isTrue();
        assertThat(root.resolve("opt/slipway/releases")).isEmptyDirectory();
    }

    @Test
    void removalLeavesNothingBehind() throws IOException {
        Path foreign =
                Files.createDirectories(root.resolve("etc/systemd/system")).resolve("other.service");
        Files.writeString(foreign, "mine");
        List<Step> plan = plan(desired);
        perform(plan.subList(0, plan.size() - 1), archive);
        assertThat(Removal.from(host, OURS, root.toString(), TIMEOUT)).isTrue();
        try (Stream<Path> all = Files.walk(root)) {
            assertThat(all.filter(path -> !Files.isDirectory(path))).containsExactly(foreign);
        }
        assertThat(folder.resolve("known/active-slipway-master.service")).doesNotExist();
        assertThat(folder.resolve("known/passwd-slipway")).doesNotExist();
        assertThat(steps.observe(desired).made()).isEmpty();
        assertThat(Removal.from(host, OURS, root.toString(), TIMEOUT)).isFalse();
    }

    @Test
    void removesTheAgentsContainersOnceTheirEngineRuns() throws IOException {
        perform(plan(desired), archive);
        Path meta = Files.createDirectories(root.resolve("var/lib/slipway/agent/agents/0/meta"));
        Files.writeString(meta.resolve("engine-socket"), folder.resolve("engine.sock") + "\n");
        Files.writeString(meta.resolve("engine-label"), "slipway.agent=0a1b2c3d\n");
        Path own = Files.writeString(host.known().resolve("container-1"), "slipway.agent=0a1b2c3d\n");
        Path foreign = Files.writeString(host.known().resolve("container-2"), "slipway.agent=ffffffff\n");
        assertThatThrownBy(() -> Removal.from(host, OURS, root.toString(), TIMEOUT))
                .isInstanceOf(HostException.class)
                .hasMessageContaining("engine.sock does not answer");

        Files.createFile(host.known().resolve("active-docker.service"));
        assertThat(Removal.from(host, OURS, root.toString(), TIMEOUT)).isTrue();
        assertThat(own).doesNotExist();
        assertThat(foreign).exists();
    }

    @Test
    void keepsAnExistingUser() throws IOException {
        Files.createFile(folder.resolve("known/passwd-slipway"));
        Files.createFile(folder.resolve("known/group-slipway"));
        perform(plan(desired), archive);
        ObservedState observed = steps.observe(desired);
        assertThat(observed.made()).doesNotContain("user slipway").contains("folder /opt/slipway");
        Removal.from(host, OURS, root.toString(), TIMEOUT);
        assertThat(folder.resolve("known/passwd-slipway")).exists();
    }

    @Test
    void putsTheClusterBeforeTheHostsNameServersAndRestoresThem() throws IOException {
        String yaml = "masters: [10.0.0.1]\nagents: [10.0.0.1]\n";
        String own = "search corp.example\nnameserver 10.9.9.9\noptions rotate ndots:2\n";
        Path file =
                Files.writeString(Files.createDirectories(root.resolve("etc")).resolve("resolv.conf"), own);
        List<Item> withDns = desired(yaml + "dns: true\n", archive);
        perform(plan(withDns), archive);
        assertThat(Files.readString(file))
                .containsSubsequence(
                        "nameserver 10.0.0.1\n", "search corp.example\nnameserver 10.9.9.9\noptions ndots:2\n");
        assertThat(host.read("/etc/slipway/agent.conf")).contains("container-dns = 10.0.0.1\n");
        assertThat(plan(withDns)).isEmpty();

        Files.writeString(file, "nameserver 10.8.8.8\n"); // as a DHCP client does
        perform(plan(withDns), archive);
        assertThat(Files.readString(file)).contains("10.0.0.1", "10.8.8.8").doesNotContain("10.9.9.9");
        Files.writeString(file, "nameserver 10.0.0.11\n" + Files.readString(file));
        perform(plan(withDns), archive);
        assertThat(Files.readString(file)).as("a server that was put first").doesNotContain("10.0.0.11");

        perform(plan(desired(yaml, archive)), archive);
        assertThat(file).hasContent("nameserver 10.8.8.8\n");
        assertThat(root.resolve("etc/resolv.conf.before-slipway")).doesNotExist();
    }

    @Test
    void withSystemdResolvedOnlyAddsItsOwnFile() throws IOException {
        String yaml = "masters: [10.0.0.1]\nagents: [10.0.0.1]\n";
        Path file = Files.writeString(
                Files.createDirectories(root.resolve("etc")).resolve("resolv.conf"), "nameserver 127.0.0.53\n");
        Files.writeString(
                Files.createDirectories(root.resolve("run/systemd/resolve")).resolve("resolv.conf"),
                "nameserver 10.9.9.9\n");

        perform(plan(desired(yaml + "dns: true\n", archive)), archive);
        assertThat(host.read("/etc/systemd/resolved.conf.d/slipway.conf"))
                .isEqualTo("[Resolve]\nDNS=\nDNS=10.0.0.1\nDomains=~mesos ~thisdcos.directory ~thisdcos.global\n");
        assertThat(host.read("/etc/resolv.conf.before-slipway")).isEqualTo("nameserver 10.9.9.9\n");
        assertThat(file).hasContent("nameserver 127.0.0.53\n");
        assertThat(plan(desired(yaml + "dns: true\n", archive))).isEmpty();

        Files.writeString(root.resolve("etc/systemd/resolved.conf.d/slipway.conf"), "[Resolve]\nDNS=10.0.0.1\n");
        assertThat(plan(desired(yaml + "dns: true\n", archive)))
                .as("a file that keeps global servers is replaced")
                .hasSize(1);
        perform(plan(desired(yaml + "dns: true\n", archive)), archive);
        Files.writeString(file, "nameserver 10.8.8.8\n");
        assertThat(plan(desired(yaml + "dns: true\n", archive)))
                .as("systemd-resolved is bypassed")
                .hasSize(1);

        perform(plan(desired(yaml, archive)), archive);
        assertThat(root.resolve("etc/systemd/resolved.conf.d")).doesNotExist();
    }

    @Test
    void configuresTheEngineUnlessSomebodyElseHas() throws IOException {
        String yaml = "masters: [10.0.0.1]\nagents: [10.0.0.1]\ndocker: true\n";
        perform(plan(desired(yaml, archive)), archive);
        assertThat(host.read("/etc/docker/daemon.json"))
                .isEqualTo("{\"live-restore\": true, \"insecure-registries\": []}\n");
        assertThat(plan(desired(yaml, archive))).isEmpty();
        assertThat(host.read(Planner.RECORD)).as("what uninstall removes").doesNotContain("docker");

        List<Item> changed = desired(yaml + "docker-insecure-registries: [10.0.0.1:31500]\n", archive);
        assertThat(plan(changed)).extracting(step -> step.item().id()).containsExactly("engine docker");
        perform(plan(changed), archive);
        assertThat(host.read("/etc/docker/daemon.json")).contains("[\"10.0.0.1:31500\"]");

        Files.writeString(root.resolve("etc/docker/daemon.json"), "{}");
        Files.delete(host.known().resolve("active-docker.service"));
        perform(plan(changed), archive);
        assertThat(host.read("/etc/docker/daemon.json")).isEqualTo("{}");
        assertThat(host.known().resolve("active-docker.service")).exists();
    }

    @Test
    void theEngineIsRestartedForAnotherProxyButNotForAnotherHost() throws IOException {
        String yaml = "masters: [10.0.0.1]\nagents: [10.0.0.1%s]\ndocker: true\n";
        String proxied = yaml + "https-proxy: http://me:pw@proxy.example:3128\n";
        Path starts = host.known().resolve("starts-docker.service");

        for (String more : List.of("", ", 10.0.0.2")) {
            perform(plan(desired(proxied.formatted(more), archive)), archive);
            assertThat(plan(desired(proxied.formatted(more), archive))).isEmpty();
        }
        assertThat(Files.readAllLines(starts)).containsOnlyOnce("try-restart");
        assertThat(host.read("/etc/docker/slipway-proxy.env"))
                .contains("HTTPS_PROXY=\"http://me:pw@", ".mesos", "10.0.0.2");
        assertThat(host.read("/etc/systemd/system/docker.service.d/slipway-proxy.conf"))
                .contains("EnvironmentFile=-/etc/docker/slipway-proxy.env");

        perform(plan(desired(yaml.formatted(""), archive)), archive);
        assertThat(plan(desired(yaml.formatted(""), archive))).isEmpty();
        assertThat(Files.readAllLines(starts)).endsWith("try-restart");
        assertThat(root.resolve("etc/docker/slipway-proxy.env")).doesNotExist();
    }

    @Test
    void installsWhatImageBuildsLackThroughTheProxyAndThenRestartsTheAgent() throws IOException {
        String yaml = "masters: [10.0.0.1]\nagents: [10.0.0.1]\nhttp-proxy: http://proxy.example:3128\n";
        perform(plan(desired(yaml, archive)), archive);
        List<Item> wanted = desired(yaml + "buildah: true", archive);
        assertThat(wanted).contains(Item.Program.BUILDAH);
        assertThat(plan(wanted))
                .extracting(step -> step.item().name())
                .contains(Layout.unit("agent"))
                .doesNotContain(Layout.unit("master"));
        Path programs = Files.createDirectory(folder.resolve("programs"));
        String script = """
                PATH=%1$s; : >%1$s/runc; /bin/chmod +x %1$s/runc
                printf '#!/bin/sh\\necho "$http_proxy $*"; [ $2 = update ] || /bin/cp %%s %1$s' "%2$s" >%1$s/apt-get
                /bin/chmod +x %1$s/apt-get; look_buildah; %3$s; look_buildah""";
        Scripts scripts = new Scripts(root.toString(), TIMEOUT);
        Path program = Files.copy(Path.of("/bin/sh"), folder.resolve("buildah"));
        String make = Item.Program.BUILDAH.make();

        assertThat(host.run(scripts.plain(script.formatted(programs, "missing", make)), TIMEOUT)
                        .err())
                .contains("cannot install buildah from the packages");
        assertThat(host.run(scripts.plain(script.formatted(programs, program, make)), TIMEOUT)
                        .out())
                .startsWith("absent\nhttp://proxy.example:3128 -q update\n")
                .endsWith("--no-remove install buildah\ninstalled\n");
    }

    @Test
    void installsTheRegistrysProgramWithItsServiceMaskedAndRestartsNothing() throws IOException {
        String yaml = "masters: [10.0.0.1]\nagents: [10.0.0.1]\n";
        perform(plan(desired(yaml, archive)), archive);
        List<Item> wanted = desired(yaml + "docker-registry: true", archive);
        assertThat(wanted).contains(Item.Program.REGISTRY);
        assertThat(plan(wanted)).extracting(step -> step.item().name()).doesNotContain(Layout.unit("agent"));
        Path programs = Files.createDirectory(folder.resolve("programs"));
        String script = """
                PATH=%1$s; systemctl() { echo "$*"; }
                printf '#!/bin/sh\\necho "$*"; [ $2 = update ] || /bin/cp %%s %1$s' "%2$s" >%1$s/apt-get
                /bin/chmod +x %1$s/apt-get; look_registry; %3$s; look_registry""";
        Scripts scripts = new Scripts(root.toString(), TIMEOUT);
        Path program = Files.copy(Path.of("/bin/sh"), folder.resolve("docker-registry"));
        String make = Item.Program.REGISTRY.make();

        assertThat(host.run(scripts.plain(script.formatted(programs, "missing", make)), TIMEOUT)
                        .err())
                .contains("cannot install docker-registry from the packages");
        assertThat(host.run(scripts.plain(script.formatted(programs, program, make)), TIMEOUT)
                        .out())
                .startsWith("absent\nmask docker-registry.service\n-q update\n")
                .endsWith("--no-remove install docker-registry\ninstalled\n");
    }

    @Test
    void theEngineIsInstalledThroughTheProxy() throws IOException {
        perform(
                plan(desired(
                        "masters: [10.0.0.1]\nagents: [10.0.0.1]\ndocker: true\nhttp-proxy: http://me:p$w@proxy.example:3128",
                        archive)),
                archive);
        host.replaceTool("apt-get", "echo \"$http_proxy\"");

        assertThat(host.run(new Scripts(root.toString(), TIMEOUT).plain("install_engine"), TIMEOUT)
                        .out()
                        .lines())
                .containsOnly("http://me:p$w@proxy.example:3128");
    }

    @Test
    void anAgentsSettingsAreCheckedWithoutTheCertificateOfItsEarlierAddress() throws IOException {
        perform(plan(desired), archive);
        Path tls = Files.createDirectories(root.resolve("etc/slipway/tls/agent"));
        Files.createFile(tls.resolve("ca.pem"));
        Path certificate = Files.createFile(tls.resolve("node.pem"));
        String release = Layout.release(archive.id().id());
        Files.writeString(
                Path.of(root + release, "bin/slipway"), "#!/bin/sh\nls ${SLIPWAY_TLS_FOLDER:-" + tls + "}; exit 2\n");

        assertThat(steps.refusal("agent", Optional.of("tls-folder = " + Layout.tls("agent") + "\n"), release, ""))
                .as("the files that the check sees")
                .hasValue("ca.pem");
        assertThat(certificate).exists();
    }

    @Test
    void releaseThatWasPackedWithAStrictUmaskIsOpenToAllButOtherFilesAreNot() throws IOException {
        Path distribution = FolderMachine.distribution(folder, "strict");
        Files.writeString(distribution.resolve("ssh-key"), "secret");
        Commands.run("chmod", "-R", "go=", distribution.toString());
        ReleaseArchive strict = ReleaseArchive.pack(distribution, folder.resolve("archives"));
        List<Item> items = desired("masters: [10.0.0.1]", strict);
        String release = root + Layout.release(strict.id().id());
        String[] closed = {"find", release, "!", "-perm", "-o=r", "-printf", "/%P"};

        perform(plan(items), strict);
        assertThat(Commands.run(closed)).isEqualTo("/ssh-key");

        Commands.run("chmod", "-R", "go=", release + "/bin"); // as the installer of 0.2.0 left it
        perform(plan(items), strict);
        assertThat(Commands.run(closed)).isEqualTo("/ssh-key");
    }

    @Test
    void takesTheResolverFromOtherProgramsAndGivesItBack() throws IOException {
        Path theirs = Files.writeString(
                Files.createDirectories(root.resolve("run")).resolve("resolv.conf"), "nameserver 10.9.9.9\n");
        Path file = Files.createSymbolicLink(
                Files.createDirectories(root.resolve("etc")).resolve("resolv.conf"), Path.of("../run/resolv.conf"));
        List<Item> withDns = desired("masters: [10.0.0.1]\ndns: true", archive);
        List<Path> settings = Stream.of(
                        "etc/NetworkManager/conf.d", "etc/dhcp/dhclient-enter-hooks.d", "usr/lib/dhcpcd/dhcpcd-hooks")
                .map(root::resolve)
                .toList();

        for (Path installedLater : settings) {
            Files.createDirectories(installedLater);
            perform(plan(withDns), archive);
            assertThat(installedLater).isNotEmptyDirectory();
        }
        Files.writeString(theirs, "nameserver 10.8.8.8\n");
        assertThat(file).content().containsSubsequence("nameserver 10.0.0.1", "nameserver 10.9.9.9");

        Removal.from(host, OURS, root.toString(), TIMEOUT);
        assertThat(file).isSymbolicLink().hasContent("nameserver 10.8.8.8");
        assertThat(settings).allSatisfy(one -> assertThat(one).isEmptyDirectory());
    }

    @Test
    void findsTheVolumesOfAllOwnersDisksAndFormerAgents() throws IOException {
        perform(
                plan(desired(
                        "masters: [10.0.0.1]\nagents: [10.0.0.1]\nagent-settings: {resources: 'disk[PATH:/data]:50;disk(db)[mount:/mnt/a b]:50'}",
                        archive)),
                archive);
        String work = "/var/lib/slipway/agent/agents/0";
        Files.createDirectories(Path.of(root + work, "volumes/emptied/.staging"));
        assertThat(HostVolume.on(host, TIMEOUT)).isEmpty();

        List<String> volumes = List.of(
                work + "/volumes/f/a", work + "/volumes-lost/old/f/b", "/data/volumes/g/c", "/mnt/a b/volumes/f/d");
        for (String volume : volumes) {
            Files.createDirectories(Path.of(root + volume));
        }
        assertThat(HostVolume.on(host, TIMEOUT)).extracting(HostVolume::name).isEqualTo(volumes);

        Path meta = Files.createDirectories(Path.of(root + work, "meta"));
        Files.writeString(meta.resolve("engine-socket"), folder.resolve("engine.sock") + "\n");
        Files.writeString(meta.resolve("engine-label"), "slipway.agent=0a1b2c3d\n");
        assertThatThrownBy(() -> HostVolume.on(host, TIMEOUT)).hasMessageContainingAll("cannot tell", "engine.sock");
    }
}
