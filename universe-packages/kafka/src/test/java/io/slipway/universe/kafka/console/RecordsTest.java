package io.slipway.universe.kafka.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class RecordsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static TopicRequest request(String fields) {
        return TopicRequest.parse(Base64.getEncoder().encodeToString(bytes(("{" + fields + "}").replace('\'', '"'))));
    }

    private long write(String fields, String input) throws IOException {
        return new RecordWriter(request(fields), producer).write(new ByteArrayInputStream(bytes(input)));
    }

    /** The topic has three records at the start, and then gets a fourth. */
    private static String read(String fields) throws IOException {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
        consumer.updateBeginningOffsets(Map.of(PARTITION, 5L));
        consumer.updateEndOffsets(Map.of(PARTITION, 8L));
        consumer.schedulePollTask(() -> IntStream.range(5, 9)
                .forEach(offset -> consumer.addRecord(new ConsumerRecord<>(
                        "t", 0, offset, offset == 5 ? new byte[] {-1} : bytes("k"), bytes("v" + offset)))));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new RecordReader(request(fields), out, Clock.system()).read(consumer, List.of(PARTITION));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void writesLinesWithKeysAndTombstones() throws IOException {
        assertThat(write("'separator':'→'", "ä→b→c\r\n\ngone→\n→last")).isEqualTo(3);
        assertThat(producer.history()).extracting(ProducerRecord::key).containsExactly(bytes("ä"), bytes("gone"), null);
        assertThat(producer.history())
                .extracting(ProducerRecord::value)
                .containsExactly(bytes("b→c"), null, bytes("last"));
    }

    @Test
    void stopsAtTheFirstBadLine() {
        assertThatThrownBy(() -> write("'separator':':'", "a:1\nb\nc:3\n"))
                .hasMessage("cannot write line 2: it has no ':' after its key. Records written: 1.");
        assertThatThrownBy(() -> write("", "x".repeat(2 << 20))).hasMessageContaining("longer than 1 MiB");
        assertThat(producer.history()).hasSize(1);
    }

    @Test
    void readsToTheEndAtItsStartUnlessItFollows() throws IOException {
        assertThat(read("")).isEqualTo("v5\nv6\nv7\n");
        assertThat(read("'last':1,'separator':'='")).isEqualTo("k=v7\n");
        assertThat(read("'last':100,'max':2")).isEqualTo("v5\nv6\n");
        assertThat(read("'last':0")).isEmpty();
        assertThat(read("'last':0,'follow':true,'max':1")).isEqualTo("v8\n");
        assertThat(read("'json':true,'max':1")).contains("\"offset\":5", "\"keyBase64\":\"/w==\",\"value\":\"v5\"");
    }
}
