package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.client.json.WriteNulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The responses of the package {@code timeseries} that commands read. */
public final class Timeseries {
    private Timeseries() {}

    /**
     * An uploaded file.
     *
     * @param state such as {@code checking}, {@code asking}, {@code checked}, {@code loaded} or {@code failed}
     * @param deleted the number of points, after an unload
     * @param kind its format; empty until it has been read
     * @param options the complete options with which it is read
     */
    public record Upload(
            String id,
            String name,
            String state,
            long bytes,
            long bytesRead,
            List<String> errors,
            Optional<Long> deleted,
            @OmitEmpty String kind,
            Optional<List<Column>> columns,
            @OmitEmpty Map<String, String> options,
            List<Question> questions,
            @OmitEmpty List<Question> assumptions,
            Optional<List<String>> remarks,
            Result result)
            implements JsonRecord {}

    /**
     * A column of a file.
     *
     * @param use such as {@code time}, {@code value}, {@code tag} or {@code unused}
     */
    public record Column(String name, String use, List<String> examples) {}

    /**
     * Something about a file that only its user knows.
     *
     * @param option the option that answers it
     * @param choices possible answers; empty if there are too many
     */
    public record Question(String option, String text, List<String> choices) {}

    /**
     * What the rows that have been read so far contain.
     *
     * @param rejections the first rows that do not fit
     * @param start the time of the earliest point; empty without points
     */
    public record Result(
            long rows,
            long points,
            long rejected,
            List<Rejection> rejections,
            List<String> metrics,
            List<Point> first,
            @OmitEmpty String start,
            @OmitEmpty String end,
            List<String> warnings) {}

    /** A row that does not fit. */
    public record Rejection(long line, String reason) {}

    /**
     * A point of a file.
     *
     * @param value a number, or a text such as {@code NaN}
     */
    public record Point(String metric, String time, Json value, Map<String, String> tags) {}

    /**
     * How the points of a metric are stored.
     *
     * @param seriesTags empty if all tags are series tags
     * @param identity the tag that names the subject of a point
     */
    @WriteNulls
    public record Layout(List<String> seriesTags, Optional<String> identity) implements JsonRecord {}

    /**
     * The newest open dead letters.
     *
     * @param until the end of this list, for a replay or a dismissal
     */
    public record OpenLetters(long open, String until, List<Letter> deadLetters) implements JsonRecord {}

    /**
     * A message that could not be stored.
     *
     * @param timestamp in milliseconds since 1970
     */
    public record Letter(long timestamp, String program, String origin, String reason, String text) {}

    /**
     * The result of a replay, in letters.
     *
     * @param failed those that still cannot be used
     * @param conflicts those whose point is stored with another value
     * @param left those that the next request has to replay
     */
    public record Replayed(int stored, int failed, int conflicts, long left) implements JsonRecord {}

    /** The number of dismissed letters. */
    public record Dismissed(long dismissed) implements JsonRecord {}
}
