package io.slipway.universe.kafka.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Writes each line of an input as a record, with its bytes unchanged. For one use. */
final class RecordWriter {
    static final int LINE_MAX = 1 << 20;

    private final TopicRequest request;
    private final Producer<byte[], byte[]> producer;
    private final AtomicLong written = new AtomicLong();
    private final AtomicReference<String> failure = new AtomicReference<>("");

    RecordWriter(TopicRequest request, Producer<byte[], byte[]> producer) {
        this.request = request;
        this.producer = producer;
    }

    /**
     * Returns how many records the brokers have acknowledged.
     *
     * @throws IllegalStateException for the first line that could not be written
     */
    long write(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        long number = 1;
        for (int next = 0; next >= 0 && "".equals(failure.get()); ) {
            next = in.read();
            if (next < 0 || next == '\n') {
                send(line.toString(StandardCharsets.ISO_8859_1), number++);
                line.reset();
            } else if (line.size() < LINE_MAX) {
                line.write(next);
            } else {
                fail(number, "it is longer than 1 MiB.");
            }
        }
        producer.flush();
        if (!"".equals(failure.get())) {
            throw new IllegalStateException(failure.get() + " Records written: " + written.get() + ".");
        }
        return written.get();
    }

    /** @param text one character for each byte */
    private void send(String text, long number) {
        String line = text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
        if (line.isEmpty()) {
            return;
        }
        String separator =
                new String(request.separator().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        int end = line.indexOf(separator);
        if (end < 0) {
            fail(number, "it has no '" + request.separator() + "' after its key.");
            return;
        }
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                request.topic(),
                request.partition() < 0 ? null : request.partition(),
                bytes(line.substring(0, end)),
                bytes(line.substring(end + separator.length())));
        var unused = producer.send(record, (stored, problem) -> {
            if (problem == null) {
                written.incrementAndGet();
            } else {
                fail(number, String.valueOf(problem.getMessage()));
            }
        });
    }

    private static byte @Nullable [] bytes(String text) {
        return text.isEmpty() ? null : text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private void fail(long line, String why) {
        failure.compareAndSet("", "cannot write line " + line + ": " + why);
    }
}
