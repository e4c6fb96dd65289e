package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.sample.CrimeGenerator;
import io.slipway.pipeline.timeseries.testing.HttpJson;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
class DeadLettersTest {
    @TempDir
    private Path folder;

    @Test
    void writesInvalidMessagesToTheDeadLetterTopicAndStoresTheRest(Servers servers) throws IOException {
        String kafka = servers.kafka().address();
        Path file = Files.write(
                folder.resolve("crimes.csv"),
                new CrimeGenerator(new CrimeGenerator.Plan(300, 5, LocalDate.of(2025, 10, 17), 2, 12)).lines());
        try (Pipeline pipeline =
                new Pipeline(folder, "letters", kafka, servers.cassandra().address()).with("KAFKA_PARTITIONS", "2")) {
            ProgramProcess sink = pipeline.start().awaitReady();
            List<byte[]> poison = poison();
            produce(kafka, pipeline.topic(), poison);

            JsonNode sent = pipeline.send(file.toString());
            Pipeline.awaitCaughtUp(sink);

            assertThat(sent.path("rowsRead").asInt()).isEqualTo(312);
            assertThat(sent.path("rowsSent").asInt()).isEqualTo(300);
            assertThat(sent.path("rowsDeadLettered").asInt()).isEqualTo(12);
            assertThat(sink.status().path("deadLettered").asInt()).isEqualTo(poison.size());
            assertThat(sink.status().path("pointsStored").asInt()).isEqualTo(300);
            assertThat(Pipeline.counts(sink, "crimes", "id")).hasSize(300);
            assertThat(sent.path("lastDeadLetter").asText()).startsWith("crimes.csv:");
            JsonNode shown = sink.http().get("/dead-letters?last=5").path("deadLetters");
            assertThat(shown).hasSize(5).allSatisfy(letter -> {
                assertThat(letter.path("reason").asText()).isNotEmpty();
                assertThat(letter.path("origin").asText()).isNotEmpty();
            });
            List<ConsumerRecord<String, String>> letters =
                    consume(kafka, pipeline.topic() + "-dead-letters", 12 + poison.size());
            assertThat(letters).allSatisfy(letter -> {
                assertThat(header(letter, "reason")).isNotEmpty();
                assertThat(letter.key()).isEqualTo(header(letter, "origin"));
            });
            assertThat(letters)
                    .filteredOn(letter -> header(letter, "program").equals("source"))
                    .hasSize(12)
                    .allMatch(letter -> letter.key().startsWith("crimes.csv:"));
            assertThat(letters)
                    .anyMatch(letter -> "this is no row at all".equals(letter.value())
                            && header(letter, "reason").contains("1 fields, expected 22"))
                    .anyMatch(letter -> "{\"name\":\"x\"}".equals(letter.value())
                            && header(letter, "reason").contains("timestamp is missing"));
        }
    }

    /** With the three programs that an installed package 0.4.0 starts. */
    @Test
    @LongTest(guards = "timeseries")
    void lettersAreAProblemUntilTheyAreReplayedOrDismissed(Servers servers) {
        String kafka = servers.kafka().address();
        String mapping = "--time at --time-format epoch-ms --tags city --metric orders --value ";
        try (Pipeline pipeline = new Pipeline(
                        folder, "replayed", kafka, servers.cassandra().address())
                .with("MAPPING", mapping + "total")
                .with("KAFKA_PARTITIONS", "1")
                .with("MAX_LAG_SECONDS", "1")) {
            ProgramProcess schema = pipeline.start("SchemaProgram").awaitReady();
            ProgramProcess query = pipeline.start("QueryProgram");
            try (ProgramProcess first = pipeline.start("SinkProgram").awaitReady()) {
                produce(kafka, pipeline.topic(), renamedOrders());
                Pipeline.awaitCaughtUp(first);
                assertThat(first.status().path("pointsInFuture").asInt()).isEqualTo(1);
            }
            produce(kafka, pipeline.topic(), new ArrayList<>());
            query.await(
                    "both problems",
                    Pipeline.LONG,
                    () -> query.http()
                            .get("/api/v1/sinks")
                            .toString()
                            .matches(".*1 waiting message, and no sink.*2501 dead letters.*"));
            assertThat(schema.http().get("/questions/show-warnings").toString()).contains("2501 dead letters");

            ProgramProcess sink = pipeline.with("MAPPING", mapping + "amount")
                    .start("SinkProgram")
                    .awaitReady();
            Pipeline.awaitCaughtUp(sink);
            replayAndDismiss(sink.http());

            assertThat(Pipeline.counts(query, "orders", "city")).isEqualTo(Map.of("Oslo", 2501L));
            assertThat(sink.status().path("messagesRead").asInt())
                    .as("the topic has got nothing")
                    .isEqualTo(1);
            query.await(
                    "their end",
                    Pipeline.LONG,
                    () -> query.http().get("/api/v1/sinks").toString().equals("{\"problems\":[]}"));
        }
    }

