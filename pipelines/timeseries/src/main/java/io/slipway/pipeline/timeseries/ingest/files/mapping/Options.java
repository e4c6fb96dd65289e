package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.pipeline.timeseries.ingest.files.formats.CsvReader;
import io.slipway.pipeline.timeseries.ingest.files.formats.LineReader;
import io.slipway.pipeline.timeseries.model.Tags;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a user says about a file. Everything else is detected. Lists are written like a row of CSV, so names of columns
 * with a comma stand in quotes.
 */
public final class Options {
    static final String TIME = "time";
    static final String TIME_FORMAT = "time-format";
    static final String ZONE = "zone";
    static final String REPEATED_HOUR = "repeated-hour";
    static final String VALUE = "value";
    static final String DECIMAL = "decimal";
    static final String TAGS = "tags";
    static final String ADD_TAGS = "add-tags";
    static final String METRIC = "metric";
    static final String METRIC_COLUMN = "metric-column";
    static final String DELIMITER = "delimiter";
    static final String HEADER = "header";
    static final String ENCODING = "encoding";
    static final String ROWS = "rows";
    static final String FIRST_YEAR = "first-year";
    static final String SKIPPED_HOUR = "skipped-hour";
    static final String UNITS = "units";
    static final String MISSING = "missing";
    static final String REQUIRED_TAGS = "required-tags";
    static final String TAG_FORMATS = "tag-formats";
    static final String DUPLICATES = "duplicates";
    static final String INVALID_ROWS = "invalid-rows";
    static final String PRECISION = "precision";

    /** No tags from columns. */
    static final String NONE = "none";

    /** The names of all options. */
    public static final List<String> NAMES = List.of(
            TIME,
            TIME_FORMAT,
            ZONE,
            REPEATED_HOUR,
            VALUE,
            DECIMAL,
            TAGS,
            ADD_TAGS,
            METRIC,
            METRIC_COLUMN,
            DELIMITER,
            HEADER,
            ENCODING,
            ROWS,
            FIRST_YEAR,
            SKIPPED_HOUR,
            UNITS,
            MISSING,
            REQUIRED_TAGS,
            TAG_FORMATS,
            DUPLICATES,
            INVALID_ROWS,
            PRECISION);

    private static final String VALUE_PART = "'([^']*)'|\"([^\"]*)\"|\\\\?([^\\s'\"])";
    private static final Pattern PART = Pattern.compile(VALUE_PART);
    private static final Pattern OPTION =
            Pattern.compile("\\s*--([a-z-]+)(?:\\s+|=)((?:" + VALUE_PART + ")+)(?:\\s+|$)");

    private final Map<String, String> given;
    private final List<String> problems = new ArrayList<>();

    final @Nullable TimeFormat timeFormat;
    final @Nullable ZoneId zone;
    final @Nullable RepeatedHour repeatedHour;
    final @Nullable Numbers numbers;
    final @Nullable Character delimiter;
    final @Nullable Boolean header;
    final @Nullable Charset encoding;
    final Tags addedTags;
    final int firstYear;
    final boolean movesSkippedHour;
    final boolean acceptsDuplicates;
    final boolean skipsInvalidRows;
    final boolean keepsNanos;
    final CellRules cells;

    /**
     * Reads options by name; an empty text is no option.
     *
     * @throws TableException with all problems
     */
    public Options(Map<String, String> options) {
        given = new TreeMap<>(options);
        given.values().removeIf(String::isBlank);
        var unknown = new TreeSet<>(given.keySet());
        NAMES.forEach(unknown::remove);
        unknown.forEach(
                name -> problems.add("unknown option '" + name + "', expected one of " + String.join(", ", NAMES)));
        int year = Objects.requireNonNullElse(parse(FIRST_YEAR, Options::year), TimeFormat.FIRST_YEAR);
        firstYear = year;
        timeFormat = parse(TIME_FORMAT, text -> TimeFormat.of(text, year));
        movesSkippedHour = choice(SKIPPED_HOUR, List.of("later"), word -> word) != null;
        acceptsDuplicates = choice(DUPLICATES, List.of("last"), word -> word) != null;
        skipsInvalidRows = choice(INVALID_ROWS, List.of("skip"), word -> word) != null;
        keepsNanos = "ns".equals(choice(PRECISION, List.of("ms", "ns"), word -> word));
        Map<String, String> formats = parse(
                TAG_FORMATS, text -> CellRules.checked(pairs(TAG_FORMATS, text).values()));
        cells = new CellRules(names(MISSING), names(REQUIRED_TAGS), formats == null ? Map.of() : Map.copyOf(formats));
        zone = parse(ZONE, Options::zone);
        repeatedHour = choice(REPEATED_HOUR, List.of(RepeatedHour.values()), RepeatedHour::option);
        numbers = choice(DECIMAL, List.of(Numbers.values()), Numbers::option);
        delimiter = parse(DELIMITER, Options::delimiter);
        Boolean yes = choice(HEADER, List.of(true, false), value -> value ? "yes" : "no");
        header = yes;
        encoding = parse(ENCODING, Options::charset);
        Tags added = parse(ADD_TAGS, text -> pairs(ADD_TAGS, text));
        addedTags = added == null ? Tags.NONE : added;
        if (given.containsKey(METRIC) && given.containsKey(METRIC_COLUMN)) {
            problems.add("metric and metric-column are both set; expected one of them");
        }
        List.of(TIME, VALUE, TAGS).forEach(this::reportRepeatedNames);
        if (!problems.isEmpty()) {
            throw new TableException(problems);
        }
    }

