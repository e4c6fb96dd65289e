package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Runs {@code slipway install} of an unpacked release, with a {@code cluster.yaml} and the installer's state next to
 * it.
 */
final class Installer {
    private final Path launcher;
    private final Path folder;
    private final String cluster;
    private final Map<String, String> environment;

    /**
     * Creates an installer that works in a folder.
     *
     * @param release unpacked
     * @param cluster its name in {@code cluster.yaml}
     * @param environment additional variables
     */
    Installer(Path release, Path folder, String cluster, Map<String, String> environment) {
        this.launcher = release.resolve("bin/slipway");
        this.folder = folder;
        this.cluster = cluster;
        this.environment = Map.copyOf(environment);
    }

    /** Creates an installer for the release under test that works in {@code folder}. */
    static Installer in(Path folder) {
        return new Installer(Release.unpacked(), folder, "journey", Map.of());
    }

    /** Writes {@code cluster.yaml}. */
    void hosts(Path key, List<TestHost> masters, List<TestHost> agents, List<TestHost> publicAgents) {
        try {
            Files.write(
                    folder.resolve("cluster.yaml"),
                    List.of(
                            "cluster-name: " + cluster,
                            "masters: " + addresses(masters),
                            "agents: " + addresses(agents),
                            "public-agents: " + addresses(publicAgents),
                            "ssh-user: " + HostSite.USER,
                            "ssh-key: " + key,
                            "ssh-known-hosts: known_hosts"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds settings to {@code cluster.yaml}, one in each line. */
    void add(String... lines) {
        try {
            Files.write(folder.resolve("cluster.yaml"), List.of(lines), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String addresses(List<TestHost> hosts) {
        return hosts.stream().map(TestHost::address).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Runs a phase; without a phase, the whole installation. */
    Commands.Outcome run(String... phase) {
        return Commands.attempt(command(phase), "", environment);
    }

    private List<String> command(String... phase) {
        List<String> all = new ArrayList<>(List.of(launcher.toString(), "install"));
        all.addAll(List.of(phase));
        all.addAll(List.of("--file", folder.resolve("cluster.yaml").toString(), "--accept-new-host-keys"));
        return all;
    }

    /** Starts a phase and kills it after a delay. Returns whether it was killed before it had finished. */
    boolean killedAfter(Duration time, String... phase) {
        try {
            Process process = started(phase);
            if (process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)) {
                return false;
            }
            process.destroyForcibly().waitFor();
            return true;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Starts a phase and kills it when a condition is met. */
    void killedOnce(BooleanSupplier so, String... phase) {
        Process process = started(phase);
        try {
            Commands.await("the moment to kill it", Duration.ofMinutes(2), () -> so.getAsBoolean() ? true : null);
            assertThat(process.isAlive())
                    .as("it was killed before it had finished")
                    .isTrue();
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private Process started(String... phase) {
        return started(folder.resolve("killed.out"), phase);
    }

    /** Starts a phase. @param out file for its output; its errors go to a file next to it */
    Process started(Path out, String... phase) {
        try {
            ProcessBuilder builder = new ProcessBuilder(command(phase))
                    .redirectError(
                            out.resolveSibling(out.getFileName() + ".log").toFile())
                    .redirectOutput(out.toFile());
            builder.environment().putAll(environment);
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file in the state of the cluster. */
    Path state(String name) {
        return folder.resolve(".slipway-install").resolve(cluster).resolve(name);
    }

    /** Everything that it has written: its state and its logs. */
    Path folder() {
        return folder;
    }
}
