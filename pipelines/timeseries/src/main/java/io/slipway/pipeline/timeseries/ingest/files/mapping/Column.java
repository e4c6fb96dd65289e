package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the texts of a column have in common, in constant memory. Not thread-safe. */
final class Column {
    private static final Set<String> TIME_NAMES =
            Set.of("timestamp", "@timestamp", "time", "datetime", "date_time", "date time", "date", "ts");
    private static final Pattern LIKE_TIME = Pattern.compile(
            "(?i)(.*[ _.-])?(time|date|epoch|timestamp|datetime|ts|at|when)([ _.(-].*)?|.*(Time|Date|At)");
    private static final Pattern CLOCK = Pattern.compile("\\d{1,2}:\\d{2}(:\\d{2}(\\.\\d+)?)?( ?[AaPp][Mm])?");
    private static final Pattern LIKE_PERIOD =
            Pattern.compile("(?i)(.*[ _.-])?(year|yr|month|period|yearmonth|yyyy(mm)?)");
    private static final Pattern IDENTIFIER =
            Pattern.compile("(?i)(.*[ _.-])?(id|nr|code|zip|zipcode|postcode|lat|lon|lng|latitude|longitude)");

    /** Short for "number", and nitric oxide. */
    private static final Pattern NO = Pattern.compile("(?i)(.*[ _.-])?no");

    private static final int SAMPLE = 40;
    private static final int HASH_BITS = 16;

    /** What a column is good for. */
    enum Kind {
        EMPTY,
        TEXT,
        /** Numbers that tell things apart. */
        IDENTIFIER,
        MEASUREMENT,
        /** A measurement or not: only the user knows. */
        UNCLEAR
    }

    private final String name;
    private final NumberCounts numbers = new NumberCounts();
    private final Set<String> examples = new LinkedHashSet<>();
    private final BitSet hashes = new BitSet();

    /** Texts at even distances in the whole file. */
    private final List<String> sample = new ArrayList<>();

    private long distance = 1;
    private long count;
    private @Nullable Boolean hasDates;

    Column(String name) {
        this.name = name;
    }

    /** Adds the text of a cell that has a value. */
    void add(String text) {
        numbers.add(text);
        int hash = text.hashCode() * 0x9E3779B9;
        hashes.set(((hash ^ (hash >>> 15)) * 0x85EBCA6B) >>> (Integer.SIZE - HASH_BITS));
        if (examples.size() < 3) {
            examples.add(text.length() > 40 ? text.substring(0, 40) + "..." : text);
        }
        if (count++ % distance == 0) {
            sample.add(text.substring(0, Math.min(text.length(), 64)));
        }
        if (sample.size() == SAMPLE) {
            for (int i = SAMPLE - 1; i > 0; i -= 2) {
                sample.remove(i);
            }
            distance *= 2;
        }
    }

    String name() {
        return name;
    }

    NumberCounts numbers() {
        return numbers;
    }

    Kind kind() {
        if (count == 0) {
            return Kind.EMPTY;
        }
        boolean identifier = IDENTIFIER.matcher(name).matches();
        if (!isNumeric()) {
            boolean some = numbers.numbers >= count * 0.2 || (numbers.hasFraction && numbers.numbers >= count * 0.01);
            boolean withUnit = numbers.withWords >= count * 0.8 && numbers.units.size() <= 3;
            return !identifier && numbers.codes == 0 && (some || withUnit) ? Kind.UNCLEAR : Kind.TEXT;
        }
        if (NO.matcher(name).matches() && !numbers.hasFraction) {
            boolean mayBeGas = name.length() == 2 || name.endsWith("NO");
            return mayBeGas && !(numbers.countsUp && count > 2) ? Kind.UNCLEAR : Kind.IDENTIFIER;
        }
        return identifier ? Kind.IDENTIFIER : Kind.MEASUREMENT;
    }

    /** Whether most texts are numbers in some notation. */
    boolean isNumeric() {
        return count > 0 && numbers.numbers >= count * 0.8;
    }

    /** Whether this is a time of day without a date. */
    boolean isClock() {
        return count > 0 && sample.stream().filter(CLOCK.asMatchPredicate()).count() >= sample.size() * 0.8;
    }

    boolean mayBeHourOrMinute() {
        return count > 0
                && numbers.numbers + numbers.codes == count
                && !numbers.hasFraction
                && numbers.max < (TimePart.HOUR.isIn(name) ? 24 : 60);
    }

    /** Whether the name is one of the usual names of the time. */
    boolean isNamedTime() {
        return TIME_NAMES.contains(name.toLowerCase(Locale.ROOT));
    }

    /** An estimate of the number of different texts; infinite above some 100,000. */
    double distinct() {
        double size = 1 << HASH_BITS;
        return -size * Math.log(1 - hashes.cardinality() / size);
    }

    /** Whether most rows have a value of their own, or there are too many values for series. */
    boolean isUnique() {
        return distinct() > 100 && distinct() > count * 0.55;
    }

    /** Whether it has days or more exact times. Numbers need a name that tells of time. */
    boolean hasDates() {
        if (hasDates == null) {
            hasDates = (!isDigits() || LIKE_TIME.matcher(name).matches())
                    && TimeReadings.fit(TimeReadings.EXACT, sample, 0.6);
        }
        return hasDates;
    }

    /** Whether it has years, quarters, months or weeks. */
    boolean hasPeriods() {
        return (!isDigits() || isNamedTime() || LIKE_PERIOD.matcher(name).matches())
                && TimeReadings.fit(TimeReadings.ALL, sample, 0.6);
    }

    private boolean isDigits() {
        return 2 * (numbers.numbers + numbers.codes) > count;
    }

    /** Whether it has dates without a time of day. */
    boolean lacksClock() {
        return hasDates() && numbers.max < 1e8 && sample.stream().noneMatch(text -> text.indexOf(':') > 0);
    }

    /** The first different texts. */
    List<String> examples() {
        return List.copyOf(examples);
    }
}
