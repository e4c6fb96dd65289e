package io.slipway.universe.edge.haproxy;

import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.edge.Programs;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The process of HAProxy in master-worker mode. It ends with the thread that has started it. For one thread at a time,
 * but any may {@link #ask}.
 */
public final class HaProxy implements AutoCloseable {
    static final String CONFIG = "haproxy.cfg";

    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final long START_SECONDS = 20;
    private static final long STOP_SECONDS = 20;
    private static final long POLL_MS = 10;

    private static final int SIGUSR2 = 12;

    private final String program;
    private final Path folder;
    private final ProcessBuilder.Redirect accessLog;
    private volatile @Nullable Process master;
    private volatile Optional<Predecessor> predecessor = Optional.empty();
    private volatile boolean stopping;

    /** @param folder for its files and its socket: private, and with a short path */
    public HaProxy(String program, Path folder) {
        this(program, folder, ProcessBuilder.Redirect.INHERIT);
    }

    /** With another place for the access log than the stdout of this process. */
    public HaProxy(String program, Path folder, ProcessBuilder.Redirect accessLog) {
        this.accessLog = accessLog;
        this.program = program;
        this.folder = folder;
    }

    /** Where its files are. */
    public Path folder() {
        return folder;
    }

    /** Its first start takes over the ports of this one. */
    public void succeed(Predecessor earlier) {
        predecessor = Optional.of(earlier);
    }

    /** Whether it can listen at a port: nothing else does, or only its predecessor. */
    public boolean canListen(Front front, int port) {
        return predecessor.filter(earlier -> earlier.has(port)).isPresent()
                || refusal(front, port).isEmpty();
    }

    /** Whether only another listener keeps it from a port. The kernel checks address and permission first. */
    public static boolean isTaken(Front front, int port) {
        return refusal(front, port).filter(why -> why.contains("in use")).isPresent();
    }

    private static Optional<String> refusal(Front front, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(
                    front.listensEverywhere()
                            ? new InetSocketAddress(port)
                            : new InetSocketAddress(front.address(), port));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    /** Whether an earlier instance serves routes at its ports now. */
    public boolean succeedsRoutes() {
        return predecessor.filter(Predecessor::hasRoutes).isPresent();
    }

    /** Whether the worker that serves requests answers within this time. Any thread. */
    public boolean answers(Duration limit) {
        return !new AdminSocket(folder).tryAsking("show info", limit).isEmpty();
    }

    /** Whether it was started and has ended. */
    public boolean hasEnded() {
        Process present = master;
        return present != null && !present.isAlive();
    }

    /** Whether a worker from before a reload still finishes its connections. */
    boolean hasOldWorkers() {
        Process present = master;
        return present != null && present.children().count() > 1;
    }

    /** @throws IOException with HAProxy's own reasons, if it does not accept this configuration */
    public void check(String config) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("next.cfg"), config);
        Subprocess.Result check = new Subprocess(inFolder(List.of(program, "-c", "-f", "next.cfg")))
                .mergeErrors()
                .run();
        String output = check.output();
        if (!check.ok()) {
            throw new IOException(output.lines()
                    .filter(line -> line.startsWith("[ALERT]"))
                    .findFirst()
                    .orElse(output)
                    .replaceFirst("^\\[ALERT\\][^:]*: ", ""));
        }
    }

    /** @throws IOException if it cannot verify tasks with this text; one route would then stop all changes */
    public void checkAuthority(String pem) throws IOException, InterruptedException {
        Files.writeString(folder.resolve(ConfigText.TASK_AUTHORITY), pem + "\n");
        check("listen trial\n  bind unix@trial.sock\n  server task unix@task.sock ssl verify required ca-file "
                + ConfigText.TASK_AUTHORITY + "\n");
    }

    /** Starts it, or lets a new worker take over while the old one finishes its connections. */
    synchronized void load(String config) throws IOException, InterruptedException {
        if (stopping) {
            return; // a new worker would listen again
        }
        Files.createDirectories(folder.resolve(ConfigText.JAIL));
        check(config);
        Files.writeString(folder.resolve(CONFIG), config);
        Process present = master;
        String before = worker();
        if (present == null) {
            master = inFolder(command()).inheritIO().redirectOutput(accessLog).start();
        } else {
            signal("USR2", present);
        }
        Retry start = Retry.every(Duration.ofMillis(POLL_MS)).within(Clock.system(), Duration.ofSeconds(START_SECONDS));
        if (!start.await(() -> hasEnded() || !List.of("", before).contains(worker())) || hasEnded()) {
            throw new IOException("HAProxy has not started with its configuration; the task's stderr says why");
        }
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(program, "-W", "-db", "-f", CONFIG));
        predecessor.ifPresent(earlier -> command.addAll(earlier.takeOver()));
        return Programs.daemon(command);
    }

    private ProcessBuilder inFolder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put(ConfigText.FOLDER, folder.toAbsolutePath().toString());
        return builder;
    }

    /** The process that serves now; empty if none answers. */
    private String worker() {
        try {
            return ask("show info")
                    .lines()
                    .filter(line -> line.startsWith("Pid:"))
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    /** How many lines of the access log the present worker could not write at once. */
    public long droppedLines() throws IOException {
        return ask("show info")
                .lines()
                .filter(line -> line.matches("DroppedLogs: [0-9]+"))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    /** A master loses signals for a moment after its new worker has begun to serve. Only Linux shows that. */
    private static boolean takesSignals(Process process) {
        try {
            List<String> status = Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"));
            return hasReload(status, "SigCgt:") && !hasReload(status, "SigBlk:");
        } catch (IOException e) {
            return true;
        }
    }

    private static boolean hasReload(List<String> status, String mask) {
        return status.stream()
                .filter(line -> line.startsWith(mask))
                .anyMatch(line -> new BigInteger(line.substring(mask.length()).strip(), 16).testBit(SIGUSR2 - 1));
    }

    private static void signal(String name, Process process) throws IOException, InterruptedException {
        boolean unused = Retry.every(Duration.ofMillis(10))
                .within(Clock.system(), Duration.ofSeconds(5))
                .await(() -> takesSignals(process));
        Subprocess.of("/bin/sh", "-c", "kill -" + name + " " + process.pid())
                .inheritOutput()
                .run();
    }

    /** Sends a command to the runtime API. */
    String ask(String command) throws IOException {
        return new AdminSocket(folder).ask(command, ANSWER);
    }

    /** The rows of {@code show stat} for backends and servers, by the names of their columns. */
    public List<Map<String, String>> statistics() throws IOException {
        List<String> lines =
                ask("show stat -1 6 -1").lines().filter(line -> !line.isEmpty()).toList();
        if (lines.isEmpty()) {
            throw new IOException("HAProxy has sent no statistics");
        }
        String[] columns = lines.get(0).substring("# ".length()).split(",", -1);
        List<Map<String, String>> rows = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",", -1);
            Map<String, String> row = new HashMap<>();
            IntStream.range(0, Math.min(columns.length, cells.length)).forEach(i -> row.put(columns[i], cells[i]));
            rows.add(row);
        }
        return rows;
    }

    /** Lets open requests finish, for a while. */
    @Override
    public void close() throws IOException {
        stop(Duration.ofSeconds(STOP_SECONDS));
    }

    /** Stops listening, and lets open requests finish within this time. Any thread. */
    public void stop(Duration limit) throws IOException {
        Process present;
        synchronized (this) {
            stopping = true;
            present = master;
        }
        try {
            if (present != null && present.isAlive()) {
                signal("USR1", present);
                if (!present.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    present.destroy();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
