package io.slipway.agent.logs.forward;

import static io.slipway.agent.logs.OutputFixture.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.logs.OutputFixture;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.json.Json;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForwarderTest {
    @TempDir
    Path folder;

    private final Metrics metrics = new Metrics();
    private final List<String> events = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private final List<Process> servers = new ArrayList<>();
    private OutputFixture node;
    private ForwardStatus status;
    private boolean down;

    @BeforeEach
    void create() {
        node = new OutputFixture(folder);
        status = new ForwardStatus("syslog", "node", metrics, (kind, fields) -> events.add(kind), node.time);
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    private Forwarder forwarder(Receiver receiver) {
        return new Forwarder(
                node.outputs(),
                receiver,
                status,
                folder.resolve("progress"),
                node.time.now().plusMillis(1));
    }

    private Optional<Receiver.Rejection> receive(List<Receiver.Entry> entries) throws IOException {
        if (down) {
            throw new IOException("down");
        }
        entries.forEach(entry -> received.add(entry.text()));
        return Optional.empty();
    }

    @Test
    void resumesAfterAnOutageARotationAndARestartWithoutRepeatingALine() throws IOException {
        node.write(WEB, "stdout", "before it was switched on\n");
        Forwarder first = forwarder(this::receive);
        node.write(WEB, "stdout", "a\nb");
        first.round();
        down = true;
        node.write(WEB, "stdout", "c\n");
        assertThatThrownBy(first::round).hasMessage("down");
        assertThat(metrics.scrape()).contains("agent_logs_waiting_bytes{protocol=\"syslog\"} 3.0");
        first.save();
        node.rotate(WEB);
        node.writeUnseen(WEB, "stdout", "last words");
        node.restartAgent();
        down = false;
        Forwarder next = forwarder(this::receive);
        next.round();
        next.round();
        assertThat(received).containsExactly("a", "bc", "last words");
        assertThat(status.problems()).isEmpty();
    }

    @Test
    void reportsWhatWasDeletedBeforeItWasSentOnce() throws IOException {
        Forwarder forwarder = forwarder(this::receive);
        node.write("ended", "stderr", "123456789\n");
        node.deleteSandbox("ended");
        down = true;
        for (String line : List.of("lost\n", "a\n", "b\n", "c\n")) {
            node.rotate(WEB);
            node.write(WEB, "stdout", line);
            assertThatThrownBy(forwarder::round).hasMessage("down");
        }
        down = false;
        forwarder.round();
        assertThat(received)
                .containsExactly(
                        "[slipway] 5 or more bytes were deleted before they could be forwarded", "a", "b", "c");
        assertThat(metrics.counted("agent.logs.lost.bytes", "protocol", "syslog"))
                .isEqualTo(15);
        assertThat(events).containsExactly("log-output-lost");
        assertThat(status.problems()).extracting(Problem::kind).containsExactly("log-lost");
        node.time.advance(Duration.ofMinutes(16));
        assertThat(status.problems()).isEmpty();
    }

    @Test
    void onlyALastingOutageIsAProblem() {
        status.failed(new IOException("down"));
        assertThat(status.problems()).isEmpty();
        node.time.advance(Duration.ofSeconds(31));
        status.failed(new IOException("down"));
        assertThat(status.problems()).extracting(Problem::kind).containsExactly("log-forwarding");
        status.sent(1);
        assertThat(status.problems()).isEmpty();
        assertThat(events).containsExactly("log-forwarding-failed", "log-forwarding-resumed");
    }

    @Test
    void otlpWaitsForARightLoginAndSkipsWhatIsRejected() throws IOException {
        Queue<HttpResponse> answers = new ConcurrentLinkedQueue<>(List.of(
                HttpResponse.text(401, "who is s3cret?"),
                HttpResponse.json(200, "{}"),
                HttpResponse.text(413, ""),
                HttpResponse.text(400, "too old"),
                HttpResponse.json(200, "{\"partialSuccess\":{\"rejectedLogRecords\":\"1\"}}")));
        List<HttpRequest> requests = new CopyOnWriteArrayList<>();
        try (HttpServer server = HttpServer.start(HttpServerConfig.loopback(0), request -> {
            requests.add(request);
            return CompletableFuture.completedStage(answers.remove());
        })) {
            ForwardSettings settings = new ForwardSettings(
                    Optional.empty(), Optional.empty(), List.of(Map.entry("X-Key", "Key s3cret")), Optional.empty());
            Forwarder forwarder =
                    forwarder(new OtlpReceiver(URI.create("http://127.0.0.1:" + server.port()), settings, "node"));
            node.write(WEB, "stderr", "Größe\n");
            assertThatThrownBy(forwarder::round).hasMessage("status 401 who is ***?");
            forwarder.round();
            assertThat(requests.get(1).path()).isEqualTo("/v1/logs");
            assertThat(requests.get(1).headers().first("X-Key")).contains("Key s3cret");
            assertThat(Json.parse(requests.get(1).body()))
                    .isEqualTo(Json.parse(
                            """
                    {"resourceLogs": [{"resource": {"attributes": [
                        {"key": "service.name", "value": {"stringValue": "/shop/web"}},
                        {"key": "service.instance.id", "value": {"stringValue": "%s"}},
                        {"key": "host.name", "value": {"stringValue": "node"}}]},
                      "scopeLogs": [{"logRecords": [{"timeUnixNano": "%s000000", "body": {"stringValue": "Größe"},
                        "attributes": [{"key": "log.iostream", "value": {"stringValue": "stderr"}}]}]}]}]}
                    """.formatted(WEB, node.time.now().toEpochMilli()).getBytes(StandardCharsets.UTF_8)));
            node.write(WEB, "stderr", "a\nb\n");
            forwarder.round();
            forwarder.round();
            assertThat(requests).hasSize(5);
            assertThat(status.problems().get(0).cause()).contains("rejected 2 lines: status 400 too old");
        }
    }

    @Test
    @Needs(Need.RSYSLOG)
    void rsyslogGetsEachLineWithItsFieldsThroughItsRestart() throws Exception {
        int port = Ports.free();
        Forwarder forwarder =
                forwarder(new SyslogReceiver(URI.create("tcp://127.0.0.1:" + port), ForwardSettings.NONE, "node"));
        node.write(WEB, "stderr", "Größe ] \"1\"\n");
        assertThat(deliver(forwarder, port, 1))
                .containsExactly(node.time.now().getEpochSecond()
                        + "|err|node|shop_web|stderr|[slipway@32473 service=\"/shop/web\" task=\"" + WEB
                        + "\"]|Größe ] \"1\"");
        stopServers();
        node.write(WEB, "stdout", "三".repeat(3000) + "\nend\n");
        assertThatThrownBy(forwarder::round).isInstanceOf(IOException.class);
        assertThat(deliver(forwarder, port, 4).stream().skip(1).map(line -> line.substring(line.lastIndexOf('|') + 1)))
                .containsExactly("三".repeat(2333), "三".repeat(667), "end");
    }

    private List<String> deliver(Forwarder forwarder, int port, int lines) throws IOException {
        Path file = folder.resolve("received");
        Path config = Files.writeString(folder.resolve("rsyslog.conf"), """
                module(load="imtcp")
                input(type="imtcp" address="127.0.0.1" port="PORT")
                template(name="fields" type="string" string="%timereported:::date-unixtimestamp%|\
                %syslogseverity-text%|%hostname%|%app-name%|%msgid%|%structured-data%|%msg%\\n")
                if $inputname == "imtcp" then action(type="omfile" file="FILE" template="fields")
                """.replace("PORT", String.valueOf(port))
                .replace("FILE", file.toString()));
        servers.add(new ProcessBuilder("/usr/sbin/rsyslogd", "-n", "-iNONE", "-f", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("rsyslog.log").toFile())
                .start());
        Await.despiteErrors(
                "the lines",
                Duration.ofSeconds(30),
                () -> !forwarder.round()
                        && Files.readString(file).chars().filter(c -> c == '\n').count() >= lines);
        return Files.readAllLines(file);
    }

    @Test
    void syslogByUdpHasOneMessageInADatagram() throws IOException {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"))) {
            Forwarder forwarder = forwarder(new SyslogReceiver(
                    URI.create("udp://127.0.0.1:" + server.getLocalPort()), ForwardSettings.NONE, "node"));
            node.write(WEB, "stdout", "a\nb\n");
            forwarder.round();
            DatagramPacket packet = new DatagramPacket(new byte[1000], 1000);
            server.setSoTimeout(30_000);
            server.receive(packet);
            assertThat(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8))
                    .startsWith("<14>1 ")
                    .endsWith("] a");
        }
    }

    @Test
    void otlpChangesToProtobufForAServerThatRefusesJson() throws IOException {
        List<byte[]> bodies = new CopyOnWriteArrayList<>();
        try (HttpServer server = HttpServer.start(HttpServerConfig.loopback(0), request -> {
            boolean binary = request.headers().first("Content-Type").equals(Optional.of("application/x-protobuf"));
            bodies.add(request.body());
            return CompletableFuture.completedStage(
                    binary ? HttpResponse.text(200, "") : HttpResponse.text(400, "no JSON here, send protobuf"));
        })) {
            Forwarder forwarder = forwarder(
                    new OtlpReceiver(URI.create("http://127.0.0.1:" + server.port()), ForwardSettings.NONE, "node"));
            for (String line : List.of("first", "second")) {
                node.write(WEB, "stderr", line + "\n");
                forwarder.round();
                assertThat(bodies.get(bodies.size() - 1))
                        .asString(StandardCharsets.UTF_8)
                        .contains(line)
                        .doesNotContain("stringValue");
            }
            assertThat(bodies).hasSize(3);
            assertThat(status.problems()).isEmpty();
        }
    }

    /** The bytes are those that OpenTelemetry's library for JavaScript writes. */
    @Test
    void otlpHasTheBinaryEncodingOfItsSchema() {
        List<OtlpReceiver.Attribute> attributes = List.of(new OtlpReceiver.Attribute("k", new OtlpReceiver.Text("v")));
        OtlpReceiver.LogRecord line = new OtlpReceiver.LogRecord("7", new OtlpReceiver.Text("ö"), attributes);
        OtlpReceiver.Export export = new OtlpReceiver.Export(List.of(new OtlpReceiver.ResourceLogs(
                new OtlpReceiver.Resource(attributes), List.of(new OtlpReceiver.ScopeLogs(List.of(line))))));

        assertThat(HexFormat.of().formatHex(OtlpProtobuf.request(export)))
                .isEqualTo("0a290a0a0a080a016b12030a0176121b12190907000000000000002a040a02c3b632080a016b12030a0176");
        assertThat(OtlpProtobuf.rejection(HexFormat.of().parseHex("0a07080212036f6c64")))
                .isEqualTo(new Receiver.Rejection(2, "old"));
    }
}
