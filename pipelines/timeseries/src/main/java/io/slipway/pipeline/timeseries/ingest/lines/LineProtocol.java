package io.slipway.pipeline.timeseries.ingest.lines;

import io.slipway.pipeline.timeseries.ingest.PointStream;
import io.slipway.pipeline.timeseries.ingest.Repeats;
import io.slipway.pipeline.timeseries.ingest.SeriesCache;
import io.slipway.pipeline.timeseries.model.Details;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.model.WrongUnit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Parses InfluxDB's line protocol: {@code cpu,host=a usage=0.5,cores=4i 1700000000000000000}. Each field with a number
 * or a boolean is a point of the metric {@code measurement.field}, or of {@code measurement} if the field is
 * {@code value}. A text is a point of that name with {@code .text}. Not thread-safe.
 *
 * @see <a href="https://docs.influxdata.com/influxdb/v2/reference/syntax/line-protocol/">the syntax</a>
 */
final class LineProtocol {
    private static final int MAX_PROBLEMS = 20;

    /** No point has room for more, and sorting them would take long. */
    private static final int MAX_TAGS = Point.MAX_TAGS / 2;

    /** As in {@code path=C:\,host=c}, where a backslash at the end of a value escapes the comma before a tag. */
    private static final Pattern SWALLOWED_TAG = Pattern.compile("\\\\,[^=\\\\]+=");

    /** The tag with the database. InfluxDB reserves names with an underscore, so no client has it. */
    private static final String DATABASE = "_db";

    /** Has a character for each byte of UTF-8, so that one umlaut does not double the size of a large body. */
    private final String text;

    private final Precision precision;
    private final String database;
    private final LongSupplier arrivals;
    private final PointStream points;
    private final KnownLines known;

    /** The names of the fields with numbers in the present line, as they were sent. */
    private final List<String> names = new ArrayList<>();

    private final Repeats repeats = new Repeats();
    private final List<String> problems = new ArrayList<>();
    private int at;
    private int line = 1;
    private int rejected;

    /** The last line up to its fields, and what that means: the next one often begins the same. */
    private String head = "";

    private String measurement = "";
    private Tags tags = Tags.NONE;
    private SeriesKey series = SeriesKey.of(tags);
    private int nanos;

    /** The time of lines without one, in nanoseconds; 0 before the first. */
    private long arrivalNs;

    /**
     * @param database empty for none
     * @param arrivals gives the present time in nanoseconds, never the same
     * @param shapes the lines of earlier requests
     * @throws IOException if the body is not UTF-8
     */
    LineProtocol(
            byte[] body,
            Precision precision,
            String database,
            LongSupplier arrivals,
            SeriesCache<KnownLines.Shape> shapes,
            PointStream points)
            throws IOException {
        try (var decoded = new InputStreamReader(new ByteArrayInputStream(body), StandardCharsets.UTF_8.newDecoder())) {
            decoded.transferTo(Writer.nullWriter());
        }
        this.text = new String(body, StandardCharsets.ISO_8859_1);
        this.precision = precision;
        this.database = database;
        this.arrivals = arrivals;
        this.points = points;
        known = new KnownLines(body, precision, database, shapes);
    }

    /** The first problems, each with its line. */
    List<String> problems() {
        return problems;
    }

    /** The number of lines that were left out, or have replaced another. */
    int rejected() {
        return rejected;
    }

