package io.slipway.universe.registry;

import io.slipway.runtime.config.ConfigException;
import io.slipway.universe.discovery.TaskSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The options of the package, from the task's variables.
 *
 * @param addresses under which images name this registry
 * @param cleans whether retention is on
 */
record RegistrySettings(
        String app,
        int port,
        int healthPort,
        String program,
        List<String> addresses,
        boolean tls,
        boolean ownCertificate,
        boolean users,
        boolean teams,
        Retention retention,
        boolean cleans,
        int hour,
        Duration quiet) {
    /** @throws ConfigException with all problems */
    static RegistrySettings of(Map<String, String> environment) {
        TaskSettings task = new TaskSettings(environment);
        int port = task.port("API");
        String app = task.required("MARATHON_APP_ID");
        List<String> addresses = Stream.concat(
                        Stream.of(task.required("HOST"), "127.0.0.1", "localhost")
                                .map(host -> host + ":" + port),
                        Stream.of(task.text("GATE_NAMES", "").split(",")).filter(name -> !name.isEmpty()))
                .distinct()
                .toList();
        RegistrySettings settings = new RegistrySettings(
                app,
                port,
                task.port("HEALTH"),
                task.required("GATE_PROGRAM"),
                addresses,
                !task.text("GATE_CERTIFICATE", "").isEmpty(),
                task.text("GATE_OWN_CERTIFICATE", "").equals("true"),
                !task.text("GATE_USERS", "").isEmpty(),
                task.text("GATE_TEAMS", "").equals("true"),
                new Retention(
                        task.number("GATE_KEEP_LAST", 10, 0, 1_000_000),
                        Duration.ofDays(task.number("GATE_KEEP_DAYS", 14, 0, 36_500)),
                        Retention.tags(task.text("GATE_KEEP_TAGS", "")),
                        task.text("GATE_SHARED", "")),
                task.text("GATE_RETENTION", "").equals("true"),
                task.number("GATE_HOUR", 3, -1, 23),
                Duration.ofSeconds(task.number("GATE_QUIET_SECONDS", 60, 1, 1800)));
        task.throwIfAny();
        return settings;
    }
}
