package io.slipway.agent.container.process;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The program that runs each task ({@code supervisor.sh}), installed in the agent's work folder.
 *
 * @param program its path
 * @param setsid the program that opens a new session; null when it is not installed, then process groups are used
 * @param prefix precedes each command; resets signals that this process ignores, so that tasks do not ignore them
 */
record Supervisor(Path program, @Nullable Path setsid, List<String> prefix) {
    private static final String NAME = "supervisor.sh";

    /** Installs the program in {@code folder}. Running supervisors continue with the version that started them. */
    static Supervisor install(Path folder) throws IOException {
        return new Supervisor(install(folder, NAME), Programs.find("setsid").orElse(null), defaultSignals());
    }

    /** Installs a script of this package, and returns its path. */
    static Path install(Path folder, String name) throws IOException {
        Files.createDirectories(folder);
        Path program = folder.resolve(name);
        byte[] text = text(name);
        // An agent must be able to restart on a full disk.
        if (!Files.isExecutable(program) || !Arrays.equals(text, Files.readAllBytes(program))) {
            WholeFile.replace(program, "rwxr-xr-x", out -> out.write(text));
        }
        return program;
    }

    private static byte[] text(String name) throws IOException {
        try (InputStream text = Supervisor.class.getResourceAsStream(name)) {
            if (text == null) {
                throw new IOException("the program " + name + " is missing from this build");
            }
            return text.readAllBytes();
        }
    }

    /**
     * An agent that was started with {@code nohup}, or in the background of a script, ignores signals, and its children
     * would inherit that.
     */
    private static List<String> defaultSignals() throws IOException {
        Path status = Path.of("/proc/self/status");
        Path env = Path.of("/usr/bin/env");
        if (!Files.isReadable(status) || !ignoresSignals(Files.readString(status))) {
            return List.of();
        }
        List<String> prefix = List.of(env.toString(), "--default-signal");
        try {
            Process probe = new ProcessBuilder(prefix.get(0), prefix.get(1), "true").start();
            return probe.waitFor() == 0 ? prefix : List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** Reads {@code /proc/PID/status}. The two signals that the C library reserves do not count. */
    static boolean ignoresSignals(String status) {
        return status.lines()
                .filter(line -> line.startsWith("SigIgn:"))
                .map(line -> Long.parseUnsignedLong(line.substring(7).trim(), 16))
                .anyMatch(mask -> (mask & 0x7FFF_FFFFL) != 0);
    }

    /** Runs the program in {@code mode}, in a new session, with only {@code PATH} in its environment. */
    ProcessBuilder builder(String mode, Path records, List<String> command) {
        List<String> line = new ArrayList<>(prefix);
        if (setsid != null) {
            line.add(setsid.toString());
        }
        line.addAll(new TaskNetwork(records).command());
        line.addAll(new ProcessMounts(records).command());
        line.addAll(new TaskView(records).command());
        line.addAll(List.of("/bin/sh", program.toString(), mode, records.toString()));
        line.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(line);
        builder.environment().clear();
        builder.environment().put("PATH", Programs.PATH);
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        return builder;
    }
}