    /** More than one request replays; then a correction of the first, and a point in 2099. */
    private static List<byte[]> renamedOrders() {
        return Stream.concat(
                        IntStream.rangeClosed(1, 2500).mapToObj(at -> "\"amount\":1,\"at\":" + at),
                        Stream.of("\"total\":2,\"at\":1", "\"total\":2,\"at\":4070908800000"))
                .map(fields -> ("{\"city\":\"Oslo\"," + fields + "}").getBytes(StandardCharsets.UTF_8))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static void replayAndDismiss(HttpJson sink) {
        String until = "?until=" + sink.get("/dead-letters/open").path("until").asText();
        assertThat(sink.post("/dead-letters/replay" + until, "").toString())
                .isEqualTo("{\"stored\":1999,\"failed\":0,\"conflicts\":1,\"left\":502}");
        assertThat(sink.post("/dead-letters/replay" + until, "").toString())
                .isEqualTo("{\"stored\":500,\"failed\":2,\"conflicts\":0,\"left\":0}");
        assertThat(sink.post("/dead-letters/dismiss" + until, "").toString()).isEqualTo("{\"dismissed\":0}");
        assertThat(sink.post("/dead-letters/dismiss", "").toString()).contains("list the letters again");

        JsonNode open = sink.get("/dead-letters/open");
        assertThat(open.findValuesAsText("reason")).hasSize(3).anyMatch(reason -> reason.contains("the value 2"));
        assertThat(sink.post("/dead-letters/dismiss?until=" + open.path("until").asText(), "")
                        .toString())
                .isEqualTo("{\"dismissed\":3}");
    }

    private static List<byte[]> poison() {
        var poison = new ArrayList<byte[]>();
        for (String text : List.of(
                "",
                "{\"name\":\"x\"}",
                "null",
                "[]",
                "{\"name\":\"x\",\"timestamp\":1,\"value\":1,\"tags\":{\"a\":\"" + "x".repeat(100_000) + "\"}}",
                "{\"name\":\"x\",\"timestamp\":1,\"value\":\"one\",\"tags\":{\"a\":\"b\"}}")) {
            poison.add(text.getBytes(StandardCharsets.UTF_8));
        }
        var random = new SplittableRandom(1);
        for (int i = 0; i < 50; i++) {
            byte[] noise = new byte[random.nextInt(1, 2000)];
            random.nextBytes(noise);
            noise[0] = (byte) 0xFE;
            poison.add(noise);
        }
        return poison;
    }

    private static void produce(String kafka, String topic, List<byte[]> messages) {
        try (var producer = new KafkaProducer<byte[], byte[]>(
                Map.of("bootstrap.servers", kafka), new ByteArraySerializer(), new ByteArraySerializer())) {
            messages.forEach(message -> producer.send(new ProducerRecord<>(topic, message)));
            producer.send(new ProducerRecord<>(topic, (byte[]) null));
        }
        messages.add(new byte[0]);
    }

    private static List<ConsumerRecord<String, String>> consume(String kafka, String topic, int expected) {
        var records = new ArrayList<ConsumerRecord<String, String>>();
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", kafka),
                new StringDeserializer(),
                new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            for (int i = 0; i < 100 && records.size() < expected; i++) {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
            }
            consumer.poll(Duration.ofMillis(500)).forEach(records::add);
        }
        assertThat(records).hasSize(expected);
        return records;
    }

    private static String header(ConsumerRecord<String, String> letter, String name) {
        return new String(letter.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }
}
