package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds all formats in which the times of a file can be read. Not thread-safe. */
final class TimeReadings {
    static final List<String> DATES = List.of(
            "M/d/yyyy",
            "d/M/yyyy",
            "yyyy/M/d",
            "d.M.yyyy",
            "M-d-yyyy",
            "d-M-yyyy",
            "M/d/yy",
            "d/M/yy",
            "yy/MM/dd",
            "d.M.yy",
            "d-MMM-yyyy",
            "d MMM yyyy",
            "MMM d[,] yyyy",
            "d MMMM yyyy",
            "MMMM d[,] yyyy",
            "d-MMM-yy",
            "yyyyMMdd",
            "yyyy-M-d",
            "yyyy.M.d");

    /** The times of day that may follow a date. */
    private static final List<String> CLOCKS = List.of("", "[,] H:mm[:ss][.SSS]", "[,] h:mm[:ss][ ]a", " H");

    /** Formats that name a day at least. */
    static final List<TimeFormat> EXACT = Stream.of(
                    Stream.of(TimeFormat.ISO, "epoch-s", "epoch-ms", "epoch-us", "epoch-ns"),
                    DATES.stream().flatMap(date -> CLOCKS.stream().map(clock -> date + clock)),
                    Stream.of(
                            "yyyyMMddHH",
                            "yyyyMMddHHmm",
                            "yyyyMMddHHmmss",
                            "yyyyMMddHHmmssSSS",
                            "yyyyMMdd'T'HHmm[ss][X]"))
            .flatMap(names -> names)
            .map(TimeFormat::of)
            .toList();

    /** Also periods, and short forms that are easily something else. */
    static final List<TimeFormat> ALL = Stream.concat(
                    EXACT.stream(),
                    Stream.of(
                                    "yyyy",
                                    "yyyy-MM",
                                    "yyyy/M",
                                    "M/yyyy",
                                    "M-yyyy",
                                    "yyyyMM",
                                    "yyMMdd",
                                    "yyyy'M'MM",
                                    "MMM[ ][-]yyyy",
                                    "MMMM yyyy",
                                    "yyyy[ ][-]MMM",
                                    "yyyy MMMM",
                                    "yyyy[ ][-]'Q'Q",
                                    "'Q'Q[ ][-]yyyy",
                                    "yyyy[-]'W'ww")
                            .map(TimeFormat::of))
            .toList();

    private static final Instant YEAR_1000 = Instant.parse("1000-01-01T00:00:00Z");
    private static final Instant YEAR_1800 = Instant.parse("1800-01-01T00:00:00Z");
    private static final Instant YEAR_2200 = Instant.parse("2200-01-01T00:00:00Z");

    /** All formats are tried for so many first texts, and for as many later ones that no format so far fits. */
    private static final int SEARCHES = 200;

    /** What one format makes of the texts. */
    static final class Reading {
        final TimeFormat format;
        long count;
        boolean lacksZone;
        Instant latest = Instant.MIN;
        String latestText = "";

        /** Equal for formats that read the same times. */
        private long fingerprint;

        /** Whether it fits a text that no other format fits. */
        private boolean needed;

        private Reading(TimeFormat format) {
            this.format = format;
        }

        private void add(String text, TimeFormat.Moment moment) {
            Instant time = moment.roughly();
            count++;
            lacksZone |= moment.instant() == null;
            fingerprint = 31 * fingerprint + time.hashCode();
            if (time.isAfter(latest)) {
                latest = time;
                latestText = text;
            }
        }
    }

    private final List<Reading> readings;
    private int searches;
    private long count;
    private String first = "";

    /** @param formats a single one is trusted; of several only plausible times count */
    TimeReadings(List<TimeFormat> formats) {
        readings = formats.stream().map(Reading::new).toList();
    }

    /** Whether {@code formats} fit at least this share of the texts. */
    static boolean fit(List<TimeFormat> formats, List<String> texts, double share) {
        var readings = new TimeReadings(formats);
        long allowed = (long) (texts.size() * (1 - share) + 0.001);
        for (String text : texts) {
            if (!readings.add(text) && allowed-- == 0) {
                return false;
            }
        }
        return !texts.isEmpty();
    }

    /** Returns whether a format fits {@code text}. */
    boolean add(String text) {
        boolean fits = read(text, count++ < SEARCHES || readings.size() == 1)
                || (count > SEARCHES && searches++ < SEARCHES && read(text, true));
        first = first.isEmpty() ? text : first;
        return fits;
    }

    private boolean read(String text, boolean withAll) {
        Reading last = null;
        int fitting = 0;
        for (Reading reading : readings) {
            TimeFormat.Moment moment = withAll || reading.count > 0 ? reading.format.parse(text) : null;
            if (moment != null && (readings.size() == 1 || isPlausible(reading.format, moment.roughly()))) {
                reading.add(text, moment);
                // The year first also fits most dates with the day first, and says nothing about day and month.
                if (last == null || !reading.format.name().startsWith("yy/")) {
                    last = reading;
                    fitting++;
                }
            }
        }
        if (last != null && fitting == 1) {
            last.needed = true;
        }
        return fitting > 0;
    }

    /** Any number is some time. Each belongs to at most one unit of the epoch, from 1973 on. */
    private static boolean isPlausible(TimeFormat format, Instant time) {
        if (format.isEpoch()) {
            return time.getEpochSecond() >= 100_000_000L && time.getEpochSecond() < 100_000_000_000L;
        }
        return format.name().startsWith("yyyyMMddHH")
                ? time.isAfter(YEAR_1800) && time.isBefore(YEAR_2200)
                : !format.name().equals("yyyy") || (!time.isBefore(YEAR_1000) && time.isBefore(YEAR_2200));
    }

    /** The first text; empty if there is none. */
    String first() {
        return first;
    }

    /** The reading that fits the most texts, and all others that may be right instead. Empty if none fits. */
    List<Reading> possible(Instant now) {
        Reading best =
                readings.stream().reduce((a, b) -> b.count > a.count ? b : a).orElseThrow();
        if (readings.size() == 1) {
            return readings;
        }
        if (best.count == 0 || (best.format.isEpoch() && best.count < 0.8 * count)) {
            return List.of();
        }
        Set<Long> different = new HashSet<>();
        return Stream.concat(Stream.of(best), readings.stream().filter(other -> isRival(other, best, now)))
                .filter(reading -> different.add(reading.fingerprint))
                .toList();
    }

    private static boolean isRival(Reading other, Reading best, Instant now) {
        String name = best.format.name();
        if (other.format.name().startsWith("yy/") && other.latest.isAfter(now) && !best.latest.isAfter(now)) {
            return false; // the last days of months, taken for years
        }
        if (best.format.isEpoch()) {
            // An epoch also fits the invalid dates of a file, so fitting more rows proves nothing.
            return other.format.isEpoch() ? other.count > 0 : 2 * other.count >= best.count;
        }
        String swapped = name.startsWith("M") ? name.replaceFirst("M(.)d", "d$1M") : name.replaceFirst("d(.)M", "M$1d");
        return other.count == best.count || (other.needed && other.format.name().equals(swapped));
    }
}
