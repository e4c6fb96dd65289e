package io.slipway.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * What Slipway adds to the start of a container: the time from creating an app until its task is reported as
 * running, beside the engine's own create and start of the same container. Then many are started at once.
 *
 * <p>Arguments: {@code [--json] [rounds (30)] [containers at once (100)]}. It uses the engine in {@code DOCKER_HOST},
 * and the image in {@code IMAGE}, which must have {@code sleep}.
 */
public final class ContainerStart {
    private static final int WARM_UP = 30;
    private static final String IMAGE = Objects.requireNonNullElse(System.getenv("IMAGE"), "busybox");
    private static final String SOCKET = Objects.requireNonNullElse(
                    System.getenv("DOCKER_HOST"), "/var/run/docker.sock")
            .replace("unix://", "");

    private final HttpClient http = HttpClient.newHttpClient();
    private final String url;

    private ContainerStart(String url) {
        this.url = url;
    }

    /** Runs it. */
    public static void main(String[] arguments) throws Exception {
        Arguments given = Arguments.of(arguments, 30, 100);
        try {
            engine("GET", "/images/" + IMAGE + "/json", "");
        } catch (IOException | IllegalStateException e) {
            System.err.println("container-start needs an engine at " + SOCKET + " that has the image " + IMAGE
                    + "; set DOCKER_HOST and IMAGE. " + e.getMessage());
            System.exit(2);
        }
        Path folder = Files.createTempDirectory("slipway-benchmark");
        try (UpProcess up = UpProcess.start(folder.resolve("home"))) {
            ContainerStart benchmark = new ContainerStart(up.url());
            double[] ours = new double[given.number(0)];
            double[] engine = new double[ours.length];
            for (int round = -WARM_UP; round < ours.length; round++) {
                ours[Math.max(0, round)] = benchmark.start(1);
                engine[Math.max(0, round)] = benchmark.alone();
            }
            System.out.printf(
                    "%d containers at once: %.1f s, no failure%n",
                    given.number(1), benchmark.start(given.number(1)) / 1000);
            new Result("container-start", Result.median(ours), "ms", "the engine alone", Result.median(engine))
                    .print(given.json());
        } finally {
            FileTree.delete(folder);
        }
    }

    private double start(int instances) throws Exception {
        String app = "{\"id\":\"box\",\"args\":[\"sleep\",\"600\"],\"cpus\":0.01,\"mem\":32,"
                + "\"taskKillGracePeriodSeconds\":0," + "\"instances\":" + instances
                + ",\"container\":{\"docker\":{\"image\":\"" + IMAGE + "\"}}}";
        HttpRequest updates = HttpRequest.newBuilder(URI.create(url + "/v2/events?event_type=status_update_event"))
                .header("Accept", "text/event-stream")
                .build();
        double millis;
        try (Stream<String> events =
                http.send(updates, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = events.filter(
                            line -> line.contains("\"TASK_") && !line.matches(".*\"TASK_STA(G|RT)ING\".*"))
                    .iterator();
            long begin = System.nanoTime();
            send("POST", "/v2/apps", app);
            for (int running = 0; running < instances; running++) {
                String update = lines.next();
                if (!update.contains("\"TASK_RUNNING\"")) {
                    throw new IllegalStateException("a container does not start: " + update);
                }
            }
            millis = (System.nanoTime() - begin) / 1e6;
        }
        send("DELETE", "/v2/apps/box?force=true", "");
        while (!send("GET", "/v2/deployments", "").isEmpty()
                || !engine("GET", "/containers/json?all=1&filters=%7B%22label%22:%5B%22slipway.agent%22%5D%7D", "")
                        .endsWith("[]")) {
            LockSupport.parkNanos(50_000_000);
        }
        return millis;
    }

    private JsonNode send(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IllegalStateException(method + " " + path + ": " + response.body());
        }
        return Json.parse(response.body());
    }

    private double alone() throws IOException {
        String container = "{\"Image\":\"" + IMAGE + "\",\"Cmd\":[\"sleep\",\"600\"],"
                + "\"HostConfig\":{\"NetworkMode\":\"host\",\"Memory\":33554432,\"CpuShares\":10}}";
        long begin = System.nanoTime();
        engine("POST", "/containers/create?name=slipway-benchmark", container);
        engine("POST", "/containers/slipway-benchmark/start", "");
        double millis = (System.nanoTime() - begin) / 1e6;
        engine("DELETE", "/containers/slipway-benchmark?force=true", "");
        return millis;
    }

    /** One request with HTTP/1.0, whose response ends with its connection. */
    private static String engine(String method, String path, String body) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(SOCKET))) {
            channel.write(StandardCharsets.UTF_8.encode(
                    method + " " + path + " HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: "
                            + body.length() + "\r\n\r\n" + body));
            String response =
                    new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!response.matches("(?s)HTTP/1.. 2.*")) {
                throw new IllegalStateException(method + " " + path + ": " + response);
            }
            return response;
        }
    }
}
