package io.slipway.cli.pipeline;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a user says about a file. The pipeline checks the values, and detects what is not set. */
final class MappingOptions {
    @Option(
            names = "--time",
            paramLabel = "COLUMN,...",
            description = "The columns with the time, such as year,month,day; header if the names of columns are the"
                    + " times.")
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

    @Option(
            names = "--tags",
            paramLabel = "COLUMN,...",
            description = "The columns that become tags, or none. NAME=COLUMN gives a tag another name.")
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
            description = "The encoding of a file that is not Unicode, such as windows-1252 or gbk.")
    private @Nullable String encoding;

    @Option(
            names = "--first-year",
            paramLabel = "YEAR",
            description = "The earliest year that two digits can mean, such as 1950.")
    private @Nullable String firstYear;

    @Option(
            names = "--skipped-hour",
            paramLabel = "WHICH",
            description = "later moves times that do not exist because clocks are set forward.")
    private @Nullable String skippedHour;

    @Option(
            names = "--rows",
            paramLabel = "PATH",
            description = "The list inside a JSON object that has the rows, such as data.items.")
    private @Nullable String rows;

    @Option(
            names = "--units",
            paramLabel = "UNIT,...",
            description = "What may stand before or behind a number, such as kW. It is dropped.")
    private @Nullable String units;

    @Option(
            names = "--missing",
            paramLabel = "TEXT,...",
            description = "Further texts that mean that there is no value, such as -999.")
    private @Nullable String missing;

    @Option(
            names = "--required-tags",
            paramLabel = "TAG,...",
            description = "Rows without one of these tags are left out.")
    private @Nullable String requiredTags;

    @Option(
            names = "--tag-formats",
            paramLabel = "TAG=FORMAT,...",
            description = "Normalizes tags: lowercase, latitude, longitude, or 000 for three digits.")
    private @Nullable String tagFormats;

    @Option(
            names = "--duplicates",
            paramLabel = "WHICH",
            description = "last keeps the last of several rows with the same time and tags.")
    private @Nullable String duplicates;

    @Option(names = "--invalid-rows", paramLabel = "WHAT", description = "skip leaves out rows that do not fit.")
    private @Nullable String invalidRows;

    @Option(
            names = "--precision",
            paramLabel = "UNIT",
            description = "ns keeps the parts of a millisecond, as the tag _nanos; ms drops them.")
    private @Nullable String precision;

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
        put(given, "first-year", firstYear);
        put(given, "skipped-hour", skippedHour);
        put(given, "rows", rows);
        put(given, "units", units);
        put(given, "missing", missing);
        put(given, "required-tags", requiredTags);
        put(given, "tag-formats", tagFormats);
        put(given, "duplicates", duplicates);
        put(given, "invalid-rows", invalidRows);
        put(given, "precision", precision);
        return given;
    }

    private static void put(Map<String, String> given, String name, @Nullable String text) {
        if (text != null) {
            given.put(name, text);
        }
    }
}
