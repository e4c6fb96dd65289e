package io.slipway.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Docker engine in namespaces of its own: its rules, mounts and processes touch nothing of this machine. Its first
 * process ends when the test's process does, however that ends, and all containers with it. What lies on the disk and
 * the control groups are removed by {@link #close}, or by the next engine when this one could not.
 */
public final class DockerEngine implements AutoCloseable {
    private static final String NAME = "slipway-hosts-";
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final List<String> enter;
    private final List<String> options;
    private final Path folder;
    private final String controlGroup;
    private @Nullable Process first;
    private long pid;
    private boolean current = "current".equals(System.getProperty("slipway.docker"));

    /**
     * @param enter the beginning of the command that creates its namespaces
     * @param options of the daemon
     */
    private DockerEngine(List<String> enter, List<String> options) {
        this.enter = enter;
        this.options = options;
        folder = Path.of(
                System.getProperty("java.io.tmpdir"),
                NAME + ProcessHandle.current().pid() + "-" + NUMBERS.incrementAndGet());
        controlGroup = folder.getFileName().toString();
        removeLeftBehind();
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One whose containers are hosts of a network apart. */
    public static DockerEngine withNetwork() {
        return new DockerEngine(List.of("unshare", "--net"), List.of("--bridge", "none"));
    }

    /** One whose containers have this machine's network, or none. */
    public static DockerEngine onThisNetwork(String... options) {
        List<String> all = new ArrayList<>(List.of("--bridge", "none", "--iptables=false", "--ip6tables=false"));
        all.addAll(List.of(options));
        return new DockerEngine(List.of("unshare"), all);
    }

    /** One with the usual bridge, in a network that the test has created for this process. */
    public static DockerEngine inNetworkOf(long pid, String... options) {
        List<String> all = new ArrayList<>(List.of("--bip", "172.29.0.1/24"));
        all.addAll(List.of(options));
        return new DockerEngine(List.of("nsenter", "-t", String.valueOf(pid), "--net", "unshare"), all);
    }

    /**
     * Before {@link #start}: uses Debian's newest Docker with the image store of containerd, as all engines do with
     * {@code -Dslipway.docker=current}. It is downloaded once.
     */
    public DockerEngine current() {
        current = true;
        return this;
    }

    /** The {@code PATH} with the client that belongs to it. */
    public String path() {
        return (current ? folder + "/usr/sbin:" + folder + "/usr/bin:" : "") + System.getenv("PATH");
    }

    /** Lets the client with this {@code DOCKER_CONFIG} find buildx. */
    public void addPlugins(Path config) {
        if (current) {
            Commands.run("mkdir", "-p", config.toString());
            Commands.run("ln", "-s", folder + "/usr/libexec/docker/cli-plugins", config.toString());
        }
    }

    /** Returns the daemon's option for its image store. The copy is for users who cannot read the cache. */
    private String providePrograms() throws IOException {
        if (!current) {
            return "--storage-driver=overlay2";
        }
        String cache = UserCache.built("current-docker").toString();
        Commands.attempt(
                        List.of("sh", script("current-docker").toString(), cache), "", Map.of(), Duration.ofMinutes(10))
                .orFail();
        Commands.run("cp", "-a", cache + "/usr", folder.toString());
        return "--feature=containerd-snapshotter=true";
    }

    /** The socket of its API. */
    public Path socket() {
        return folder.resolve("docker.sock");
    }

    /** Short, and unique on this machine. */
    public String name() {
        return folder.getFileName().toString().substring(NAME.length());
    }

    /** Where files of this run may lie. */
    public Path folder() {
        return folder;
    }

    /** The first process, as this machine sees it. */
    public long pid() {
        return pid;
    }

    /** Starts it and waits until it answers. */
    public void start() {
        List<String> command = new ArrayList<>(enter);
        command.addAll(List.of("--mount", "--pid", "--fork", "--kill-child", "--propagation", "private"));
        Process started;
        try {
            command.addAll(List.of(
                    "--mount-proc",
                    "env",
                    "PATH=" + path(),
                    "sh",
                    script("engine").toString(),
                    folder.toString(),
                    "/" + controlGroup));
            command.add(providePrograms());
            command.addAll(options);
            started = new ProcessBuilder(command)
                    .redirectError(folder.resolve("engine.err").toFile())
                    .start();
            first = started;
            BufferedReader said =
                    new BufferedReader(new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8));
            if (!"started".equals(said.readLine())) {
                throw new AssertionError("no namespaces: " + Files.readString(folder.resolve("engine.err")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        pid = started.children().findFirst().orElseThrow().pid();
        awaitAnswer(started);
    }

    /** Stops the daemon alone, and waits until it no longer answers. */
    public void stopDaemon() {
        tell("stop");
        Commands.await(
                "the Docker engine to stop", SOON, () -> attempt("version").exitCode() == 0 ? null : true);
    }

    /** Starts the daemon again and waits until it answers. */
    public void startDaemon() {
        tell("start");
        awaitAnswer(Objects.requireNonNull(first));
    }

    private void tell(String line) {
        try {
            OutputStream in = Objects.requireNonNull(first).getOutputStream();
            in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            in.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitAnswer(Process started) {
        Commands.await("the Docker engine to answer", SOON, () -> {
            if (attempt("version").exitCode() == 0) {
                return true;
            }
            if (!started.isAlive()) {
                throw new AssertionError("the Docker engine ended: " + log());
            }
            return null;
        });
    }

    private Path script(String name) throws IOException {
        try (InputStream in = DockerEngine.class.getResourceAsStream(name)) {
            Path file = folder.resolve(name);
            Files.copy(Objects.requireNonNull(in), file, StandardCopyOption.REPLACE_EXISTING);
            return file;
        }
    }

    private String log() {
        try {
            return Files.readString(folder.resolve("dockerd.log"));
        } catch (IOException e) {
            return "(no log: " + e + ")";
        }
    }

    /** A command of the docker client. */
    public List<String> command(String... arguments) {
        List<String> all =
                new ArrayList<>(List.of(current ? folder + "/usr/bin/docker" : "docker", "-H", "unix://" + socket()));
        all.addAll(List.of(arguments));
        return all;
    }

    /** Runs a command of the docker client that must succeed, and answers what it printed. */
    public String docker(String... arguments) {
        return attempt(arguments).orFail();
    }

    public Commands.Outcome attempt(String... arguments) {
        return Commands.attempt(command(arguments), "", Map.of());
    }

    /** Runs a program in the engine's network. */
    public String inside(String... command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "-t", String.valueOf(pid), "--net", "--"));
        all.addAll(List.of(command));
        return Commands.attempt(all, "", Map.of()).orFail();
    }

    @Override
    public void close() {
        if (first != null) {
            first.destroyForcibly();
            try {
                if (!first.waitFor(Await.seconds(), TimeUnit.SECONDS)) {
                    throw new AssertionError("the Docker engine does not end");
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            Commands.await(
                    "the engine's processes to end",
                    SOON,
                    () -> ProcessHandle.of(pid).isEmpty() ? true : null);
        }
        remove(folder);
    }

    private static void removeLeftBehind() {
        Path parent = Path.of(System.getProperty("java.io.tmpdir"));
        try (Stream<Path> files = Files.list(parent)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.matches(NAME + "\\d+-\\d+")
                        && ProcessHandle.of(Long.parseLong(name.split("-")[2])).isEmpty()) {
                    remove(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remove(Path folder) {
        String groups = folder.getFileName().toString();
        Commands.run("rm", "-rf", "--one-file-system", folder.toString());
        Commands.await("the control groups to be empty", SOON, () -> {
            Commands.run(
                    "sh",
                    "-c",
                    "for g in /sys/fs/cgroup/" + groups + " /sys/fs/cgroup/*/" + groups
                            + "; do [ ! -d $g ] || find $g -depth -type d -exec rmdir {} + 2>/dev/null || true; done");
            return left(groups) ? null : true;
        });
    }

    private static boolean left(String groups) {
        Path root = Path.of("/sys/fs/cgroup");
        try (Stream<Path> hierarchies = Files.list(root)) {
            return Files.exists(root.resolve(groups))
                    || hierarchies.anyMatch(hierarchy -> Files.exists(hierarchy.resolve(groups)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
