package io.slipway.scheduler.journal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.scheduler.instance.InstanceId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the columns of instance rows without building a JSON tree.
 *
 * <p>The methods throw {@link IllegalArgumentException} if the format is wrong.
 */
final class RowReader {
    private static final int LATEST = 16;

    private final JsonParser in;
    private final List<PathId> apps;
    private final List<String> prefixes;
    private final long base;
    /** Rows with equal times share one object. */
    private final @Nullable Instant[] latest = new Instant[LATEST];

    /** Reads one row or element whose first token has been read. */
    interface Row<T> {
        T read() throws IOException;
    }

    /**
     * @param head the fields before the rows
     * @param in positioned at the start of the array of rows
     */
    RowReader(JsonNode head, JsonParser in) {
        this.in = in;
        this.apps = head.path("apps")
                .valueStream()
                .map(app -> PathId.absolute(app.asText()))
                .toList();
        this.prefixes = apps.stream().map(InstanceId::prefix).toList();
        this.base = head.path("base").asLong();
    }

    /** Reads all rows; afterwards the parser is at the end of the array. Unknown further columns are ignored. */
    <T> List<T> rows(Row<T> row) throws IOException {
        List<T> rows = new ArrayList<>();
        expect(JsonToken.START_ARRAY, in.currentToken());
        while (in.nextToken() == JsonToken.START_ARRAY) {
            rows.add(row.read());
            while (in.currentToken() != JsonToken.END_ARRAY) {
                in.skipChildren();
                in.nextToken();
            }
        }
        expect(JsonToken.END_ARRAY, in.currentToken());
        return rows;
    }

    /** Whether the row has another value, which is then {@link #current}. */
    boolean goesOn() throws IOException {
        return in.nextToken() != JsonToken.END_ARRAY;
    }

    /** The number that has already been read. */
    int current() throws IOException {
        return in.getIntValue();
    }

    PathId app(int number) {
        return apps.get(number);
    }

    InstanceId id(int app) throws IOException {
        String behind = in.nextTextValue();
        if (behind != null) {
            return InstanceId.of(prefixes.get(app), behind);
        }
        expect(JsonToken.START_ARRAY, in.currentToken());
        InstanceId id = new InstanceId(text());
        expect(JsonToken.END_ARRAY, in.nextToken());
        return id;
    }

    int number() throws IOException {
        expect(JsonToken.VALUE_NUMBER_INT, in.nextToken());
        return in.getIntValue();
    }

    String text() throws IOException {
        expect(JsonToken.VALUE_STRING, in.nextToken());
        return in.getText();
    }

    @Nullable
    String optionalText() throws IOException {
        return in.nextTextValue();
    }

    @Nullable
    Boolean flag() throws IOException {
        return in.nextBooleanValue();
    }

    Instant time() throws IOException {
        return Objects.requireNonNull(time(false));
    }

    @Nullable
    Instant optionalTime() throws IOException {
        return time(true);
    }

    private @Nullable Instant time(boolean optional) throws IOException {
        JsonToken token = in.nextToken();
        if (optional && token == JsonToken.VALUE_NULL) {
            return null;
        }
        expect(JsonToken.VALUE_NUMBER_INT, token);
        long millis = base + in.getLongValue();
        int slot = (int) Math.floorMod(millis, (long) LATEST);
        Instant known = latest[slot];
        if (known == null || known.toEpochMilli() != millis) {
            known = Instant.ofEpochMilli(millis);
            latest[slot] = known;
        }
        return known;
    }

    @Nullable
    ContainerId container() throws IOException {
        String container = in.nextTextValue();
        return container == null ? null : new ContainerId(container);
    }

    List<Integer> numbers() throws IOException {
        return list(in::getIntValue);
    }

    /** An array of anything. */
    <T> List<T> trees(Function<JsonNode, T> form) throws IOException {
        return list(() -> form.apply(in.<JsonNode>readValueAsTree()));
    }

    /**
     * As {@link #trees}, for an array whose start has already been read. Afterwards moves to the next value of the row,
     * if any.
     */
    <T> List<T> presentTrees(Function<JsonNode, T> form) throws IOException {
        List<T> trees = present(() -> form.apply(in.<JsonNode>readValueAsTree()));
        in.nextToken();
        return trees;
    }

    private <T> List<T> list(Row<T> element) throws IOException {
        in.nextToken();
        return present(element);
    }

    private <T> List<T> present(Row<T> element) throws IOException {
        expect(JsonToken.START_ARRAY, in.currentToken());
        if (in.nextToken() == JsonToken.END_ARRAY) {
            return List.of(); // the usual case
        }
        List<T> list = new ArrayList<>();
        do {
            list.add(element.read());
        } while (in.nextToken() != JsonToken.END_ARRAY);
        return list;
    }

    /** Moves from the value that has already been read to the next one, if any. */
    void skipPresent() throws IOException {
        in.skipChildren();
        in.nextToken();
    }

    /** The results of checks, if that is the value which has already been read. Then moves to the next one, if any. */
    CheckResults presentChecks() throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            return CheckResults.NONE;
        }
        CheckResults results = MesosJson.checkResults(in.<JsonNode>readValueAsTree());
        in.nextToken();
        return results;
    }

    /** The address of a container, if that is the value which has already been read. */
    String presentAddress() throws IOException {
        return in.currentToken() == JsonToken.VALUE_STRING ? in.getText() : "";
    }

    /** Builds a JSON tree only if there is a report. */
    @Nullable
    HealthReport health() throws IOException {
        return in.nextToken() == JsonToken.VALUE_NULL ? null : InstanceJson.health(in.<JsonNode>readValueAsTree());
    }

    private void expect(JsonToken expected, @Nullable JsonToken found) {
        if (found != expected) {
            throw new IllegalArgumentException("journal: expected " + expected + " in a row of an instance, got "
                    + found + ", at " + in.currentLocation().offsetDescription() + "; the log is damaged");
        }
    }
}
