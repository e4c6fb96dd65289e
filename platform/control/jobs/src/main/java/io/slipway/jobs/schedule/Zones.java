package io.slipway.jobs.schedule;

import io.slipway.runtime.words.Suggestions;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the names of time zones. Only names of the IANA database are valid: an abbreviation such as EST is ambiguous,
 * and Java treats some as a fixed offset without summer time.
 */
public final class Zones {
    private static final Map<String, String> ABBREVIATIONS = Map.ofEntries(
            Map.entry("EST", "America/New_York"),
            Map.entry("EDT", "America/New_York"),
            Map.entry("CST", "America/Chicago"),
            Map.entry("CDT", "America/Chicago"),
            Map.entry("MST", "America/Denver"),
            Map.entry("MDT", "America/Denver"),
            Map.entry("PST", "America/Los_Angeles"),
            Map.entry("PDT", "America/Los_Angeles"),
            Map.entry("HST", "Pacific/Honolulu"),
            Map.entry("CEST", "Europe/Berlin"),
            Map.entry("EEST", "Europe/Athens"),
            Map.entry("WEST", "Europe/Lisbon"),
            Map.entry("BST", "Europe/London"),
            Map.entry("MSK", "Europe/Moscow"),
            Map.entry("IST", "Asia/Kolkata"),
            Map.entry("JST", "Asia/Tokyo"),
            Map.entry("AEST", "Australia/Sydney"),
            Map.entry("AEDT", "Australia/Sydney"));

    private Zones() {}

    /** @throws ScheduleException if it is not the name of a time zone, with a suggestion */
    public static ZoneId parse(String text) {
        if (ZoneId.getAvailableZoneIds().contains(text)) {
            return ZoneId.of(text);
        }
        String meant = ABBREVIATIONS.get(text.toUpperCase(Locale.ROOT));
        if (meant != null) {
            throw wrong("'" + text + "' is an abbreviation, which does not say when clocks change; use a name such as "
                    + meant);
        }

        throw wrong("there is no time zone '" + text + "'; "
                + Suggestions.nearest(text, ZoneId.getAvailableZoneIds())
                        .map(near -> "did you mean " + near + "?")
                        .orElse("use a name such as Europe/Berlin, or UTC"));
    }

    private static ScheduleException wrong(String message) {
        return new ScheduleException("timezone", message);
    }
}
