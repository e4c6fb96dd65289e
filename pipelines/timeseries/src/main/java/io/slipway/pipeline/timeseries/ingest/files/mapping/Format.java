package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.JsonRows;
import io.slipway.pipeline.timeseries.ingest.files.formats.RowReader;
import io.slipway.pipeline.timeseries.ingest.files.formats.UnknownFormatException;
import io.slipway.runtime.text.TextReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** How the source program reads its input, which is a stream of any length: with a preset, or with a user's options. */
public final class Format {
    /** Chosen by the columns or fields. */
    public static final Format AUTO = new Format(Preset.BUNDLED, true, new Options(Map.of()));

    private final List<Preset> presets;
    private final boolean takesPoints;
    private final Options file;

    private Format(List<Preset> presets, boolean takesPoints, Options file) {
        this.presets = presets;
        this.takesPoints = takesPoints;
        this.file = file;
    }

    /** The format with this name in settings. */
    public static Optional<Format> of(String name) {
        return switch (name) {
            case "auto" -> Optional.of(AUTO);
            case "points" -> Optional.of(new Format(List.of(), true, AUTO.file));
            default ->
                Preset.BUNDLED.stream()
                        .filter(preset -> preset.name().equals(name))
                        .findFirst()
                        .map(preset -> new Format(List.of(preset), false, AUTO.file));
        };
    }

    /** @throws TableException if an option is missing */
    public static Format mapped(Options options) {
        String times = MessageMapper.mapping(options).timeFormat().name();
        return new Format(
                List.of(new Preset("SOURCE_MAPPING", options.all(), Map.of("as given", times))), false, options);
    }

    /** The names for settings. */
    public static String names() {
        return Preset.BUNDLED.stream().map(Preset::name).collect(Collectors.joining(", ", "auto, ", ", points"));
    }

    /**
     * Reads {@code input} as this format.
     *
     * @throws UnknownFormatException if it clearly has another format
     */
    public RowReader open(InputStream input) throws IOException {
        BufferedInputStream in = TextReader.toUtf8(input, file.encoding);
        if (JsonRows.isJson(JsonRows.start(in))) {
            return new MappedJson(in, presets, takesPoints, file.text(Options.ROWS));
        }
        if (presets.isEmpty()) {
            throw new UnknownFormatException("not points: expected a JSON array of them, or one per line");
        }
        return MappedCsv.open(in, presets, file.delimiter == null ? CsvLayout.SEPARATORS : new char[] {file.delimiter});
    }
}
