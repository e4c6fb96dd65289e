package io.slipway.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@code slipway master} or {@code slipway agent} process with a configuration file and a home; optionally on its own
 * {@link Host}.
 */
final class RoleProcess implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final String role;
    private final Path home;
    private final Path file;
    private final Path out;
    private final Path err;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private Optional<Host> host = Optional.empty();
    private Path launcher = Slipway.LAUNCHER;
    private boolean favoured;
    private Process process;

    RoleProcess(String role, Path folder, String name, Map<String, String> settings) {
        this.role = role;
        this.favoured = role.equals("master");
        this.home = folder.resolve(name);
        this.file = folder.resolve(name + ".conf");
        this.out = folder.resolve(name + ".out");
        this.err = folder.resolve(name + ".err");
        Map<String, String> all = new LinkedHashMap<>(settings);
        all.putIfAbsent("home", home.toString());
        try {
            Files.write(
                    file,
                    all.entrySet().stream()
                            .map(setting -> setting.getKey() + " = " + setting.getValue())
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RoleProcess with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** It runs this {@code bin/slipway} from its next start on. */
    RoleProcess from(Path program) {
        launcher = program;
        return this;
    }

    /** It runs on {@code machine}. */
    RoleProcess on(Optional<Host> machine) {
        host = machine;
        return this;
    }

    /** As root, it then does not wait behind other tests. Masters always have that, or they would lose elections. */
    void favour() {
        favoured = true;
    }

    /** Starts the process (again). */
    RoleProcess launch() {
        List<String> command = new ArrayList<>(List.of(launcher.toString(), role, "--config", file.toString()));
        if (favoured && Need.ROOT.isMet()) {
            command.addAll(0, List.of("nice", "-n", "-5"));
        }
        ProcessBuilder builder = new ProcessBuilder(
                        host.map(machine -> machine.inside(command)).orElse(command))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(out.toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(err.toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    /** Starts the process (again) and waits until it serves. */
    RoleProcess start() {
        launch();
        return awaitServing();
    }

    /** Waits until it serves. */
    RoleProcess awaitServing() {
        Slipway.await(role + " to serve", LIMIT, () -> {
            if (!process.isAlive()) {
                throw new AssertionError(role + " ended with " + process.exitValue() + ":\n" + output());
            }
            return announced().path("pid").asLong() == ownPid() ? true : null;
        });
        return this;
    }

    private JsonNode announced() {
        try {
            return Slipway.JSON.readTree(seen("up.json").toFile());
        } catch (IOException e) {
            return Slipway.JSON.createObjectNode();
        }
    }

    Path file() {
        return file;
    }

    Path out() {
        return out;
    }

    /** Its output. */
    String output() {
        try {
            return Files.readString(out) + Files.readString(err);
        } catch (IOException e) {
            return "(no output: " + e + ")";
        }
    }

    /** A file of its home. */
    Path seen(String name) {
        Path path = home.resolve(name);
        return host.map(machine -> machine.seen(path)).orElse(path);
    }

    /**
     * The JVM's process on the real host. On a simulated host it is the only child of the process that starts it there.
     */
    private ProcessHandle handle() {
        return host.isEmpty()
                ? process.toHandle()
                : Slipway.await(
                        role + " to be there",
                        LIMIT,
                        () -> process.children().findFirst().orElse(process.isAlive() ? null : process.toHandle()));
    }

    /** As it sees itself, on its own host. */
    private long ownPid() {
        if (host.isEmpty()) {
            return process.pid();
        }
        try {
            String status = Files.readString(Path.of("/proc/" + handle().pid() + "/status"));
            String pids = status.lines()
                    .filter(line -> line.startsWith("NSpid:"))
                    .findFirst()
                    .orElse("-1");
            return Long.parseLong(pids.substring(pids.lastIndexOf('\t') + 1));
        } catch (IOException e) {
            return -1; // it has ended meanwhile
        }
    }

    /** The JVM, as this machine sees it. */
    long pid() {
        return handle().pid();
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Its home directory. */
    Path home() {
        return home;
    }

    /** Sends a signal such as STOP or CONT. */
    void signal(String name) {
        List<String> kill = new ArrayList<>(List.of("kill", "-" + name, String.valueOf(handle().pid())));
        if (host.isPresent() && !name.equals("STOP")) {
            kill.add(String.valueOf(process.pid())); // what brought it there has stopped with it
        }
        Commands.run(kill, "");
    }

    /** Kills the process at once, as a power cut would. */
    void kill() {
        handle().destroyForcibly();
        int unused = awaitEnd();
    }

    /** SIGTERM, and the exit code. */
    int terminate() {
        handle().destroy();
        return awaitEnd();
    }

    int awaitEnd() {
        try {
            if (!Await.end(process, LIMIT)) {
                throw new AssertionError(role + " does not end:\n" + output());
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly();
        }
    }
}
