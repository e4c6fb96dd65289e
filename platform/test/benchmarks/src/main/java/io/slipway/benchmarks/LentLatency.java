package io.slipway.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.slipway.json.Json;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * The 99th percentile of a service's latency: alone, beside borrowers that fill all cores, and beside the same work as
 * ordinary tasks. All are processes of one real agent. The three cases take turns, and the results are the medians of
 * the rounds. One client sends requests with a pause between them, so each request has to wake the service.
 */
final class LentLatency {
    private static final long PAUSE_NANOS = 2_000_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private final HttpClient http = HttpClient.newHttpClient();
    private final String url;
    private final Duration phase;

    private LentLatency(String url, Duration phase) {
        this.url = url;
        this.phase = phase;
    }

    /** Prints each round, and returns the latency beside borrowers against that alone. */
    static Result measure(int rounds, Duration phase) throws Exception {
        Path folder = Files.createTempDirectory("slipway-benchmark");
        try (UpProcess up = UpProcess.start(folder.resolve("home"), "--agents", "1", "--resources", "cpus:" + CORES)) {
            return new LentLatency(up.url(), phase).run(rounds);
        } finally {
            FileTree.delete(folder);
        }
    }

    private Result run(int rounds) throws Exception {
        double[] alone = new double[rounds];
        double[] borrowers = new double[rounds];
        double[] ordinary = new double[rounds];
        try (Socket service = new Socket(InetAddress.getLoopbackAddress(), startService())) {
            service.setTcpNoDelay(true);
            p99(service, "warming up");
            for (int round = 0; round < rounds; round++) {
                alone[round] = p99(service, "alone");
                borrowers[round] = beside(service, true);
                ordinary[round] = beside(service, false);
            }
        }
        new Result("p99-beside-ordinary-tasks", Result.median(ordinary), "us", "alone", Result.median(alone))
                .print(false);
        return new Result("p99-beside-borrowers", Result.median(borrowers), "us", "alone", Result.median(alone));
    }

    /** It books half of the cores. Returns its port. */
    private int startService() throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path classes = Path.of(HashingService.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ObjectNode app =
                Json.object().put("id", "/service").put("cpus", CORES / 2.0).put("mem", 128);
        app.set(
                "args",
                Json.texts(List.of(
                        java.toString(), "-Xmx32m", "-cp", classes.toString(), HashingService.class.getName())));
        app.putArray("portDefinitions").addObject().put("port", 0);
        send("POST", "/v2/apps", app.toString());
        await("the service runs", () -> running("/service") == 1);
        int port =
                send("GET", "/v2/apps/service", "").at("/app/tasks/0/ports/0").asInt();
        await("the service listens", () -> {
            try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return probe.isConnected();
            } catch (IOException e) {
                return false;
            }
        });
        return port;
    }

    /** Two busy loops for each core, with the other half of the cores as their resources. */
    private double beside(Socket service, boolean revocable) throws Exception {
        ObjectNode app = Json.object()
                .put("id", "/batch")
                .put("cmd", "while :; do :; done")
                .put("instances", 2 * CORES)
                .put("cpus", 0.25)
                .put("mem", 32)
                .put("revocable", revocable);
        send("POST", "/v2/apps", app.toString());
        await("the busy loops run", () -> running("/batch") == 2 * CORES);
        double p99 = p99(service, revocable ? "beside borrowers" : "beside ordinary tasks");
        send("DELETE", "/v2/apps/batch?force=true", "");
        await(
                "the busy loops have ended",
                () -> send("GET", "/v2/deployments", "").isEmpty());
        return p99;
    }

    /** In microseconds. The first quarter of the phase does not count: the cluster is still busy with the change. */
    private double p99(Socket service, String what) throws IOException {
        List<Long> _ = latencies(service, phase.dividedBy(4));
        OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        machine.getCpuLoad(); // the next call gives the load since this one
        List<Long> nanos = latencies(service, phase.minus(phase.dividedBy(4)));
        double p99 = nanos.get(nanos.size() * 99 / 100) / 1e3;
        System.out.printf(
                Locale.ROOT,
                "%-22s %5d requests, median %6.0f us, p99 %6.0f us, cores %3.0f %% busy%n",
                what,
                nanos.size(),
                nanos.get(nanos.size() / 2) / 1e3,
                p99,
                100 * machine.getCpuLoad());
        return p99;
    }

    /** Sorted. */
    private static List<Long> latencies(Socket service, Duration span) throws IOException {
        List<Long> nanos = new ArrayList<>();
        long end = System.nanoTime() + span.toNanos();
        do {
            long begin = System.nanoTime();
            service.getOutputStream().write(nanos.size());
            if (service.getInputStream().read() < 0) {
                throw new IOException("the service has closed the connection");
            }
            nanos.add(System.nanoTime() - begin);
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (System.nanoTime() < end);
        return nanos.stream().sorted().toList();
    }

    private int running(String app) throws Exception {
        return send("GET", "/v2/apps" + app, "").at("/app/tasksRunning").asInt();
    }

    private void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("waited in vain until " + what + ": " + send("GET", "/v2/queue", ""));
            }
            LockSupport.parkNanos(100_000_000);
        }
    }

    private JsonNode send(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() >= 300) {
            throw new IllegalStateException(method + " " + path + ": " + answer.statusCode() + " " + answer.body());
        }
        return Json.parse(answer.body());
    }
}
