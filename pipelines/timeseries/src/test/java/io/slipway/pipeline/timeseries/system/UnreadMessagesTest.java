package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Messages that a sink never gets. */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
@LongTest(guards = "timeseries")
class UnreadMessagesTest {
    @TempDir
    private Path folder;

    private Pipeline pipeline(Servers servers, String name) {
        return new Pipeline(
                        folder,
                        name,
                        servers.kafka().address(),
                        servers.cassandra().address())
                .with("KAFKA_PARTITIONS", "1");
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static void send(KafkaProducer<String, String> producer, Pipeline to, String fate, int count) {
        for (int i = 0; i < count; i++) {
            producer.send(new ProducerRecord<>(
                    to.topic(),
                    "{\"name\":\"m\",\"timestamp\":%d,\"value\":1,\"tags\":{\"fate\":\"%s\"}}".formatted(i, fate)));
        }
        producer.flush();
    }

    @Test
    void abortedTransactionsAreNeitherStoredNorLag(Servers servers) {
        try (Pipeline pipeline = pipeline(servers, "aborted");
                var producer =
                        producer(Map.of("bootstrap.servers", servers.kafka().address(), "transactional.id", "t"))) {
            ProgramProcess sink = pipeline.start().awaitReady();
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, pipeline, "committed", 3);
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, pipeline, "aborted", 298);
            producer.abortTransaction();

            Pipeline.awaitCaughtUp(sink);

            assertThat(Pipeline.counts(sink, "m", "fate")).isEqualTo(Map.of("committed", 3L));
        }
    }

    @Test
    void messagesThatKafkaDeletesUnreadBecomeADeadLetter(Servers servers) throws Exception {
        Map<String, Object> kafka = Map.of("bootstrap.servers", servers.kafka().address());
        try (Pipeline pipeline = pipeline(servers, "expired");
                var producer = producer(kafka);
                Admin admin = Admin.create(kafka)) {
            var partition = new TopicPartition(pipeline.topic(), 0);
            try (ProgramProcess sink = pipeline.start().awaitReady()) {
                send(producer, pipeline, "read", 2);
                Pipeline.awaitCaughtUp(sink);
            }
            send(producer, pipeline, "first", 101);
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(102)))
                    .all()
                    .get();
            assertThat(lettersAfterReadingOne(pipeline))
                    .singleElement()
                    .asString()
                    .contains("the offsets 2 to 101 ");

            send(producer, pipeline, "second", 11);
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(113)))
                    .all()
                    .get();
            admin.deleteConsumerGroups(List.of(pipeline.topic())).all().get();
            assertThat(lettersAfterReadingOne(pipeline))
                    .as("after Kafka has forgotten the group")
                    .hasSize(2)
                    .anyMatch(reason -> reason.contains("the offsets 103 to 112 "));
        }
    }

    private static List<String> lettersAfterReadingOne(Pipeline pipeline) {
        try (ProgramProcess sink = pipeline.start().awaitReady()) {
            Pipeline.awaitCaughtUp(sink);
            assertThat(sink.status().path("pointsStored").asInt()).isOne();
            JsonNode open = sink.http().get("/dead-letters/open");
            return open.findValuesAsText("reason");
        }
    }
}
