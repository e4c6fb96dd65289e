package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Keeps writing points to the pipeline, by HTTP and through Kafka, and records which were acknowledged. The value of a
 * point is its number, from which its time and series follow. The times are scattered over 90 days, so most points are
 * late ones for whatever has been compacted or converted.
 */
final class PointLoad implements AutoCloseable {
    private static final String SERVICE = "/service/timeseries";
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final long SPAN_MS = Duration.ofDays(90).toMillis();

    /** Has no divisor in common with the span, so no two points have the same time. */
    private static final long STRIDE_MS = 1_000_000_007;

    private static final int SERIES = 7;
    private static final int BATCH = 10;

    private final long startMs = System.currentTimeMillis() - SPAN_MS;
    private final AtomicLong next = new AtomicLong();
    private final Set<Long> stored = ConcurrentHashMap.newKeySet();
    private final Set<Long> produced = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService writers = Executors.newScheduledThreadPool(2);
    private final MasterFleet fleet;
    private final KafkaProducer<String, String> producer;

    PointLoad(MasterFleet fleet, String broker) {
        this.fleet = fleet;
        Slipway.await("the earlier points", SOON, () -> post(20_000) ? true : null);
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker, "acks", "all"), new StringSerializer(), new StringSerializer());
        writers.scheduleWithFixedDelay(() -> post(BATCH), 0, 250, TimeUnit.MILLISECONDS);
        writers.scheduleWithFixedDelay(this::produce, 0, 250, TimeUnit.MILLISECONDS);
    }

    private List<Long> take(int count) {
        return Stream.generate(next::getAndIncrement).limit(count).toList();
    }

    private long timeMs(long number) {
        return startMs + number * STRIDE_MS % SPAN_MS;
    }

    private static String site(long number) {
        return "s" + number % SERIES;
    }

    private String json(long number) {
        return "{\"name\":\"load\",\"timestamp\":%s,\"value\":%s,\"tags\":{\"site\":\"%s\"}}"
                .formatted(timeMs(number), number, site(number));
    }

    private boolean post(int count) {
        List<Long> numbers = take(count);
        return send(
                                "/api/v1/datapoints",
                                numbers.stream().map(this::json).toList().toString())
                        != null
                && stored.addAll(numbers);
    }

    private void produce() {
        for (long number : take(BATCH)) {
            producer.send(new ProducerRecord<>("timeseries-points", site(number), json(number)), (place, failure) -> {
                if (failure == null) {
                    produced.add(number);
                }
            });
        }
    }

    /** Tries each master, as a client does that repeats a request. Returns null if none has succeeded. */
    private String send(String path, String body) {
        for (int master = 0; master < MasterFleet.SIZE; master++) {
            try {
                HttpResponse<String> answer = fleet.frontDoor(master).send("POST", SERVICE + path, body);
                if (answer.statusCode() < 300) {
                    return answer.body();
                }
                System.out.println(path + ": " + answer.statusCode() + " " + answer.body());
            } catch (UncheckedIOException e) {
                continue; // it restarts
            }
        }
        return null;
    }

    /** Waits until both ways have taken new points, and checks that each acknowledged one is there exactly once. */
    void verify(String stage) {
        long first = next.get();
        Slipway.await(
                "new points " + stage,
                SOON,
                () -> Stream.of(stored, produced).allMatch(all -> all.stream().anyMatch(number -> number >= first))
                        ? true
                        : null);
        Set<Long> inKafka = Set.copyOf(produced);
        Await.value("the points from Kafka " + stage, SOON, () -> read(stage).containsAll(inKafka) ? true : null);
        System.out.println(stage + ": " + stored.size() + " points, " + inKafka.size() + " of them through Kafka");
    }

    /** After a restore, while no point can be stored: of those sent by HTTP so far, only these have to be there. */
    void expectOnly(Set<Long> restored) {
        stored.retainAll(restored);
    }

    /** Reads all points, and fails if one is wrong or double, or if one is missing that was stored or seen before. */
    Set<Long> read(String stage) throws IOException {
        Set<Long> missing = new TreeSet<>(stored);
        String query = "{\"start_absolute\":" + startMs
                + ",\"metrics\":[{\"name\":\"load\",\"group_by\":[{\"name\":\"tag\",\"tags\":[\"site\"]}]}]}";
        String answer = Slipway.await("an answer " + stage, SOON, () -> send("/api/v1/datapoints/query", query));
        Set<Long> found = new HashSet<>();
        List<String> wrong = new ArrayList<>();
        for (JsonNode series : Slipway.JSON.readTree(answer).at("/queries/0/results")) {
            String site = series.at("/tags/site/0").asText();
            for (JsonNode point : series.path("values")) {
                long number = point.get(1).asLong();
                if (!found.add(number) || point.get(0).asLong() != timeMs(number) || !site.equals(site(number))) {
                    wrong.add(site + point);
                }
            }
        }
        missing.removeAll(found);
        assertThat(wrong).as("wrong or double points " + stage).isEmpty();
        assertThat(missing).as("lost points " + stage).isEmpty();
        stored.addAll(found);
        return found;
    }

    @Override
    public void close() {
        writers.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
