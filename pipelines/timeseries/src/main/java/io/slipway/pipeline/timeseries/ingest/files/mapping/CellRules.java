package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a user says about the texts of cells.
 *
 * @param missing texts that mean "no value", in any case
 * @param required tags without which a row does not fit
 * @param formats by tag: how to undo what spreadsheets do to its texts
 */
record CellRules(List<String> missing, List<String> required, Map<String, String> formats) {
    private static final Pattern WHOLE = Pattern.compile("(\\d+)(\\.0)?");

    /** Returns the formats if they are valid. */
    static Map<String, String> checked(Map<String, String> formats) {
        formats.forEach((tag, format) -> {
            if (!format.matches("0{1,30}|lowercase|latitude|longitude")) {
                throw new IllegalArgumentException("tag-formats has '" + format + "' for " + tag
                        + ", expected lowercase, latitude, longitude, or a zero for each digit");
            }
        });
        return formats;
    }

    boolean isMissing(String text) {
        for (String word : missing) {
            if (word.equalsIgnoreCase(text)) {
                return true;
            }
        }
        return text.isEmpty();
    }

    /**
     * The value of a tag; empty if there is none.
     *
     * @throws IllegalArgumentException if the text does not fit
     */
    String value(TagColumn tag, String text) {
        if (text.isEmpty() && required.contains(tag.name())) {
            throw new RowMapper.LeftOutException("column " + tag.column() + " is empty, expected a value");
        }
        if (isMissing(text)) {
            return "";
        }
        String format = formats.getOrDefault(tag.name(), "");
        return switch (format) {
            case "" -> text;
            case "lowercase" -> text.toLowerCase(Locale.ROOT);
            case "latitude" -> degrees(tag.name(), text, 90);
            case "longitude" -> degrees(tag.name(), text, 180);
            default -> {
                Matcher whole = WHOLE.matcher(text);
                yield whole.matches()
                        ? format.substring(Math.min(format.length(), whole.end(1))) + whole.group(1)
                        : text;
            }
        };
    }

    private static String degrees(String tag, String text, int most) {
        String plain = text.replace(',', '.').replace('\u2212', '-');
        try {
            if (Math.abs(Double.parseDouble(plain)) <= most) {
                return plain;
            }
        } catch (NumberFormatException e) {
            // reported below, like numbers out of range
        }
        throw new IllegalArgumentException(
                tag + " is '" + text + "', expected degrees between -" + most + " and " + most);
    }
}
