package io.slipway.universe.sparkmanager;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerApplicationEnd;

/**
 * The main class of the package {@code spark-connect}: Spark's Connect server as a driver that is an app, and so has a
 * name and is restarted. It runs the code of its clients, so it does not start without a password.
 */
public final class ConnectProgram {
    private static final String SERVER = "org.apache.spark.sql.connect.service.SparkConnectServer";

    /** Spark reads it by itself. */
    private static final String PASSWORD = "SPARK_CONNECT_AUTHENTICATE_TOKEN";

    private ConnectProgram() {}

    /** The server would outlive its application, and fail every query. It ends instead, and the app starts again. */
    public static final class ExitAtEnd extends SparkListener {
        @Override
        public void onApplicationEnd(SparkListenerApplicationEnd end) {
            new Thread(() -> System.exit(1), "slipway-exit").start(); // Spark's shutdown waits for its listeners
        }
    }

    /** The arguments are jars for the executors. */
    public static void main(String[] jars) throws IOException {
        try {
            settings(System.getenv(), List.of(jars)).forEach(System::setProperty);
        } catch (IllegalArgumentException e) {
            System.err.println("slipway: " + e.getMessage());
            System.exit(2);
        }
        DriverProgram.main(new String[] {SERVER});
    }

    /** @throws IllegalArgumentException if the password is blank, or the user sets what the package sets */
    static Map<String, String> settings(Map<String, String> environment, List<String> jars) throws IOException {
        if (environment.getOrDefault(PASSWORD, "").isBlank()) {
            throw new IllegalArgumentException(
                    "the password is blank, so everybody could run code here; run 'slipway secret create "
                            + name(environment) + "/password --generate --replace'");
        }
        Map<String, String> settings = new TreeMap<>(Map.of(
                "spark.app.name", name(environment),
                "spark.dynamicAllocation.enabled", "true",
                "spark.dynamicAllocation.executorIdleTimeout", "300s",
                // It shows all queries, and has no login.
                "spark.ui.enabled", String.valueOf(!environment.containsKey("SLIPWAY_SPARK_TOKEN")),
                "spark.ui.port", "0"));
        Map<String, String> fixed = fixed(environment);
        Properties given = new Properties();
        given.load(new StringReader(environment.getOrDefault("CONNECT_PROPERTIES", "")));
        for (String name : given.stringPropertyNames()) {
            if (fixed.containsKey(name) || name.startsWith("spark.connect.authenticate.")) {
                throw new IllegalArgumentException(
                        "the option spark.properties has " + name + ", which the package sets; remove it");
            }
            settings.put(name, given.getProperty(name).strip());
        }
        settings.putAll(fixed);
        settings.merge("spark.jars", String.join(",", jars), (own, added) -> own + "," + added);
        settings.merge("spark.extraListeners", ExitAtEnd.class.getName(), (own, added) -> own + "," + added);
        return settings;
    }

    private static String name(Map<String, String> environment) {
        return environment.getOrDefault("MARATHON_APP_ID", "/spark-connect").substring(1);
    }

    private static Map<String, String> fixed(Map<String, String> environment) {
        String service = environment.getOrDefault("CONNECT_SERVICE", "");
        String host = environment.getOrDefault("HOST", "127.0.0.1");
        return Map.of(
                "spark.master",
                "slipway://" + service,
                "spark.slipway.service",
                "http://" + service,
                ServiceClient.SEND_LOGIN,
                "false",
                "spark.driver.host",
                host,
                "spark.connect.grpc.binding.address",
                host,
                "spark.connect.grpc.binding.port",
                environment.getOrDefault("PORT0", "15002"),
                "spark.authenticate",
                "true",
                "spark.authenticate.secret",
                UUID.randomUUID().toString());
    }
}
