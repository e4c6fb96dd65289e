package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.LogTail;
import io.slipway.http.HttpResponse;
import io.slipway.http.NetworkTransport;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log of a task is rotated while it is read. */
class LogRotationTest {
    /** Each character is one byte, and is unchanged in the response. */
    private final Map<String, String> files = new ConcurrentHashMap<>(Map.of("/box/stdout", "a\nb\n"));

    private final FakeDoor door = new FakeDoor();
    private final LogTail tail = new LogTail(
            new SlipwayClient(new NetworkTransport(
                    URI.create(door.url()),
                    NetworkTransport.CONNECT_TIMEOUT,
                    NetworkTransport.ANSWER_TIMEOUT,
                    Optional.empty())),
            "agent-1",
            "task",
            () -> Optional.of("/box/stdout"));

    LogRotationTest() {
        door.on("GET /agent/agent-1/files/read", http -> {
            String text = files.get(http.query().first("path").orElse(""));
            if (text == null) {
                return HttpResponse.json(404, "{\"message\":\"no such file\"}");
            }
            int offset = http.query().first("offset").map(Integer::parseInt).orElse(-1);
            int length = http.query().first("length").map(Integer::parseInt).orElse(0);
            int begin = Math.min(Math.max(0, offset), text.length());
            Json answer = Json.object()
                    .with("offset", offset < 0 ? text.length() : offset)
                    .with("data", offset < 0 ? "" : text.substring(begin, Math.min(text.length(), begin + length)));
            return HttpResponse.json(200, answer.toString().getBytes(StandardCharsets.ISO_8859_1));
        });
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void noLineIsLostWhenTheLogIsRotated() {
        assertThat(tail.last(10)).containsExactly("a", "b");
        files.put("/box/stdout.1", "a\nb\nc\nd\n");
        files.put("/box/stdout", "e\n");
        assertThat(tail.newLines()).containsExactly("c", "d", "e");
        files.put("/box/stdout", "e\nf\n");
        assertThat(tail.newLines()).containsExactly("f");
    }

    @Test
    void lastLinesIncludeRotatedFiles() {
        files.put("/box/stdout.2", "x\ny\n");
        files.put("/box/stdout.1", "1\n2\n");
        assertThat(tail.last(5)).containsExactly("y", "1", "2", "a", "b");
        files.put("/box/stdout", "");
        assertThat(tail.last(1)).containsExactly("2");
    }

    private static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    @Test
    void doesNotSplitMultiByteCharacters() {
        for (String shift : List.of("", "x", "xx")) {
            files.put("/box/stdout", bytes("三".repeat(50_000) + "\n" + "二".repeat(30_000) + shift + "\n"));
            assertThat(tail.last(2)).containsExactly("三".repeat(50_000), "二".repeat(30_000) + shift);
        }
    }

    @Test
    void readsTextInOtherEncodings() {
        files.put("/box/stdout", "caf\u00e9\n");
        assertThat(tail.last(1)).containsExactly("caf\uFFFD");
        files.put("/box/stdout", "caf\u00e9\n\u00e9t\u00e9\nend\n");
        assertThat(tail.newLines()).containsExactly("\uFFFDt\uFFFD", "end");
    }

    @Test
    void readsTheRequestedNumberOfLinesInSeveralRequests() {
        List<String> lines =
                IntStream.range(0, 30_000).mapToObj(i -> "line " + i).toList();
        files.put("/box/stdout", String.join("\n", lines) + "\n");
        assertThat(tail.last(20_000)).isEqualTo(lines.subList(10_000, 30_000));
    }
}
