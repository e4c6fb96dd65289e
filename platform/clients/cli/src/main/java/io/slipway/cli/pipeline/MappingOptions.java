package io.slipway.cli.pipeline;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a user says about a file. The pipeline checks the values, and detects what is not set. */
final class MappingOptions {
    @Option(
            names = "--time",
            paramLabel = "COLUMN[,COLUMN]",
            description = "The column with the time, or two for date and time of day.")
    private @Nullable String time;

    @Option(
            names = "--time-format",
            paramLabel = "FORMAT",
            description = "iso, epoch-s, epoch-ms, epoch-us, epoch-ns, or a pattern such as 'MM/dd/yyyy hh:mm:ss a'.")
    private @Nullable String timeFormat;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The time zone of times without one, such as Europe/Berlin or UTC.")
    private @Nullable String zone;

    @Option(
            names = "--repeated-hour",
            paramLabel = "WHICH",
            description = "For times that occur twice because clocks are set back: earlier, later, or in-order if"
                    + " the file is sorted by time.")
    private @Nullable String repeatedHour;

    @Option(
            names = "--value",
            paramLabel = "COLUMN,...",
            description = "The columns with measured numbers; 1 counts each row as one event.")
    private @Nullable String value;

    @Option(
            names = "--decimal",
            paramLabel = "SIGN",
            description = "How numbers are written: point (1,234.5), comma (1.234,5) or plain (1234.5).")
    private @Nullable String decimal;

    @Option(names = "--tags", paramLabel = "COLUMN,...", description = "The columns that become tags, or none.")
    private @Nullable String tags;

    @Option(names = "--add-tags", paramLabel = "NAME=VALUE,...", description = "Tags of all points.")
    private @Nullable String addTags;

    @Option(
            names = "--metric",
            paramLabel = "NAME",
            description = "The name of the metric; with several values the first part of their names. Default: the"
                    + " name of the file.")
    private @Nullable String metric;

    @Option(names = "--metric-column", paramLabel = "COLUMN", description = "The column with the name of the metric.")
    private @Nullable String metricColumn;

    @Option(
            names = "--delimiter",
            paramLabel = "SIGN",
            description = "The character between the columns of a CSV file, or tab.")
    private @Nullable String delimiter;

    @Option(
            names = "--header",
            paramLabel = "ANSWER",
            description = "yes if the first row of a CSV file has the names of the columns, else no.")
    private @Nullable String header;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of a file that is neither Unicode nor Windows-1252, such as windows-1251 or"
                    + " gbk.")
    private @Nullable String encoding;

    /** The options that are set, by their names in the pipeline's API. */
    Map<String, String> given() {
        Map<String, String> given = new LinkedHashMap<>();
        put(given, "time", time);
        put(given, "time-format", timeFormat);
        put(given, "zone", zone);
        put(given, "repeated-hour", repeatedHour);
        put(given, "value", value);
        put(given, "decimal", decimal);
        put(given, "tags", tags);
        put(given, "add-tags", addTags);
        put(given, "metric", metric);
        put(given, "metric-column", metricColumn);
        put(given, "delimiter", delimiter);
        put(given, "header", header);
        put(given, "encoding", encoding);
        return given;
    }

    private static void put(Map<String, String> given, String name, @Nullable String text) {
        if (text != null) {
            given.put(name, text);
        }
    }
}
