package io.slipway.pipeline.timeseries.query.export;

import io.slipway.pipeline.timeseries.http.Endpoint;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Csv;
import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.model.Details;
import io.slipway.pipeline.timeseries.model.Layout;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.model.Selection;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.TagFilter;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * {@code GET /api/v1/export}: the points of one metric or all as CSV, in any number. Columns are metric, time, value,
 * and one for each tag. The file can be loaded again, with the same points as the result. Thread-safe.
 */
public final class ExportApi implements Endpoint {
    /** The path. */
    public static final String PATH = "/api/v1/export";

    private static final String TAG_PREFIX = "tag.";

    private final Store store;

    /** @param store the source */
    public ExportApi(Store store) {
        this.store = store;
    }

    /**
     * What to export.
     *
     * @param tags points need these tags
     */
    private record Wanted(List<String> metrics, long startMs, long endMs, SortedMap<String, String> tags) {
        TagFilter onSeries(Layout layout) {
            return new TagFilter(tags.entrySet().stream()
                    .filter(tag -> layout.isSeriesTag(tag.getKey()))
                    .map(tag -> TagFilter.Condition.oneOf(tag.getKey(), List.of(tag.getValue()), false))
                    .toList());
        }

        boolean matches(Tags all) {
            return tags.entrySet().stream().allMatch(tag -> tag.getValue().equals(all.get(tag.getKey())));
        }
    }

    @Override
    public Response respond(Request request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return Response.error(405, request.path() + " does not support " + request.method() + ", expected GET");
        }
        Wanted selection;
        try {
            selection = selection(request.query());
        } catch (IllegalArgumentException e) {
            return Response.error(400, String.valueOf(e.getMessage()));
        }
        if (selection.metrics().isEmpty()) {
            return Response.error(
                    404,
                    "there is no metric " + request.query().getOrDefault("metric", "")
                            + "; /api/v1/metricnames lists all");
        }
        Map<String, String> columns = tagColumns(selection);
        return new Response(200, "text/csv; charset=UTF-8", out -> write(selection, columns, out));
    }

    private Wanted selection(Map<String, String> query) {
        var tags = new TreeMap<String, String>();
        for (var parameter : query.entrySet()) {
            String name = parameter.getKey();
            if (name.startsWith(TAG_PREFIX)) {
                tags.put(name.substring(TAG_PREFIX.length()), parameter.getValue());
            } else if (!Set.of("metric", "start", "end").contains(name)) {
                throw new IllegalArgumentException(
                        "unknown parameter '" + name + "', expected metric, start, end or tag.NAME");
            }
        }
        String metric = query.getOrDefault("metric", "");
        List<String> metrics = store.metricNames().stream()
                .filter(name -> metric.isEmpty() || name.equals(metric))
                .toList();
        return new Wanted(
                metrics,
                time("start", query.getOrDefault("start", ""), QueryJson.FIRST_MS),
                time("end", query.getOrDefault("end", ""), QueryJson.LAST_MS),
                tags);
    }

    private static long time(String name, String text, long otherwise) {
        try {
            if (text.matches("\\d{4}-\\d\\d-\\d\\d")) {
                return Instant.parse(text + (name.equals("end") ? "T23:59:59.999Z" : "T00:00:00Z"))
                        .toEpochMilli();
            }
            return text.isEmpty()
                    ? otherwise
                    : text.matches("-?\\d{1,15}")
                            ? Long.parseLong(text)
                            : Instant.parse(text).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    name + " is '" + text
                            + "', expected a time such as 2026-01-31T00:00:00Z, a day in UTC,"
                            + " or milliseconds since 1970",
                    e);
        }
    }

    /** Finds the names of all tags, with their columns. Points with details have to be read for that. */
    private Map<String, String> tagColumns(Wanted selection) {
        // The details come last, so that they move no other column.
        Set<String> names = new TreeSet<>(Comparator.comparing(Details::has).thenComparing(name -> name));
        for (String metric : selection.metrics()) {
            Track track = Track.pointsOf(metric);
            var wanted = new Selection(
                    selection.startMs(),
                    selection.endMs(),
                    selection.onSeries(store.layouts().of(metric)));
            Set<Long> known = new TreeSet<>();
            for (Bucket bucket : store.buckets(metric, wanted.startMs(), wanted.endMs())) {
                store.storage().scan(track, wanted.in(bucket)).forEach((series, chunk) -> {
                    names.addAll(series.values().keySet());
                    Points points = chunk.hasDetails() ? chunk.points() : null;
                    for (int i = 0; points != null && i < points.size(); i++) {
                        if (known.add(Tags.hashOfNames(points.detail(i)))) {
                            Tags.forEachName(points.detail(i), names::add);
                        }
                    }
                });
            }
        }
        return names.stream()
                .collect(Collectors.toMap(name -> name, ExportApi::column, (a, b) -> a, LinkedHashMap::new));
    }

    /** Tags that would have the name of another column, or look like one with a prefix, get a prefix. */
    private static String column(String tag) {
        return Csv.EXPORT_COLUMNS.contains(tag) || tag.startsWith("tag") ? TAG_PREFIX + tag : tag;
    }

    private void write(Wanted selection, Map<String, String> columns, OutputStream out) throws IOException {
        Writer csv = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8), 1 << 16);
        csv.write(String.join(",", Csv.EXPORT_COLUMNS));
        for (String column : columns.values()) {
            csv.append(',').append(Csv.exported(column));
        }
        csv.write("\r\n");
        try {
            for (String metric : selection.metrics()) {
                Layout layout = store.layouts().of(metric);
                String start = Csv.exported(metric) + ",";
                store.read(
                        metric,
                        selection.startMs(),
                        selection.endMs(),
                        selection.onSeries(layout),
                        (series, detail, atMs, value) -> {
                            Tags tags = detail.isEmpty() ? series : series.merge(Tags.parse(detail));
                            if (selection.matches(tags)) {
                                String point = start + Instant.ofEpochMilli(atMs) + "," + value.text();
                                row(csv, point, tags, columns);
                            }
                            return true;
                        });
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        csv.flush();
    }

    private static void row(Writer csv, String point, Tags tags, Map<String, String> columns) {
        int found = 0;
        try {
            csv.write(point);
            for (String name : columns.keySet()) {
                csv.write(',');
                String text = tags.get(name);
                if (text != null) {
                    csv.write(Csv.exported(text));
                    found++;
                }
            }
            csv.write("\r\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (found < tags.values().size()) {
            // The export ends incomplete, which clients notice.
            throw new IllegalStateException(
                    "a point with another tag was stored during the export: " + tags + "; export again");
        }
    }
}
