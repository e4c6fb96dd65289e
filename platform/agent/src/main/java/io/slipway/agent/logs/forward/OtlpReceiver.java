package io.slipway.agent.logs.forward;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.time.Retry;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server for OpenTelemetry's protocol, over HTTP with JSON, or with protobuf once it has asked for that.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/otlp/#otlphttp">OTLP/HTTP</a>
 */
final class OtlpReceiver implements Receiver {
    private static final int ANSWER_BYTES_MAX = 1 << 16;
    private static final int REASON_MAX = 200;
    private static final int KEY_MIN = 4;

    private final URI url;
    private final ForwardSettings settings;
    private final String node;
    private @Nullable WebClient client;
    private boolean binary;

    record Export(List<ResourceLogs> resourceLogs) {}

    record ResourceLogs(Resource resource, List<ScopeLogs> scopeLogs) {}

    record Resource(List<Attribute> attributes) {}

    record ScopeLogs(List<LogRecord> logRecords) {}

    record LogRecord(String timeUnixNano, Text body, List<Attribute> attributes) {}

    record Attribute(String key, Text value) {}

    record Text(String stringValue) {}

    OtlpReceiver(URI url, ForwardSettings settings, String node) {
        this.url = url.getPath().matches("/?") ? url.resolve("/v1/logs") : url;
        this.settings = settings;
        this.node = node;
    }

    @Override
    public Optional<Rejection> send(List<Entry> entries) throws IOException {
        HttpResponse<InputStream> response = post(export(entries));
        byte[] answer;
        try (InputStream body = response.body()) {
            answer = body.readNBytes(ANSWER_BYTES_MAX);
        }
        int status = response.statusCode();
        if (status / 100 == 2) {
            return partialSuccess(answer);
        }
        if (status == 413 && entries.size() > 1) {
            int half = entries.size() / 2;
            return Stream.concat(
                            send(entries.subList(0, half)).stream(),
                            send(entries.subList(half, entries.size())).stream())
                    .reduce((one, other) -> new Rejection(one.lines() + other.lines(), one.reason()));
        }
        String reason = "status " + status + " " + shortened(new String(answer, StandardCharsets.UTF_8));
        if (!binary && (status == 415 || (status == 400 && reason.contains("protobuf")))) {
            binary = true;
            return send(entries);
        }
        if (status == 415) {
            binary = false; // it may be another server now
        }
        // A wrong login or address can be corrected, so its lines wait. Servers answer http at their TLS port with 400.
        if (status == 413 || (status == 400 && !reason.contains("HTTPS"))) {
            return Optional.of(new Rejection(entries.size(), reason));
        }
        throw new IOException(reason.strip());
    }

    private HttpResponse<InputStream> post(Export export) throws IOException {
        byte[] body = binary ? OtlpProtobuf.request(export) : JsonCodec.PLAIN.bytes(export);
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .header("Content-Type", binary ? "application/x-protobuf" : "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        settings.headers().forEach(header -> request.header(header.getKey(), header.getValue()));
        client = client == null ? new WebClient(TIMEOUT, settings.trust()) : client;
        return client.send(request.build(), Retry.NEVER, () -> {});
    }

    private Optional<Rejection> partialSuccess(byte[] answer) {
        return Optional.of(binary ? OtlpProtobuf.rejection(answer) : rejection(answer))
                .filter(rejection -> rejection.lines() > 0)
                .map(rejection -> new Rejection(rejection.lines(), shortened(rejection.reason())));
    }

    private static Rejection rejection(byte[] json) {
        try {
            JsonNode partial = Json.parse(json).path("partialSuccess");
            return new Rejection(
                    partial.path("rejectedLogRecords").asLong(),
                    partial.path("errorMessage").asText());
        } catch (JsonException e) {
            return new Rejection(0, ""); // some servers answer with nothing
        }
    }

    /** Everybody can read the cause of a problem, and servers quote the keys that they refuse. */
    private String shortened(String answer) {
        String text = settings.headers().stream()
                .flatMap(header -> Stream.of(header.getValue().split(" ")))
                .filter(word -> word.length() >= KEY_MIN)
                .reduce(answer, (rest, key) -> rest.replace(key, "***"));
        return EscapedText.line(
                text.substring(0, Math.min(REASON_MAX, text.length())).strip());
    }

    private Export export(List<Entry> entries) {
        return new Export(entries.stream()
                .collect(Collectors.groupingBy(Entry::output, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::ofTask)
                .toList());
    }

    private ResourceLogs ofTask(List<Entry> entries) {
        Entry first = entries.get(0);
        Resource task = new Resource(List.of(
                attribute("service.name", first.service()),
                attribute("service.instance.id", first.output().task()),
                attribute("host.name", node)));
        List<LogRecord> records = entries.stream()
                .map(entry -> new LogRecord(
                        String.valueOf(
                                TimeUnit.MILLISECONDS.toNanos(entry.time().toEpochMilli())),
                        new Text(entry.text()),
                        List.of(attribute("log.iostream", entry.stream()))))
                .toList();
        return new ResourceLogs(task, List.of(new ScopeLogs(records)));
    }

    private static Attribute attribute(String key, String value) {
        return new Attribute(key, new Text(value));
    }
}
