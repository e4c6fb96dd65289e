package io.slipway.master.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.StreamQueue;
import io.slipway.mesosapi.agent.ToAgent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class AgentStreamTest {
    private static final int QUEUE_BYTES = 100_000;

    private final Connection connection = new Connection();
    private final AgentStream stream = new AgentStream(
            new StreamQueue(QUEUE_BYTES, connection),
            "agent",
            message -> ((ToAgent.Refused) message).reason().getBytes(StandardCharsets.UTF_8));

    private static final class Connection implements StreamQueue.Writer {
        final StringBuilder text = new StringBuilder();
        final Queue<Consumer<Throwable>> writes = new ArrayDeque<>();
        final List<String> ends = new ArrayList<>();

        @Override
        public void write(byte[] bytes, Consumer<Throwable> done) {
            text.append(new String(bytes, StandardCharsets.UTF_8));
            writes.add(done);
        }

        @Override
        public void abort() {}

        @Override
        public void end(String failure) {
            ends.add(failure);
        }

        String readLetters() {
            while (!writes.isEmpty()) {
                writes.remove().accept(null);
            }
            return text.toString().replaceAll("[^a-z]+", "");
        }
    }

    @Test
    void largeMessagesWaitForTheConnectionAndArriveInOrder() {
        for (String letter : List.of("a", "b", "c", "d")) {
            stream.onMessage(new ToAgent.Refused(letter + " ".repeat(QUEUE_BYTES)));
            stream.onMessage(new ToAgent.Refused("x"));
        }
        stream.onClosed("done");

        assertThat(connection.readLetters()).isEqualTo("axbxcxdx");
        assertThat(connection.ends).containsExactly("");
    }

    @Test
    void endsWithoutAGapIfTheAgentDoesNotRead() {
        for (int i = 0; i < AgentStream.WAITING_MAX + 10; i++) {
            stream.onMessage(new ToAgent.Refused(i < AgentStream.WAITING_MAX ? "a" : "z"));
        }

        assertThat(connection.readLetters()).matches("a+");
        assertThat(connection.ends).hasSize(1);
    }
}