    private void reportRepeatedNames(String option) {
        var seen = new HashSet<String>();
        for (String name : names(option)) {
            if (!seen.add(name)) {
                problems.add(option + " names the column '" + name + "' twice");
            }
        }
    }

    /**
     * Reads options as they are written for a command: {@code --time at --metric 'my power'}.
     *
     * @throws TableException with all problems
     */
    public static Options parse(String line) {
        Map<String, String> options = new TreeMap<>();
        Matcher option = OPTION.matcher(line);
        int end = 0;
        while (option.find() && option.start() == end) {
            StringBuilder value = new StringBuilder();
            Matcher part = PART.matcher(option.group(2));
            while (part.find()) {
                value.append(
                        part.group(1) != null ? part.group(1) : part.group(2) != null ? part.group(2) : part.group(3));
            }
            options.put(option.group(1), value.toString());
            end = option.end();
        }
        if (end < line.length()) {
            throw new TableException(List.of("'" + line.substring(end) + "' is no option, expected --name VALUE"));
        }
        return new Options(options);
    }

    /** These options and one more. */
    Options with(String name, String text) {
        var all = new TreeMap<>(given);
        all.put(name, text);
        return new Options(all);
    }

    /** All options that are set. */
    Map<String, String> all() {
        return Collections.unmodifiableMap(given);
    }

    /** The text of an option, or null. */
    @Nullable
    String text(String name) {
        return given.get(name);
    }

    /** The names in an option, which are not checked; empty if it is not set. */
    List<String> names(String name) {
        String text = given.get(name);
        return text == null || (name.equals(TAGS) && text.equals(NONE)) ? List.of() : split(text);
    }

    /** The columns of an option, or null if it is not set. */
    @Nullable
    List<String> columns(String name, Collection<String> known) {
        String text = given.get(name);
        if (text == null) {
            return null;
        }
        if (name.equals(TAGS) && text.equals(NONE) && !known.contains(NONE)) {
            return List.of();
        }
        List<String> columns = split(text);
        for (String column : columns) {
            if (!known.contains(
                    name.equals(TAGS) ? TagColumn.parse(column, known).column() : column)) {
                throw new TableException(List.of(name + ": there is no column '" + column + "'; the columns are "
                        + list(known.stream().limit(50).toList())));
            }
        }
        return columns;
    }

    private <T> @Nullable T parse(String name, Function<String, T> parser) {
        String text = given.get(name);
        if (text == null) {
            return null;
        }
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
            return null;
        }
    }

    private <T> @Nullable T choice(String name, List<T> values, Function<T, String> option) {
        return parse(
                name,
                text -> values.stream()
                        .filter(value -> option.apply(value).equals(text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(name + " is '" + text + "', expected one of "
                                + values.stream().map(option).collect(Collectors.joining(", ")))));
    }

    private static Integer year(String text) {
        if (!text.matches("[12]\\d{3}")) {
            throw new IllegalArgumentException("first-year is '" + text + "', expected a year such as 1950");
        }
        return Integer.valueOf(text);
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "zone is '" + text + "', expected a time zone such as Europe/Berlin, UTC or +02:00", e);
        }
    }

    private static Charset charset(String text) {
        try {
            return Charset.forName(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "encoding is '" + text + "', expected a name such as windows-1251, gbk, shift_jis or iso-8859-2",
                    e);
        }
    }

    private static Character delimiter(String text) {
        String one = text.equals("tab") || text.equals("\\t") ? "\t" : text;
        if (one.length() != 1 || one.equals("\"")) {
            throw new IllegalArgumentException("delimiter is '" + text + "', expected one character, or tab");
        }
        return one.charAt(0);
    }

    private static Tags pairs(String option, String text) {
        var tags = new TreeMap<String, String>();
        for (String tag : split(text)) {
            int equals = tag.indexOf('=');
            if (equals < 1 || equals == tag.length() - 1) {
                throw new IllegalArgumentException(option + " has '" + tag + "', expected name=value,name=value");
            }
            tags.put(tag.substring(0, equals), tag.substring(equals + 1));
        }
        return Tags.of(tags);
    }

    /** Joins names as a row of CSV. */
    static String list(List<String> names) {
        return names.stream().map(Csv::quoted).collect(Collectors.joining(","));
    }

    private static List<String> split(String text) {
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        try (var csv = new CsvReader(new LineReader(in), ',', true)) {
            CsvReader.CsvRecord row = csv.next();
            if (row == null || row.problem() != null) {
                throw new TableException(List.of("'" + text + "' is not a list of names with commas between them"
                        + (row == null ? "" : ": " + row.problem())));
            }
            return row.fields();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Options options && given.equals(options.given);
    }

    @Override
    public int hashCode() {
        return given.hashCode();
    }

    @Override
    public String toString() {
        return Arrays.toString(given.entrySet().toArray());
    }
}
