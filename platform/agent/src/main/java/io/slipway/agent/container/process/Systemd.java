package io.slipway.agent.container.process;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The service manager that owns a tree of cgroups of version 2. Others may only write below the units that it has
 * delegated, and must ask it for the rest. Blocks.
 *
 * @param programs the folder with {@code systemctl} and {@code systemd-run}
 * @param ofUser whether it is the manager of a user's session, not that of the machine
 */
record Systemd(Path programs, boolean ofUser) {
    static final long TIMEOUT_SECONDS = 30;

    /** Empty if the first process is another program, as in a container that only sees the files of systemd. */
    static Optional<Systemd> ofMachine() {
        try {
            boolean runs = Files.isDirectory(Path.of("/run/systemd/system"))
                    && Files.readString(Path.of("/proc/1/comm")).strip().equals("systemd");
            return Programs.find("systemd-run")
                    .filter(found -> runs)
                    .map(Path::getParent)
                    .map(folder -> new Systemd(folder, false));
        } catch (IOException e) {
            return Optional.empty(); // other users' processes are hidden
        }
    }

    /** The manager inside a cgroup that this one has delegated; empty if that belongs to an ordinary service. */
    Optional<Systemd> inside(Path group) {
        return group.getFileName().toString().matches("user@[0-9]+\\.service")
                ? Optional.of(new Systemd(programs, true))
                : Optional.empty();
    }

    /** Whether a cgroup is a slice. Those of an engine's driver {@code cgroupfs} only have the name. */
    static boolean isSlice(Path group) {
        return group.toString().endsWith(".slice")
                && Files.isDirectory(group)
                && Cgroups.below(group).stream()
                        .allMatch(child -> child.toString().matches(".*\\.(slice|scope)"));
    }

    List<String> command(String program, String... arguments) {
        List<String> line = new ArrayList<>(
                List.of(programs.resolve(program).toString(), ofUser ? "--user" : "--system", "--no-ask-password"));
        line.addAll(List.of(arguments));
        return line;
    }

    /** Sets {@code CPUWeight} until the next boot. */
    void weigh(Path slice, String weight) throws IOException {
        List<String> line = command(
                "systemctl", "set-property", "--runtime", slice.getFileName().toString(), "CPUWeight=" + weight);
        Subprocess.Result result = new Subprocess(builder(line))
                .timeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                .run();
        if (!result.ok()) {
            throw new IOException(
                    String.join(" ", line) + ": " + result.output().strip());
        }
    }

    /** Without the agent's variables: they may have secrets, and systemd's programs report to NOTIFY_SOCKET. */
    static ProcessBuilder builder(List<String> line) {
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(Path.of("/").toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("XDG_RUNTIME_DIR", "DBUS_SESSION_BUS_ADDRESS"));
        builder.environment().put("PATH", Programs.PATH);
        return builder;
    }
}
