package io.slipway.pipeline.timeseries.ingest.kafka.letters;

import io.slipway.client.Timeseries;
import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.files.mapping.MessageMapper;
import io.slipway.pipeline.timeseries.ingest.kafka.DeadLetters;
import io.slipway.pipeline.timeseries.ingest.kafka.KafkaUnavailableException;
import io.slipway.pipeline.timeseries.ingest.kafka.Letter;
import io.slipway.pipeline.timeseries.ingest.kafka.OpenLetters;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicAddress;
import io.slipway.pipeline.timeseries.ingest.kafka.TopicReader;
import io.slipway.pipeline.timeseries.model.Parsed;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.PointJson;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.storage.cassandra.WatchTables;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The open dead letters, at a sink. A change names the end of the list that its user has seen, so it never concerns
 * later letters, or those that a replay has put back. Thread-safe: it answers one request at a time.
 */
public final class LettersApi implements Endpoint {
    private static final String OPEN = "/dead-letters/open";
    private static final String REPLAY = "/dead-letters/replay";

    /** Its paths. */
    public static final Set<String> PATHS = Set.of(OPEN, REPLAY, "/dead-letters/dismiss");

    private static final int MAX_TEXT = 2000;

    private final TopicAddress topics;
    private final Store store;
    private final WatchTables marks;
    private final @Nullable MessageMapper mapper;

    /** @param mapper one that nobody else uses; null if messages are points */
    public LettersApi(TopicAddress topics, Store store, WatchTables marks, @Nullable MessageMapper mapper) {
        this.topics = topics;
        this.store = store;
        this.marks = marks;
        this.mapper = mapper;
    }

    @Override
    public synchronized Response respond(Request request) {
        String method = request.path().equals(OPEN) ? "GET" : "POST";
        if (!request.method().equals(method)) {
            return Response.error(405, "method " + request.method() + " is not supported here, expected " + method);
        }
        try (var kafka = new TopicReader(topics)) {
            var letters = new OpenLetters(kafka, marks);
            if (request.path().equals(OPEN)) {
                return Response.json(200, list(letters, last(request)));
            }
            letters.limitTo(request.parameter("until"));
            return request.path().equals(REPLAY) ? replay(letters, request) : dismiss(letters);
        } catch (IllegalArgumentException e) {
            return Response.error(400, String.valueOf(e.getMessage()));
        } catch (KafkaUnavailableException | StoreException e) {
            return Response.error(503, String.valueOf(e.getMessage()));
        }
    }

    /**
     * How many letters a request asks for.
     *
     * @throws IllegalArgumentException if that is invalid
     */
    public static int last(Request request) {
        String last = request.query().getOrDefault("last", "20");
        if (!last.matches("[1-9][0-9]{0,3}") || Integer.parseInt(last) > DeadLetters.MAX_LETTERS) {
            throw new IllegalArgumentException(
                    "last is '" + last + "', expected a number from 1 to " + DeadLetters.MAX_LETTERS);
        }
        return Integer.parseInt(last);
    }

    private static Timeseries.OpenLetters list(OpenLetters letters, int last) {
        Comparator<Timeseries.Letter> order =
                Comparator.comparingLong(Timeseries.Letter::timestamp).thenComparing(Timeseries.Letter::origin);
        var newest = new PriorityQueue<>(order);
        letters.readLast(last, letter -> {
            newest.add(shown(letter));
            if (newest.size() > last) {
                newest.remove();
            }
        });
        return new Timeseries.OpenLetters(
                letters.count(),
                letters.end(),
                newest.stream().sorted(order.reversed()).toList());
    }

    private static Timeseries.Letter shown(Letter letter) {
        String text = letter.value() == null ? "" : new String(letter.value(), StandardCharsets.UTF_8);
        return new Timeseries.Letter(
                letter.timestamp(),
                letter.program(),
                letter.origin(),
                letter.reason(),
                text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "..." : text);
    }

    private Response replay(OpenLetters letters, Request request) {
        var replay =
                new Replay(store, this::points, request.parameter("overwrite").equals("true"));
        letters.handleOldest(replay::run);
        return Response.json(200, replay.outcome(letters.count()));
    }

    private static Response dismiss(OpenLetters letters) {
        long count = letters.count();
        letters.dismiss();
        return Response.json(200, new Timeseries.Dismissed(count));
    }

    private List<Point> points(byte @Nullable [] message) {
        if (mapper != null) {
            return mapper.points(message);
        }
        Parsed parsed = PointJson.decode(message);
        if (parsed instanceof Parsed.Invalid invalid) {
            throw new IllegalArgumentException(invalid.reason());
        }
        return List.of(((Parsed.Valid) parsed).point());
    }
}
