package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the columns and the format of a file's times. What cannot be known becomes a question. Used once. */
final class TimeProposal {
    private final Options options;
    private final Survey survey;
    private final Findings findings;

    TimeProposal(Options options, Survey survey, Findings findings) {
        this.options = options;
        this.survey = survey;
        this.findings = findings;
    }

    /** The columns of the time; empty after a question. */
    List<String> columns() {
        List<String> given = options.columns(Options.TIME, survey.names());
        if (given != null) {
            return given;
        }
        List<List<String>> found = candidates(survey);
        if (found.size() == 1) {
            return found.get(0);
        }
        if (found.isEmpty()) {
            findings.ask(
                    Options.TIME,
                    "no column has times in a known format; which one is the time? Its format may be needed, too",
                    survey.names().stream().map(Csv::quoted).toList());
        } else {
            findings.ask(
                    Options.TIME,
                    "several columns have times; which one is the time of the values?",
                    found.stream().map(Options::list).toList());
        }
        return List.of();
    }

    /** The sets of columns that may be the time. Dates come before parts of dates, and these before periods. */
    static List<List<String>> candidates(Survey survey) {
        List<String> clocks = survey.names(Column::isClock);
        List<Column> found = survey.columns().stream().filter(Column::hasDates).toList();
        if (found.isEmpty()) {
            List<String> parts = TimePart.find(survey.names());
            if (parts.size() > 1) {
                return List.of(
                        parts.size() == 3 && clocks.size() == 1 && TimePart.DAY.isIn(parts.get(2))
                                ? joined(parts, clocks)
                                : parts);
            }
            found = survey.columns().stream().filter(Column::hasPeriods).toList();
        }
        List<Column> named = found.stream().filter(Column::isNamedTime).toList();
        List<String> clock = clocks.size() == 1
                ? clocks
                : TimePart.find(
                        List.of(TimePart.HOUR, TimePart.MINUTE, TimePart.SECOND),
                        survey.names(Column::mayBeHourOrMinute));
        return (named.isEmpty() ? found : named)
                .stream()
                        .map(date -> joined(List.of(date.name()), date.lacksClock() ? clock : List.of()))
                        .toList();
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** The format that fits the times of the whole file, or null after a question. */
    @Nullable
    TimeFormat format(List<String> time, Instant now) throws IOException {
        TimeFormat given = options.timeFormat;
        if (given != null && options.zone != null && !given.hasShortYears()) {
            return given;
        }
        var readings = new TimeReadings(given == null ? TimePart.formats(time) : List.of(given));
        survey.forEachText(time, readings::add);
        String times = "times such as '" + readings.first() + "'";
        if (readings.first().isEmpty()) {
            findings.ask(Options.TIME, "column " + time.get(0) + " is empty; which one is the time?", survey.names());
            return null;
        }
        List<TimeReadings.Reading> possible = readings.possible(now);
        if (possible.size() != 1) {
            findings.ask(
                    Options.TIME_FORMAT,
                    possible.isEmpty()
                            ? "the format of " + times + " is not known; set a pattern such as 'dd/MM/yyyy HH:mm'"
                            : times + " can be read in several ways; which one is right?",
                    possible.stream().map(reading -> reading.format.name()).toList());
            return null;
        }
        TimeReadings.Reading reading = possible.get(0);
        if (reading.format.hasShortYears() && options.text(Options.FIRST_YEAR) == null) {
            century(reading, now);
        }
        if (reading.lacksZone && options.zone == null) {
            findings.ask(Options.ZONE, times + " have no clear time zone; where were they written?", List.of());
        }
        return TimeFormat.of(reading.format.name(), options.firstYear);
    }

    private void century(TimeReadings.Reading reading, Instant now) {
        int year = now.atOffset(ZoneOffset.UTC).getYear();
        int latest = reading.count == 0
                ? year
                : reading.latest.atOffset(ZoneOffset.UTC).getYear();
        if (latest > year) {
            findings.ask(
                    Options.FIRST_YEAR,
                    "'" + reading.latestText + "' can be in " + (latest - 100) + " or " + latest
                            + "; which is the earliest year that two digits can mean?",
                    List.of(String.valueOf(year - 99), "1900", "2000"));
        } else {
            findings.ask(
                    Options.FIRST_YEAR,
                    "years have two digits; which is the earliest year that they can mean?",
                    List.of("2000", "1900"));
        }
    }
}
