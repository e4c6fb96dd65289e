package io.slipway.universe.sparkmanager.benchmark;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.testing.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Runs {@link Jobs} and {@link Demand} with the same driver and the same executor on Spark standalone and on the
 * cluster, in turns.
 */
public final class SparkBenchmark {
    private static final String HOST = "127.0.0.1";
    private static final Map<String, String> SETTINGS = Map.of(
            "spark.driver.host", HOST,
            "spark.driver.bindAddress", HOST,
            "spark.executor.instances", "1",
            "spark.executor.cores", "2",
            "spark.cores.max", "2",
            "spark.executor.memory", "1g",
            // Under a memory limit below 1792 MiB the JVM chooses this collector, and else G1.
            "spark.executor.extraJavaOptions", "-XX:+UseSerialGC",
            "spark.sql.shuffle.partitions", "8",
            "spark.ui.enabled", "false");
    private static final Map<String, String> DYNAMIC = Map.of(
            "spark.dynamicAllocation.enabled", "true",
            "spark.dynamicAllocation.shuffleTracking.enabled", "true",
            "spark.dynamicAllocation.minExecutors", "0",
            "spark.dynamicAllocation.initialExecutors", "0",
            "spark.dynamicAllocation.maxExecutors", "1",
            "spark.dynamicAllocation.executorIdleTimeout", Demand.IDLE_SECONDS + "s");
    private static final double START_AIM_SECONDS = 3;
    private static final double LEAVE_AIM_SECONDS = 5;

    private final Path folder;
    private final Processes processes;

    private SparkBenchmark(Path folder, Processes processes) {
        this.folder = folder;
        this.processes = processes;
    }

