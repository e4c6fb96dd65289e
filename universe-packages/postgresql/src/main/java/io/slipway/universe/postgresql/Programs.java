package io.slipway.universe.postgresql;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds and runs the programs of the node or the image. Thread-safe. */
final class Programs {
    private static final int NEWEST = 40;
    private static final int OLDEST = 14;
    private static final String IMAGE = "node.image=localhost/slipway/postgresql:debian-";
    private static final Map<Integer, String> IMAGES = Map.of(15, ": " + IMAGE + 12, 17, ": " + IMAGE + 13);
    private static final Map<String, String> RPMS =
            Map.of("postgresql", "postgresql17-server", "etcd-server", "etcd", "python3-etcd", "patroni-etcd");

    /** Patroni's packages do not require these. With pyOpenSSL, it needs idna for a host's name in a certificate. */
    private static final String MODULES = """
            import os
            from importlib.util import find_spec as has
            if not has('etcd'): print('etcd')
            if os.getenv('HOST', '').strip('0123456789.') and has('OpenSSL') and not has('idna'): print('idna')
            """;

    private final Map<String, String> environment;
    private final List<Path> own;
    private final List<Path> path;

    Programs(Map<String, String> task) {
        own = folders(task.getOrDefault("POSTGRESQL_PROGRAMS", ""));
        path = Stream.concat(own.stream(), folders(task.getOrDefault("PATH", "")).stream())
                .toList();
        environment = new HashMap<>(task);
        // Tokens are not for the database, and an image's defaults must not override what is configured here.
        environment
                .keySet()
                .removeIf(name -> name.matches("(?i)SLIPWAY_(ACCOUNT_)?TOKEN|(POSTGRESQL_|PG|ETCD_).*|.*_proxy"));
        environment.put("PATH", path.stream().map(Path::toString).collect(Collectors.joining(":")));
        environment.put("LC_ALL", "C");
    }

    private static List<Path> folders(String list) {
        return Stream.of(list.split(":", -1))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .toList();
    }

    /** @throws IllegalStateException with all that is missing, and how to get it */
    void requireAll(boolean backups) {
        Map<String, String> missing = new TreeMap<>(Map.of(
                "patroni",
                "patroni python3-etcd python3-idna",
                "etcd",
                "etcd-server",
                "openssl",
                "openssl",
                "setsid",
                "util-linux"));
        if (backups) {
            missing.put("pgbackrest", "pgbackrest");
        }
        missing.keySet().removeIf(name -> find(name).isPresent());
        find("patroni")
                .map(this::missingModules)
                .orElse(List.of())
                .forEach(module -> missing.put("Python's module " + module, "python3-" + module));
        if (servers().findAny().isEmpty()) {
            missing.put("postgres " + OLDEST + " or later", "postgresql");
        }
        if (!missing.isEmpty()) {
            throw new IllegalStateException("missing programs: " + String.join(", ", missing.keySet()) + ". "
                    + remedy(String.join(" ", missing.values()), System.getProperty("os.name")));
        }
    }

    /** @param packages as Debian names them, with spaces between them */
    String remedy(String packages, String system) {
        if (!system.equals("Linux")) {
            return "The package runs on Linux; on this agent, set the option " + IMAGE + 13;
        }
        String command = usesDnf()
                ? "Enable the repositories of yum.postgresql.org with their extras, and run 'dnf install "
                        + Stream.of(packages.split(" "))
                                .map(name -> RPMS.getOrDefault(name, name))
                                .collect(Collectors.joining(" "))
                : "Run 'slipway install' with 'postgresql: true' in cluster.yaml, or 'apt-get install " + packages;
        return command + "' on the agents. Or set the option node.programs, or with a container engine " + IMAGE + 13;
    }

    private boolean usesDnf() {
        return find("dnf").isPresent() && find("apt-get").isEmpty();
    }

