package io.slipway.universe.spark;

import io.slipway.runtime.config.Problems;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.framework.FrameworkTask;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The service's settings, from its environment.
 *
 * @param task its task
 * @param name its name at the front door: {@code SPARK_SERVICE}
 * @param data the folder for state and uploaded files
 * @param uploadBytes how much of it uploaded files may use: {@code SPARK_UPLOADS_MB}
 * @param role of the framework: {@code SPARK_ROLE}
 * @param libraries the address of Spark's jars: {@code SPARK_LIBRARIES}
 * @param history the folder for event logs, which the history server reads: {@code SPARK_HISTORY}; empty for none
 * @param manager the folder with the jar of the cluster manager: {@code SPARK_MANAGER}
 * @param token required for changes: {@code SPARK_TOKEN}; empty if there is none
 * @param tokenSecret the secret with that token: {@code SPARK_TOKEN_SECRET}
 * @param driverSecrets the paths of the secrets that each driver gets, by variable: {@code SPARK_DRIVER_SECRETS}
 */
record SparkSettings(
        FrameworkTask task,
        String name,
        Path data,
        long uploadBytes,
        String role,
        String libraries,
        String history,
        Path manager,
        String token,
        String tokenSecret,
        Map<String, String> driverSecrets) {
    /**
     * Reads the environment.
     *
     * @throws io.slipway.runtime.config.ConfigException with all problems
     */
    static SparkSettings of(Environment environment) {
        Problems problems = new Problems();
        FrameworkTask task = FrameworkTask.of(environment, "/spark", problems);
        String libraries = environment.text("SPARK_LIBRARIES", "");
        problems.check(
                libraries.startsWith("mvn:"),
                "SPARK_LIBRARIES is '" + libraries
                        + "', expected Maven coordinates such as mvn:org.apache.spark:spark-sql_2.13:4.2.0");
        String uploads = environment.text("SPARK_UPLOADS_MB", "1024");
        problems.check(
                uploads.matches("\\d{1,9}"), "SPARK_UPLOADS_MB is '" + uploads + "', expected a number of megabytes");
        String history = environment.text("SPARK_HISTORY", "");
        problems.check(
                history.isEmpty() || history.matches("[a-z][a-z0-9+.-]*:/\\S+"),
                "SPARK_HISTORY is '" + history
                        + "', expected the address of a folder that all machines share, such as file:/shared/spark");
        String token = environment.text("SPARK_TOKEN", "");
        problems.check(
                task.account().isEmpty() || !token.isEmpty(),
                "the service has an account token, so the cluster has logins, but no token of its own: without one,"
                        + " everybody who reaches its port can run programs. Set the option security.login, or"
                        + " service.token to the path of a secret");
        problems.throwIfAny();
        return new SparkSettings(
                task,
                environment.text("SPARK_SERVICE", "spark"),
                Path.of(environment.text("SPARK_DATA", "data")),
                Long.parseLong(uploads) * 1024 * 1024,
                environment.text("SPARK_ROLE", task.role("spark")),
                libraries,
                history,
                Path.of(environment.text("SPARK_MANAGER", "manager")),
                token,
                environment.text("SPARK_TOKEN_SECRET", ""),
                pairs(environment.text("SPARK_DRIVER_SECRETS", "")));
    }

    private static Map<String, String> pairs(String text) {
        return Stream.of(text.split(","))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1], (first, last) -> last));
    }

    /** Contains no secrets. */
    @Override
    public String toString() {
        return "service " + task.app() + " of role " + role + " with " + libraries;
    }
}