    /** Arguments: {@code [--json] [ROUNDS (5)]}; environment: {@code SLIPWAY_ROOT}, the checkout. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean json = words.remove("--json");
        String rounds = words.isEmpty() ? "5" : words.get(0);
        if (!rounds.matches("[1-9]\\d{0,3}") || words.size() > 1) {
            System.err.println(words + ": expected --json and at most one number of rounds");
            System.exit(2);
        }
        Path folder = Files.createTempDirectory("spark-benchmark");
        try (Processes processes = new Processes(folder)) {
            SparkBenchmark benchmark = new SparkBenchmark(folder, processes);
            benchmark.measure(rounds, json);
        }
    }

    private void measure(String rounds, boolean json) throws IOException, InterruptedException {
        String standalone = startStandalone();
        String cluster = startCluster();
        Map<String, Double> one = new HashMap<>(run("standalone-jobs", standalone, Jobs.class, rounds));
        Map<String, Double> other = new HashMap<>(run("cluster-jobs", cluster, Jobs.class, rounds));
        run("cluster-jobs", cluster, Jobs.class, rounds)
                .forEach((job, time) -> other.merge(job, time, SparkBenchmark::mean));
        run("standalone-jobs", standalone, Jobs.class, rounds)
                .forEach((job, time) -> one.merge(job, time, SparkBenchmark::mean));
        double worst = 0;
        for (String job : List.of("words", "shuffle")) {
            double ratio = time(other, job) / time(one, job);
            worst = Math.max(worst, ratio);
            print("%s: %.2f s; Spark standalone: %.2f s; ratio %.2f", job, time(other, job), time(one, job), ratio);
        }
        one.putAll(run("standalone-demand", standalone, Demand.class, rounds));
        other.putAll(run("cluster-demand", cluster, Demand.class, rounds));
        print(
                "first executor: %.2f s after the job; Spark standalone: %.2f s; difference %.2f s (aim %.0f s)",
                time(other, "start"), time(one, "start"), time(other, "start") - time(one, "start"), START_AIM_SECONDS);
        print(
                "idle executor gone: %.2f s after its timeout; Spark standalone: %.2f s (aim %.0f s)",
                time(other, "leave"), time(one, "leave"), LEAVE_AIM_SECONDS);
        if (json) {
            print(
                    "{\"name\":\"spark\",\"value\":%.4f,\"unit\":\"times as long\",\"against\":\"aim\","
                            + "\"against_value\":1.15,\"ratio\":%.4f}",
                    worst, worst / 1.15);
        }
    }

    private static double mean(double one, double other) {
        return (one + other) / 2;
    }

    private static double time(Map<String, Double> seconds, String name) {
        return Objects.requireNonNull(seconds.get(name), name);
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    /** Runs a driver. Returns the figures that it prints. */
    private Map<String, Double> run(String name, String master, Class<?> driver, String rounds)
            throws IOException, InterruptedException {
        Map<String, String> properties = new HashMap<>(SETTINGS);
        if (driver == Demand.class) {
            properties.remove("spark.executor.instances");
            properties.putAll(DYNAMIC);
        }
        properties.put("spark.master", master);
        String output = processes.run(name, Map.of(), Processes.java("-Xmx512m", properties, driver.getName(), rounds));
        Map<String, Double> seconds = new HashMap<>();
        output.lines()
                .map(line -> line.split(" "))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> seconds.put(parts[0], Double.valueOf(parts[1])));
        return seconds;
    }

    /** Starts a master and a worker. Returns the master's address. */
    private String startStandalone() throws IOException {
        Path jars = Files.createDirectories(folder.resolve("home/jars"));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (entry.endsWith(".jar")) {
                Path jar = Path.of(entry).toAbsolutePath();
                Files.createSymbolicLink(jars.resolve(jar.getFileName()), jar);
            }
        }
        Map<String, String> environment = Map.of(
                "SPARK_HOME", folder.resolve("home").toString(), "SPARK_SCALA_VERSION", "2.13", "SPARK_LOCAL_IP", HOST);
        String port = freePort();
        String address = "spark://" + HOST + ":" + port;
        Process master = processes.start(
                "master",
                environment,
                Processes.java(
                        "-Xmx256m",
                        Map.of(),
                        "org.apache.spark.deploy.master.Master",
                        "--host",
                        HOST,
                        "--port",
                        port,
                        "--webui-port",
                        freePort()));
        processes.await("master", master, () -> processes.wrote("master", "New state: ALIVE"));
        Process worker = processes.start(
                "worker",
                environment,
                Processes.java(
                        "-Xmx256m",
                        Map.of(),
                        "org.apache.spark.deploy.worker.Worker",
                        "--host",
                        HOST,
                        "--cores",
                        "2",
                        "--memory",
                        "2g",
                        "--webui-port",
                        freePort(),
                        "--work-dir",
                        folder.resolve("work").toString(),
                        address));
        processes.await("worker", worker, () -> processes.wrote("worker", "Successfully registered"));
        return address;
    }

    private static String freePort() throws IOException {
        return String.valueOf(Ports.free());
    }

    /** Starts a cluster with the Spark service. Returns its address as a master for Spark. */
    private String startCluster() throws IOException, InterruptedException {
        String slipway =
                Path.of(System.getenv("SLIPWAY_ROOT")).resolve("slipway").toString();
        Path home = folder.resolve("cluster");
        Process up = processes.start(
                "up",
                Map.of(),
                List.of(
                        slipway,
                        "up",
                        "--port",
                        "0",
                        "--home",
                        home.toString(),
                        "--stop-tasks",
                        "--no-login",
                        "--resources",
                        "cpus:4;mem:8192;disk:20000"));
        Path note = home.resolve("up.json");
        processes.await("up", up, () -> Files.exists(note));
        String url = new ObjectMapper().readTree(note.toFile()).path("url").asText();
        String installed = processes.run(
                "install", Map.of("SLIPWAY_URL", url), List.of(slipway, "package", "install", "spark", "--wait"));
        if (installed.isBlank()) {
            throw new IllegalStateException("the Spark service was not installed");
        }
        return url.replaceFirst("^http://", "slipway://");
    }
}
