package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.Listed;
import io.slipway.pipeline.timeseries.model.Listing;
import io.slipway.pipeline.timeseries.model.PointSource;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xerial.snappy.Snappy;

/**
 * {@code POST /api/v1/read}: Prometheus' remote read, with which its rules use stored points. With {@code
 * ?pipeline=NAME} each series has that label, so that Prometheus can send only the selectors that name it. Thread-safe.
 */
public final class RemoteReadApi implements Endpoint {
    /** The path. */
    public static final String PATH = "/api/v1/read";

    /** Is 1 at the end of any range. To a rule a failed read looks like no data, so it needs a sure series. */
    private static final String READABLE = "timeseries_readable";

    private static final String PIPELINE = "pipeline";
    private static final int MAX_REQUEST_BYTES = 1 << 20;

    /** A point takes up to 24 bytes, so ten answers at a time take less than half of the heap. */
    private static final int HEAP_BYTES_PER_POINT = 512;

    /** The labels of a series take about the memory of so many points. */
    private static final int SERIES_POINTS = 30;

    private static final Logger LOG = LoggerFactory.getLogger(RemoteReadApi.class);

    private final Store store;
    private final long maxPoints;

    /** @param maxPoints the most points in an answer, if the heap has room for them */
    public RemoteReadApi(Store store, int maxPoints) {
        this.store = store;
        this.maxPoints = Math.min(maxPoints, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_POINT);
    }

    private static final class TooLargeException extends RuntimeException {
        TooLargeException(String metric, long maxPoints) {
            super("a remote read of " + metric + " has more than " + maxPoints + " points, with " + SERIES_POINTS
                    + " counted for each series; select a shorter range or fewer series, or increase the options"
                    + " query.heap and query.max-points");
        }
    }

    @Override
    public Response respond(Request request) {
        if (!request.method().equals("POST")) {
            return Response.error(405, PATH + " does not support " + request.method() + ", expected POST");
        }
        try {
            if (Integer.toUnsignedLong(Snappy.uncompressedLength(request.body())) > MAX_REQUEST_BYTES) {
                return Response.error(413, "the decompressed body is longer than " + MAX_REQUEST_BYTES + " bytes");
            }
            List<RemoteReadQuery> queries = RemoteReadQuery.parse(Snappy.uncompress(request.body()));
            var reading = new Reading(request, queries);
            return new Response(
                    200,
                    "application/x-protobuf",
                    new RemoteReadAnswer(queries.stream().map(reading::result).toList()));
        } catch (IOException e) {
            return Response.error(
                    400, "the body is not a prometheus.ReadRequest in Snappy's block format: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            return refused(400, e);
        } catch (TooLargeException e) {
            return refused(422, e);
        } catch (StoreException e) {
            return refused(503, e);
        }
    }

    /** Prometheus shows nobody why the read of a rule has failed. */
    private static Response refused(int status, RuntimeException e) {
        LOG.warn("refused: {}", e.getMessage());
        return Response.error(status, String.valueOf(e.getMessage()));
    }

    /** The reads of one request. */
    private final class Reading {
        private final Names metrics = Names.ofMetrics(store::metricNames);
        private final Names tagNames;
        private final Runnable checkpoint;
        private final String pipeline;
        private long points;

        Reading(Request request, List<RemoteReadQuery> queries) {
            tagNames = Names.ofLabels(store::tagNames, () -> selectedTagNames(queries));
            checkpoint = request.checkpoint();
            pipeline = request.query().getOrDefault(PIPELINE, "");
        }

        private Collection<String> selectedTagNames(List<RemoteReadQuery> queries) {
            var names = new Listed(Listing.NAMES);
            PointSource source = store.storage().forQuery();
            for (String metric : metrics.all()) {
                checkpoint.run();
                if (queries.stream().anyMatch(query -> query.matchesMetric(metric, metrics.shown(metric)))) {
                    source.list(Track.pointsOf(metric), Selection.ALL, names);
                }
            }
            return names.found();
        }

        List<RemoteReadSeries> result(RemoteReadQuery query) {
            List<RemoteReadSeries> result = new ArrayList<>();
            if (query.startMs() > query.endMs()) {
                return result;
            }
            TagFilter wanted = filter(query);
            for (String metric : metrics.all()) {
                checkpoint.run();
                if (query.matchesMetric(metric, metrics.shown(metric))) {
                    result.addAll(read(query, metric, wanted));
                }
            }
            SortedMap<String, String> labels = labels(READABLE, Map.of());
            if (query.names(READABLE) && query.matches(labels)) {
                // Fails if the store does not answer.
                store.read(READABLE, query.endMs(), query.endMs(), tags -> false, (tags, detail, atMs, value) -> false);
                var readable = new RemoteReadSeries(labels);
                readable.add(query.endMs(), 1);
                result.add(readable);
            }
            return result;
        }

        private Collection<RemoteReadSeries> read(RemoteReadQuery query, String metric, TagFilter wanted) {
            String name = metrics.shown(metric);
            Map<Tags, RemoteReadSeries> found = new LinkedHashMap<>();
            Function<Tags, RemoteReadSeries> create = tags -> {
                points += SERIES_POINTS;
                return new RemoteReadSeries(labels(name, tags.values()));
            };
            store.read(metric, query.startMs(), query.endMs(), wanted, (tags, detail, atMs, value) -> {
                found.computeIfAbsent(tags, create).add(atMs, value.asDouble());
                return count();
            });
            if (!found.isEmpty() && points <= maxPoints) {
                store.readEnds(metric, query.startMs(), query.endMs(), wanted, (tags, detail, atMs, value) -> {
                    RemoteReadSeries series = found.get(tags);
                    if (series == null) {
                        return true;
                    }
                    series.end(atMs);
                    return count();
                });
            }
            if (points > maxPoints) {
                throw new TooLargeException(metric, maxPoints);
            }
            found.keySet().removeIf(tags -> !query.matches(labels(name, tags.values())));
            return found.values();
        }

        /** The matchers as conditions on tags, except for those on labels that {@link #labels} may rename. */
        private TagFilter filter(RemoteReadQuery query) {
            List<TagFilter.Condition> conditions = new ArrayList<>();
            for (Matcher one : query.matchers()) {
                String label = one.label();
                if (label.equals(PIPELINE) && !pipeline.isEmpty()) {
                    conditions.add(
                            TagFilter.Condition.matching(label, value -> one.matches(pipeline), one.matches(pipeline)));
                } else if (!label.equals(WriteMessage.NAME) && !label.endsWith("exported_" + PIPELINE)) {
                    conditions.add(one.onTag(tagNames.all().stream()
                            .filter(stored -> tagNames.shown(stored).equals(label))
                            .findFirst()
                            .orElse(label)));
                }
            }
            return new TagFilter(conditions);
        }

        /** Returns whether there is room for the point. */
        private boolean count() {
            checkpoint.run();
            return ++points <= maxPoints;
        }

        private SortedMap<String, String> labels(String metric, Map<String, String> tags) {
            SortedMap<String, String> labels = new TreeMap<>();
            tags.forEach((name, value) -> labels.put(tagNames.shown(name), value));
            labels.put(WriteMessage.NAME, metric);
            // A tag of the same name gets the prefix that Prometheus uses when it scrapes.
            String value = pipeline.isEmpty() ? null : pipeline;
            for (var name = new StringBuilder(PIPELINE); value != null; name.insert(0, "exported_")) {
                value = labels.put(name.toString(), value);
            }
            return labels;
        }
    }
}
