package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Follows the guides to installing, to nodes and to upgrading step by step, on new hosts. All {@code sh} blocks run in
 * their order, with the uninstallation last, and unchanged except for the addresses of the hosts. The test does what
 * the text between them says: it edits {@code cluster.yaml}, provides the archive, and types the cluster's name.
 * {@link ClusterLife} has the checks in between. The private key is only in an SSH agent.
 *
 * <p>The hosts begin with a real build of the previous release. The upgrade is moved to right after the login, so that
 * the other commands work on the release under test.
 */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.DEBOOTSTRAP, Need.SSH, Need.HISTORY})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts")
class InstallGuideTest {
    private static final List<String> PAGES =
            List.of("docs/cluster/install.md", "docs/cluster/nodes.md", "docs/cluster/upgrading.md");
    private static final Pattern BLOCK = Pattern.compile("^ *```sh\n(.*?)^ *```$", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern PHASE = Pattern.compile("slipway install ([a-z-]+)");

    /** The addresses on the pages, and the test hosts for them. */
    private static final Map<String, String> HOSTS =
            Map.of("10.0.0.1", "m1", "10.0.0.11", "a1", "10.0.0.12", "a2", "10.0.0.13", "a3", "10.0.0.21", "p1");

    private static final String SEED = "slipway.installer.seed";
    private static final String ARCHIVE = "slipway-0.5.0.tar.gz";

    /** Chooses the moments at which the installer is killed. */
    private final long seed = Long.getLong(SEED, System.nanoTime());

    /** With the steps that restart the daemons again: wrong settings, the rollback, and a second upgrade. */
    private boolean whole;

    private HostSite site;
    private Path release;
    private Path folder;
    private Path home;
    private Process agent;
    private ClusterLife life;

    @BeforeEach
    void prepare() throws IOException {
        site = HostSite.shared();
        site.boot("m1", "a1", "a2", "p1", "a3").forEach(TestHost::compileQuickly);
        release = Release.unpacked();
        folder = site.folder("guide");
        home = site.folder("home");
        Path socket = home.resolve("agent.sock");
        agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Commands.await("the SSH agent", java.time.Duration.ofSeconds(30), () -> Files.exists(socket) ? true : null);
        Commands.attempt(List.of("ssh-add", "-q", site.key().toString()), "", environment())
                .orFail();
        life = new ClusterLife(site, new Installer(release, folder, "slipway", environment()), seed);
    }

    @AfterEach
    void endAgent() {
        if (agent != null) {
            agent.destroyForcibly().onExit().join();
        }
    }

    private Map<String, String> environment() {
        return Map.of(
                "HOME",
                home.toString(),
                "SSH_AUTH_SOCK",
                home.resolve("agent.sock").toString(),
                "PATH",
                release.resolve("bin") + ":" + System.getenv("PATH"));
    }

    @Test
    @Timeout(value = 35, unit = TimeUnit.MINUTES)
    void installsUpgradesGrowsShrinksAndUninstalls() throws IOException {
        follow();
    }

    @Test
    @LongTest(guards = {"installer", "certificates", "admission"})
    @Timeout(value = 45, unit = TimeUnit.MINUTES)
    void everyCommandWorksAlsoAfterWrongSettingsAndAFailedRollback() throws IOException {
        whole = true;
        follow();
    }

    /** No block can run without those before it. */
    private void follow() throws IOException {
        List<String> blocks = new ArrayList<>();
        for (String page : PAGES) {
            blocks.addAll(blocks(Files.readString(Checkout.path(page))));
        }
        blocks.sort(Comparator.comparing(block -> phase(block).equals("uninstall")));
        assertThat(phases(String.join("", blocks)))
                .as("phases on the pages, in this order")
                .containsSubsequence("init", "validate", "preflight", "plan", "add-node", "remove-node", "upgrade")
                .endsWith("rollback", "finalize", "uninstall")
                .contains("status", "postflight");
        List<String> order = blocks.stream().map(InstallGuideTest::phase).toList();
        blocks.add(order.indexOf("login") + 1, blocks.remove(order.indexOf("upgrade")));
        blocks.removeIf(block -> !whole && List.of("rollback", "finalize").contains(phase(block)));
        String repeat = "repeat with -D" + SEED + "=" + seed;
        System.out.println(repeat);
        try {
            for (String block : blocks) {
                System.out.println("install guide: " + block.strip());
                before(phase(block));
                run(block);
                after(phase(block));
            }
        } catch (AssertionError | RuntimeException | IOException e) {
            throw new AssertionError(repeat + ": " + e.getMessage(), e);
        }
    }

    /** The last phase in a block of commands; for blocks without a phase, their purpose. */
    private static String phase(String block) {
        List<String> phases = phases(block);
        String otherwise = block.strip().equals("slipway install") ? "install" : block.contains("login") ? "login" : "";
        return phases.isEmpty() ? otherwise : phases.get(phases.size() - 1);
    }

    private void before(String phase) throws IOException {
        switch (phase) {
            case "install" -> {
                Files.writeString(
                        folder.resolve("cluster.yaml"),
                        "\ndns: true\narchive: " + PreviousRelease.LAST.archive() + "\n",
                        StandardOpenOption.APPEND);
                life.beforeInstall();
            }
            case "add-node" -> {
                Path file = folder.resolve("cluster.yaml");
                String last = "  - " + translated("10.0.0.12") + "\n";
                Files.writeString(
                        file, Files.readString(file).replace(last, last + "  - " + translated("10.0.0.13") + "\n"));
            }
            case "remove-node" -> life.beforeRemoveNode();
            case "upgrade" -> life.beforeUpgrade(Files.copy(Release.toInstall().archive(), folder.resolve(ARCHIVE)));
            case "rollback" -> life.beforeRollback();
            case "finalize" -> life.beforeFinalize(folder.resolve(ARCHIVE));
            case "uninstall" -> life.beforeUninstall();
            default -> {}
        }
    }

    private void after(String phase) throws IOException {
        switch (phase) {
            case "login" -> life.afterLogin();
            case "upgrade" -> {
                life.afterUpgrade();
                for (String host : List.of("m1", "a1")) {
                    assertThat(site.host(host).root("getent hosts leader.mesos"))
                            .startsWith(site.host("m1").address() + " ");
                }
                String own = "echo nameserver " + site.host("a1").address()
                        + " >/run/own; mount --bind /run/own /etc/resolv.conf";
                assertThat(site.host("a1")
                                .root("unshare --mount sh -ec '" + own + "; rm /run/own; getent hosts master.mesos'"))
                        .as("from the agent alone, which shows its certificate to the master")
                        .startsWith(site.host("m1").address() + " ");
                life.afterFirstUpgrade();
                if (whole) {
                    life.outlivesSettingsThatNoDaemonCanUse();
                }
            }
            case "postflight" ->
                Commands.attempt(shell(life.repairOfTheAccount()), "", environment())
                        .orFail();
            case "add-node" -> life.afterAddNode();
            case "remove-node" -> {
                life.afterRemoveNode();
                takeOut("10.0.0.13");
            }
            case "finalize" -> life.afterFinalize();
            case "rollback" -> life.afterRollback();
            case "uninstall" -> {
                assertThat(site.host("a1").root("cat /etc/resolv.conf")).doesNotContain("slipway");
                life.afterUninstall();
            }
            default -> {}
        }
    }

    private List<String> shell(String commands) {
        return List.of("sh", "-e", "-c", "cd '" + folder + "'\n" + commands);
    }

    private static List<String> blocks(String page) {
        List<String> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(page);
        while (matcher.find()) {
            blocks.add(matcher.group(1).stripIndent());
        }
        return blocks;
    }

    private static List<String> phases(String text) {
        return PHASE.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** The pages' addresses, the longest first, because some are prefixes of others. */
    private String translated(String text) {
        List<String> addresses = new ArrayList<>(HOSTS.keySet());
        addresses.sort((a, b) -> b.length() - a.length());
        String here = text;
        for (String address : addresses) {
            here = here.replace(address, site.host(HOSTS.get(address)).address());
        }
        return here;
    }

    private void run(String block) {
        boolean asks = phase(block).equals("uninstall");
        String commands = translated(block);
        List<String> words =
                asks ? List.of("script", "-qec", "cd '" + folder + "'\n" + commands, "/dev/null") : shell(commands);
        Commands.Outcome outcome = Commands.attempt(words, asks ? "slipway\n" : "", environment());
        assertThat(outcome.exitCode()).as(block + outcome.said()).isZero();
        assertThat(outcome.said()).as(block).isNotBlank();
    }

    private void takeOut(String address) throws IOException {
        Path file = folder.resolve("cluster.yaml");
        Files.writeString(file, Files.readString(file).replace("  - " + translated(address) + "\n", ""));
    }
}