    /** Parses all lines; after an invalid one the following are still read. */
    void parse() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '\n') {
                line++;
                at++;
            } else if (c == ' ' || c == '\t' || c == '\r') {
                at++;
            } else if (c == '#') {
                skipLine();
            } else if (!knownLine()) {
                int first = line;
                int start = at;
                try {
                    line(first);
                } catch (IllegalArgumentException e) {
                    reject(first, String.valueOf(e.getMessage()));
                    at = start;
                    line = first;
                    skipLine();
                }
            }
        }
        points.flush();
    }

    private boolean knownLine() {
        KnownLines.Shape shape = known.read(at);
        if (shape == null) {
            return false;
        }
        Track repeat = null;
        for (int i = 0; i < shape.fields().tracks().size(); i++) {
            Track track = shape.fields().tracks().get(i);
            if (repeats.replaces(
                    track.metric(), shape.series().hash(), known.time(), known.isWhole(i), known.bits(i))) {
                repeat = track;
            }
            points.add(track, shape.series(), known.time(), known.isWhole(i), known.bits(i));
        }
        if (repeat != null) {
            reject(line, Repeats.problem(repeat.metric(), shape.series().tags(), known.time()));
        }
        at = known.end();
        return true;
    }

    private void reject(int number, String problem) {
        rejected++;
        if (problems.size() < MAX_PROBLEMS) {
            problems.add("line " + number + ": " + problem);
        }
    }

    private void skipLine() {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
    }

    private boolean isAtEnd() {
        return at >= text.length() || text.charAt(at) == '\n' || text.charAt(at) == '\r';
    }

    private void line(int number) {
        int from = at;
        if (!head.isEmpty() && text.startsWith(head, at)) {
            at += head.length();
        } else {
            readHead();
        }
        skipSpaces();
        Map<String, String> texts = new TreeMap<>();
        Map<String, Value> fields = fields(texts);
        skipSpaces();
        List<Point> parsed;
        if (isAtEnd()) {
            arrivalNs = arrivalNs == 0 ? arrivals.getAsLong() : arrivalNs;
            parsed = onArrival(fields, texts, arrivalNs);
            // Such a line repeats no other, so it gets a time of its own.
            if (parsed.stream()
                            .filter(point -> repeats.replaces(point, series.hash() + nanos, -number))
                            .count()
                    > 0) {
                parsed = onArrival(fields, texts, arrivals.getAsLong());
            }
        } else {
            parsed = points(fields, texts, time());
            Point repeat = null;
            for (int i = 0; i < fields.size(); i++) {
                repeat = repeats.replaces(parsed.get(i), series.hash() + nanos) ? parsed.get(i) : repeat;
            }
            if (repeat != null) {
                reject(number, Repeats.problem(repeat));
            }
        }
        List<Track> tracks = add(parsed);
        if (texts.isEmpty() && nanos == 0) {
            known.learn(from, series, names, tracks);
        }
    }

    /** Returns the tracks of those that have only the tags of the line. */
    private List<Track> add(List<Point> parsed) {
        List<Track> tracks = new ArrayList<>();
        for (Point point : parsed) {
            if (point.tags().equals(tags)) {
                Track track = Track.pointsOf(point.metric());
                tracks.add(track);
                points.add(
                        track,
                        series,
                        point.atMs(),
                        point.value().isWhole(),
                        point.value().bits());
            } else {
                points.addDetailed(point);
            }
        }
        return tracks;
    }

    private List<Point> onArrival(Map<String, Value> fields, Map<String, String> texts, long atNs) {
        nanos = Precision.NANOSECONDS.nanos(atNs);
        return points(fields, texts, Precision.NANOSECONDS.toMs(atNs));
    }

    /** Those of the numbers come first. */
    private List<Point> points(Map<String, Value> fields, Map<String, String> texts, long atMs) {
        if (nanos != 0) {
            requireFree(Details.NANOS);
        }
        if (!texts.isEmpty()) {
            requireFree(Details.TEXT);
        }
        Tags all = Details.withNanos(tags, nanos);
        List<Point> parsed = new ArrayList<>(fields.size() + texts.size());
        fields.forEach((field, value) -> parsed.add(new Point(metric(field), all, atMs, value)));
        texts.forEach((field, content) -> {
            Tags own = content.isEmpty() ? all : all.merge(Tags.of(Map.of(Details.TEXT, content)));
            parsed.add(new Point(metric(field) + ".text", own, atMs, Value.of(1)));
        });
        return parsed;
    }

    private void requireFree(String tag) {
        if (tags.get(tag) != null) {
            throw new IllegalArgumentException("tag " + tag + " would be overwritten; give it another name");
        }
    }

    private String metric(String field) {
        return field.equals("value") ? measurement : measurement + "." + field;
    }

    private void readHead() {
        int from = at;
        head = "";
        measurement = name(false, "measurement", "");
        var found = new Tags.Builder();
        while (!isAtEnd() && text.charAt(at) == ',') {
            at++;
            String name = name(true, "tag", "");
            expect('=', "after tag ", name);
            int start = at;
            String value = name(false, "value of tag ", name);
            if (value.indexOf(',') >= 0
                    && SWALLOWED_TAG.matcher(text).region(start, at).find()) {
                throw new IllegalArgumentException("the value of tag " + name + " is '" + value
                        + "'; expected no backslash at the end of a value, and one before each '=' in it");
            }
            if (!found.put(name, value)) {
                throw new IllegalArgumentException("tag " + name + " occurs twice, expected each tag once");
            }
            if (found.size() > MAX_TAGS) {
                throw new IllegalArgumentException("there are over " + MAX_TAGS + " tags, expected fewer");
            }
        }
        if (!database.isEmpty() && !found.put(DATABASE, database)) {
            throw new IllegalArgumentException("tag " + DATABASE + " is kept for the database; give it another name");
        }
        expect(' ', "before the fields", "");
        tags = found.build();
        series = SeriesKey.of(tags);
        head = text.substring(from, at);
    }

    /** Whether a token has only up to 19 digits, and perhaps a minus and a point: much faster than a pattern. */
    private static boolean isPlain(String token, boolean mayHavePoint) {
        int digits = 0;
        for (int i = 0; i < token.length(); i++) {
            digits += token.charAt(i) >= '0' && token.charAt(i) <= '9' ? 1 : 0;
        }
        int others = (token.startsWith("-") ? 1 : 0) + (mayHavePoint && token.indexOf('.') >= 0 ? 1 : 0);
        return digits > 0 && digits <= 19 && digits + others == token.length();
    }

    private void skipSpaces() {
        while (at < text.length() && text.charAt(at) == ' ') {
            at++;
        }
    }

    private void expect(char expected, String where, String name) {
        if (isAtEnd() || text.charAt(at) != expected) {
            throw new IllegalArgumentException("expected '" + expected + "' " + where + name + ", found "
                    + (isAtEnd() ? "the end of the line" : "'" + text.charAt(at) + "'"));
        }
        at++;
    }

    /** Reads up to a comma, a space or perhaps an equals sign. A backslash escapes these three, and nothing else. */
    private String name(boolean endsAtSign, String what, String of) {
        int from = at;
        boolean plain = true;
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == ' ' || c == ',' || c == '\n' || c == '\r' || (c == '=' && endsAtSign)) {
                break;
            }
            plain &= c != '\\' && c <= Byte.MAX_VALUE;
            at += c == '\\' && at + 1 < text.length() && ",= ".indexOf(text.charAt(at + 1)) >= 0 ? 1 : 0;
        }
        if (at == from) {
            throw new IllegalArgumentException("the " + what + of + " is empty");
        }
        String name = text.substring(from, at);
        return plain
                ? name
                : decoded(name.replace("\\,", ",").replace("\\=", "=").replace("\\ ", " "));
    }

    private static String decoded(String part) {
        for (int i = 0; i < part.length(); i++) {
            if (part.charAt(i) > Byte.MAX_VALUE) {
                return new String(part.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            }
        }
        return part;
    }

    /** Returns the fields with numbers, and adds the others to {@code texts}. */
    private Map<String, Value> fields(Map<String, String> texts) {
        Map<String, Value> fields = new LinkedHashMap<>();
        names.clear();
        while (true) {
            int from = at;
            String name = name(true, "name of a field", "");
            expect('=', "after field ", name);
            if (fields.containsKey(name) || texts.containsKey(name)) {
                throw new IllegalArgumentException("field " + name + " occurs twice, expected each field once");
            }
            if (!isAtEnd() && text.charAt(at) == '"') {
                texts.put(name, quoted(name));
            } else {
                names.add(text.substring(from, at));
                fields.put(name, number(name));
            }
            if (isAtEnd() || text.charAt(at) != ',') {
                return fields;
            }
            at++;
        }
    }

    private String quoted(String field) {
        var content = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"') {
                at++;
                return decoded(content.toString());
            }
            if (c == '\\' && (text.startsWith("\"", at + 1) || text.startsWith("\\", at + 1))) {
                c = text.charAt(++at);
            }
            line += c == '\n' ? 1 : 0;
            content.append(c);
        }
        throw new IllegalArgumentException("the text of field " + field + " has no closing quote");
    }

    private Value number(String field) {
        int from = at;
        while (!isAtEnd() && text.charAt(at) != ',' && text.charAt(at) != ' ') {
            at++;
        }
        String token = decoded(text.substring(from, at));
        switch (token) {
            case "t", "T", "true", "True", "TRUE" -> {
                return Value.of(1);
            }
            case "f", "F", "false", "False", "FALSE" -> {
                return Value.of(0);
            }
            default -> {
                boolean whole = token.endsWith("i") || token.endsWith("u");
                String digits = whole ? token.substring(0, token.length() - 1) : token;
                if (isPlain(digits, !whole)
                        || digits.matches(
                                whole ? "-?\\d{1,20}" : "[+-]?(\\d{1,400}(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d{1,3})?")) {
                    if (whole) {
                        checkRange(field, token, new BigInteger(digits));
                    }
                    return Value.of(new BigDecimal(digits));
                }
                throw new IllegalArgumentException(
                        "field " + field + " is '" + token + "', expected a number, true, false or a text in quotes");
            }
        }
    }

    private static void checkRange(String field, String token, BigInteger number) {
        boolean signed = token.endsWith("i");
        if (signed ? number.bitLength() >= Long.SIZE : number.signum() < 0 || number.bitLength() > Long.SIZE) {
            throw new IllegalArgumentException("field " + field + " is '" + token + "', expected "
                    + (signed ? "a signed" : "an unsigned") + " number of 64 bits");
        }
    }

    private long time() {
        int from = at;
        while (!isAtEnd()) {
            at++;
        }
        String token = decoded(text.substring(from, at)).strip();
        if (!isPlain(token, false)) {
            throw new IllegalArgumentException("the timestamp is '" + token + "', expected a whole number");
        }
        try {
            long time = Long.parseLong(token);
            nanos = precision.nanos(time);
            long atMs = precision.toMs(time);
            WrongUnit.refuse(time, atMs, "set the parameter precision");
            return atMs;
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("the timestamp " + token + " is out of range; check the precision", e);
        }
    }
}
