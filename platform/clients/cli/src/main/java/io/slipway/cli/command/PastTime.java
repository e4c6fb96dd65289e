package io.slipway.cli.command;

import io.slipway.runtime.text.EscapedText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

/** Reads the values of {@code --since} and {@code --until}. */
public final class PastTime {
    private PastTime() {}

    /** A span before {@code now}, a date, or a time; local unless it has a zone. */
    public static Instant parse(String option, String text, Instant now) {
        if (text.matches("\\d{1,9}[smhd]")) {
            return now.minus(new DurationConverter().convert(text));
        }
        return absolute(option, text);
    }

    /** The same for a text that is no span. */
    public static Instant absolute(String option, String text) {
        String iso = text.matches("\\d{4}-\\d\\d-\\d\\d") ? text + "T00:00" : text.replace(' ', 'T');
        try {
            return Instant.from(DateTimeFormatter.ISO_DATE_TIME
                    .withZone(ZoneId.systemDefault())
                    .parse(iso));
        } catch (DateTimeParseException e) {
            throw CommandException.usage(option + " '" + EscapedText.line(text)
                    + "': expected a time span such as 90s, 15m, 2h or 7d, or a time such as 2026-06-01T14:30");
        }
    }
}
