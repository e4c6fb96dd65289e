package io.slipway.pipeline.timeseries.ingest.files.mapping;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The options for one kind of file. Columns are found in any case, and with underscores for spaces.
 *
 * @param timeFormats the formats that such files can have, by a description, the usual one first
 */
record Preset(String name, Map<String, String> options, Map<String, String> timeFormats) {
    /** Those that come with the pipeline. */
    static final List<Preset> BUNDLED = bundled();

    private static List<Preset> bundled() {
        try (InputStream in = Preset.class.getResourceAsStream("presets.json")) {
            return List.of(new JsonMapper().readValue(in, Preset[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The mapping with the usual format of times. */
    Mapping mapping() {
        return mapping(timeFormats.values().iterator().next());
    }

    private Mapping mapping(String timeFormat) {
        return MessageMapper.mapping(new Options(options).with(Options.TIME_FORMAT, timeFormat));
    }

    /** The mapping that fits the most {@code times}. Nobody can be asked, so a tie is told to {@code remarks}. */
    Mapping mapping(List<String> times, Consumer<String> remarks) {
        Mapping best = mapping();
        String description = "";
        List<TimeFormat.Moment> most = List.of();
        boolean tie = false;
        for (var format : timeFormats.entrySet()) {
            Mapping one = mapping(format.getValue());
            List<TimeFormat.Moment> read = times.stream()
                    .map(one.timeFormat()::parse)
                    .filter(Objects::nonNull)
                    .toList();
            if (read.size() > most.size()) {
                best = one;
                description = format.getKey();
                most = read;
                tie = false;
            }
            tie |= read.size() == most.size() && !read.equals(most);
        }
        if (tie) {
            remarks.accept("the times can be read in several ways; they were read " + description);
        }
        return best;
    }

    /** The columns without which no row fits. */
    List<String> required() {
        Mapping mapping = mapping();
        return Stream.concat(
                        mapping.time().stream(),
                        mapping.tags().stream()
                                .filter(tag -> mapping.given().cells.required().contains(tag.name()))
                                .map(TagColumn::column))
                .toList();
    }

    /** The form in which names of columns are compared. */
    static String plain(String column) {
        return column.strip().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
