package io.slipway.universe.postgresql;

import io.slipway.universe.discovery.Instance;
import io.slipway.universe.discovery.TaskSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the app's definition and the scheduler tell a node.
 *
 * @param self its number, host and ports
 * @param volume the real path of its persistent volume
 * @param capture the databases whose changes are published for logical replication
 * @param parameters lines of {@code postgresql.conf}, without quotes
 */
record NodeSettings(
        String app,
        Instance self,
        Path volume,
        int memoryMb,
        int diskMb,
        List<String> databases,
        List<String> capture,
        boolean synchronous,
        int leaseSeconds,
        Tls tls,
        Map<String, String> parameters) {
    /** Whether SQL connections can or must be encrypted. */
    enum Tls {
        OFF,
        OFFERED,
        REQUIRED
    }

    private static final int LEASE_SECONDS = 20;
    private static final List<String> PORTS = List.of("sql", "health", "patroni", "etcd", "peer", "writes", "reads");
    private static final Pattern PARAMETER =
            Pattern.compile("([A-Za-z][\\w.]*)\\s*=\\s*(?:'((?:[^']|'')*)'|([^'#]*?))\\s*(?:#.*)?");

    static NodeSettings read(Map<String, String> environment) {
        TaskSettings task = new TaskSettings(environment);
        Map<String, Integer> ports = PORTS.stream()
                .collect(Collectors.toMap(name -> name, name -> task.port(name.toUpperCase(Locale.ROOT))));
        List<String> capture = names(task.text("POSTGRESQL_CAPTURE", ""));
        NodeSettings settings = new NodeSettings(
                task.required("MARATHON_APP_ID"),
                new Instance(task.number("SLIPWAY_INSTANCE_INDEX", 0, 0, 999), task.required("HOST"), ports, true, ""),
                Path.of(task.required("POSTGRESQL_VOLUME")),
                task.number("POSTGRESQL_MEMORY_MB", 512, 1, Integer.MAX_VALUE),
                task.number("POSTGRESQL_DISK_MB", 4096, 1, Integer.MAX_VALUE),
                names(task.text("POSTGRESQL_DATABASES", "") + "," + String.join(",", capture)),
                capture,
                task.text("POSTGRESQL_SYNCHRONOUS", "true").equals("true"),
                task.number("POSTGRESQL_LEASE_SECONDS", LEASE_SECONDS, 10, 600),
                Tls.valueOf(task.text("POSTGRESQL_TLS", "off").toUpperCase(Locale.ROOT)),
                parameters(task.text("POSTGRESQL_PARAMETERS", "")));
        task.throwIfAny();
        return settings;
    }

    static List<String> names(String withCommas) {
        return Stream.of(withCommas.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    static Map<String, String> parameters(String lines) {
        Map<String, String> all = new TreeMap<>();
        lines.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .forEach(line -> {
                    Matcher parts = PARAMETER.matcher(line);
                    if (!parts.matches()) {
                        throw new IllegalArgumentException(
                                "postgresql.parameters has '" + line + "', expected name=value");
                    }
                    all.put(
                            parts.group(1).toLowerCase(Locale.ROOT),
                            parts.group(2) == null
                                    ? parts.group(3)
                                    : parts.group(2).replace("''", "'"));
                });
        return all;
    }

    /** A node has the same name in plans, Patroni and etcd. */
    static String nameOf(int index) {
        return "postgresql-" + index;
    }

    static String addressOf(Instance node, String port) {
        return node.host() + ":" + node.port(port).orElse(0);
    }

    /** A warning if the lease is shorter than current versions of Patroni allow. */
    Optional<String> shortLease() {
        return leaseSeconds >= LEASE_SECONDS
                ? Optional.empty()
                : Optional.of("postgresql.lease-seconds is " + leaseSeconds
                        + ", but Patroni 3.2 and later use at least " + LEASE_SECONDS + "; set it to " + LEASE_SECONDS);
    }

    String name() {
        return nameOf(self.index());
    }

    String address(String port) {
        return addressOf(self, port);
    }

    int port(String name) {
        return self.port(name).orElseThrow();
    }

    /** As in commands and in the paths of secrets. */
    String service() {
        return app.substring(1);
    }

    /** A generated file. These hold keys, so they are not in the sandbox, which viewers may read. */
    Path file(String name) {
        return volume.resolve("run").resolve(name);
    }
}