    private Optional<Path> find(String name) {
        return path.stream()
                .map(folder -> folder.resolve(name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private List<String> missingModules(Path patroni) {
        try (Stream<String> lines = Files.lines(patroni, StandardCharsets.ISO_8859_1)) {
            String first = lines.findFirst().orElse("");
            return first.matches("#! ?/\\S*python[0-9.]*")
                    ? run(first.substring(2).strip(), "-c", MODULES).lines().toList()
                    : List.of();
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + patroni + ": " + e.getMessage(), e);
        }
    }

    private Stream<Path> servers() {
        Stream<Path> usual = IntStream.iterate(NEWEST, major -> major >= OLDEST, major -> major - 1)
                .boxed()
                .flatMap(major -> Stream.of("/usr/lib/postgresql/" + major, "/usr/pgsql-" + major))
                .map(home -> Path.of(home, "bin"));
        return Stream.of(own.stream(), usual, path.stream())
                .flatMap(Function.identity())
                .filter(folder -> Files.isExecutable(folder.resolve("postgres")) && version(folder) >= OLDEST);
    }

    /** The folder with the programs for a new database. */
    Path server() {
        return servers().findFirst().orElseThrow();
    }

    /** The folder with the programs for existing data. */
    Path server(int major) {
        return servers()
                .filter(folder -> version(folder) == major)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the data needs PostgreSQL " + major
                        + ", which this node lacks. Install "
                        + (usesDnf() ? "postgresql" + major + "-server" : "postgresql-" + major)
                        + ", or use an image with it"
                        + IMAGES.getOrDefault(major, "")
                        + ". The data is unchanged"));
    }

    boolean has(int major) {
        return servers().anyMatch(folder -> version(folder) == major);
    }

    /** The version of PostgreSQL that the option {@code node.programs} names first. */
    Optional<Integer> chosenVersion() {
        return own.stream()
                .filter(folder -> Files.isExecutable(folder.resolve("postgres")))
                .findFirst()
                .map(this::version);
    }

    int version(Path server) {
        return Integer.parseInt(run(server + "/postgres", "--version").replaceFirst("(?s)\\D*(\\d+).*", "$1"));
    }

    /** A server gets its own session: the task's process group gets SIGTERM, but they have to stop in order. */
    Process start(List<String> command, Map<String, String> variables) throws IOException {
        return builder("setsid", command, variables).inheritIO().start();
    }

    /** Starts a server whose output goes to a file. */
    Process start(List<String> command, Map<String, String> variables, Path log) throws IOException {
        return builder("setsid", command, variables)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    private ProcessBuilder builder(String launcher, List<String> command, Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(launcher), command.stream()).toList());
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.environment().putAll(variables);
        return builder;
    }

    String run(String... command) {
        return run(List.of(command), Map.of(), "");
    }

    /**
     * Returns the program's output. An interrupt ends the program.
     *
     * @throws IllegalStateException with its errors
     */
    String run(List<String> command, Map<String, String> variables, String input) {
        String name = String.valueOf(Path.of(command.get(0)).getFileName());
        try {
            Subprocess.Result result = new Subprocess(builder("env", command, variables))
                    .input(input)
                    .run();
            if (!result.ok()) {
                String said = result.errors().isBlank() ? result.output() : result.errors();
                throw new IllegalStateException(
                        name + " failed: " + said.strip().replaceAll("\\s+", " "));
            }
            return result.output().strip();
        } catch (InterruptedIOException e) {
            throw new IllegalStateException(name + " was stopped", e);
        } catch (IOException e) {
            throw new IllegalStateException("cannot run " + name + ": " + e.getMessage(), e);
        }
    }

    /** SIGTERM, and SIGKILL after the limit. */
    static void stop(@Nullable Process process, Duration limit) {
        if (process != null) {
            process.destroy();
            process.onExit()
                    .completeOnTimeout(process, limit.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            process.destroyForcibly().onExit().join();
        }
    }
}
