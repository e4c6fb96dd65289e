package io.slipway.pipeline.timeseries.ingest.kafka;

import io.slipway.pipeline.timeseries.storage.cassandra.WatchTables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The dead letters that were neither replayed nor dismissed, at one moment. Closing a letter only moves a mark in the
 * store; unlike the offset of a consumer group, that does not expire and needs no permission in Kafka. Not thread-safe.
 */
public final class OpenLetters {
    private static final int WRITE_TIMEOUT_MS = 15_000;

    /** So that a few large letters do not fill the heap. */
    private static final int MAX_PART_BYTES = 4 * 1024 * 1024;

    private static final int MAX_PART_LETTERS = 2000;

    private final TopicReader kafka;
    private final WatchTables marks;
    private final String topicId;
    private final List<Span> spans = new ArrayList<>();
    private final List<Span> expired;

    /** Finds those that are open now. */
    public OpenLetters(TopicReader kafka, WatchTables marks) {
        this.kafka = kafka;
        this.marks = marks;
        var all = kafka.contents(kafka.address().deadLetters()).orElse(new TopicReader.Contents("none", List.of()));
        topicId = all.topicId();
        Map<Integer, Long> closed = marks.closedLetters(topicId);
        all.spans().forEach(span -> spans.add(span.notBefore(closed.getOrDefault(span.partition(), 0L))));
        expired = expired(all.spans(), closed);
    }

    /** The offsets between the marks and the first letters that Kafka still has. */
    static List<Span> expired(List<Span> present, Map<Integer, Long> closed) {
        return present.stream()
                .map(span -> new Span(span.partition(), closed.getOrDefault(span.partition(), 0L), span.from()))
                .filter(span -> span.size() > 0)
                .toList();
    }

    /** How many Kafka has deleted while they were open. They count until later ones are closed, or all dismissed. */
    public long expired() {
        return Span.size(expired);
    }

    /** How many there are. */
    public long count() {
        return Span.size(spans);
    }

    /** Where they end, for {@link #limitTo}. */
    public String end() {
        return topicId + spans.stream().map(span -> "." + span.until()).collect(Collectors.joining());
    }

    /**
     * Leaves out the letters that were written after an earlier {@link #end}.
     *
     * @throws IllegalArgumentException if that is no end of this topic
     */
    public void limitTo(String end) {
        List<String> parts = List.of(end.split("\\.", -1));
        if (parts.size() != spans.size() + 1
                || !parts.get(0).equals(topicId)
                || !parts.stream().skip(1).allMatch(part -> part.matches("[0-9]{1,18}"))) {
            throw new IllegalArgumentException("until is '" + end + "', expected that of a list of the present topic "
                    + kafka.address().deadLetters() + "; list the letters again");
        }
        spans.replaceAll(span -> span.before(Long.parseLong(parts.get(span.partition() + 1))));
    }

    /** Passes on the last {@code count} letters of each partition. */
    public void readLast(int count, Consumer<Letter> reader) {
        for (Span span : spans) {
            for (var rest = new Rest(span.notBefore(span.until() - count)); rest.hasNext(); ) {
                reader.accept(rest.next());
            }
        }
    }

    /** Closes all. */
    public void dismiss() {
        expired.forEach(span -> marks.closeLetters(topicId, span.partition(), span.until()));
        List.copyOf(spans).forEach(span -> close(span.notBefore(span.until())));
    }

    /**
     * Passes the oldest letters to {@code work}, and closes them. Those that it returns are first written to the end
     * of the topic, so a crash can repeat a letter but not lose one.
     */
    public void handleOldest(UnaryOperator<List<Letter>> work) {
        List<Rest> partitions = spans.stream().map(Rest::new).toList();
        List<Letter> letters = new ArrayList<>();
        long bytes = 0;
        while (letters.size() < MAX_PART_LETTERS && bytes < MAX_PART_BYTES) {
            Optional<Rest> oldest =
                    partitions.stream().filter(Rest::hasNext).min(Comparator.comparing(Rest::peek, Letter.AS_SENT));
            if (oldest.isEmpty()) {
                break;
            }
            Letter letter = oldest.get().next();
            letters.add(letter);
            bytes += letter.value() == null ? 0 : letter.value().length;
        }
        List<Letter> left = work.apply(letters);
        if (!left.isEmpty()) {
            write(left);
        }
        partitions.forEach(rest -> close(rest.span));
    }

    private void close(Span rest) {
        if (!rest.equals(spans.get(rest.partition()))) {
            marks.closeLetters(topicId, rest.partition(), rest.from());
            spans.set(rest.partition(), rest);
        }
    }

    private void write(List<Letter> letters) {
        Map<String, Object> config = kafka.address().clientSettings();
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
        // The new reason may be longer than the one with which a letter just fitted.
        config.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_PART_BYTES);
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, WRITE_TIMEOUT_MS);
        config.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, WRITE_TIMEOUT_MS / 2);
        config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, WRITE_TIMEOUT_MS);
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            var unused = producer.partitionsFor(kafka.address().deadLetters()); // else each letter waits for Kafka
            List<Future<?>> sent = new ArrayList<>();
            for (Letter letter : letters) {
                var again = KafkaMessages.deadLetter(
                        kafka.address(), letter.program(), letter.origin(), letter.reason(), letter.value());
                KafkaMessages.setVersion(again.headers(), letter.versionUs());
                sent.add(producer.send(again));
            }
            for (Future<?> one : sent) {
                one.get();
            }
        } catch (ExecutionException | KafkaException e) {
            throw KafkaUnavailableException.of(
                    "cannot write to topic " + kafka.address().deadLetters(), e);
        } catch (InterruptedException e) {
            throw KafkaUnavailableException.interrupted(e);
        }
    }

    /** The letters of a partition that were not taken yet. */
    private final class Rest {
        private final Deque<ConsumerRecord<byte[], byte[]>> fetched = new ArrayDeque<>();
        private Span span;

        Rest(Span span) {
            this.span = span;
        }

        boolean hasNext() {
            if (fetched.isEmpty() && !fetched.addAll(kafka.read(kafka.address().deadLetters(), span))) {
                span = span.notBefore(span.until());
            }
            return !fetched.isEmpty();
        }

        Letter peek() {
            return Letter.of(fetched.element());
        }

        Letter next() {
            span = span.notBefore(fetched.element().offset() + 1);
            return Letter.of(fetched.remove());
        }
    }
}
