package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type that a field expects. For a value of another type it reports Marathon's error key, which programs may
 * compare, and a readable hint with the unit and, if the intended value is clear, the correct spelling.
 */
enum ExpectedType {
    TEXT("error.expected.jsstring", "text in double quotes"),
    NUMBER("error.expected.jsnumber", "a number"),
    WHOLE_NUMBER("error.expected.int", "a whole number"),
    FLAG("error.expected.jsboolean", "true or false"),
    LIST("error.expected.jsarray", "a list in [ ]"),
    OBJECT("error.expected.jsobject", "an object in { }");

    private static final int SHOWN_MAX = 40;

    /** Values of these fields may be secrets. They must not appear in errors, which end up in build logs. */
    private static final Pattern HIDDEN = Pattern.compile(".*/(env|environment|secrets)/[^/]*");

    /** Units of fields, by the end of the path. */
    private static final Map<String, String> UNITS = Map.of(
            "/mem", "MiB",
            "/disk", "MiB",
            "/persistent/size", "MiB",
            "/persistent/maxSize", "MiB",
            "/shmSize", "MiB",
            "/external/size", "GiB",
            "Seconds", "seconds");

    private static final Pattern QUANTITY = Pattern.compile("([0-9]{1,12}(?:\\.[0-9]{1,6})?) ?([a-z]*)");

    private static final Map<String, BigDecimal> MEBIBYTES = Map.of(
            "k",
            new BigDecimal("0.0009765625"),
            "m",
            BigDecimal.ONE,
            "g",
            BigDecimal.valueOf(1024),
            "t",
            BigDecimal.valueOf(1024 * 1024));

    private static final Map<String, BigDecimal> SECONDS = Map.of(
            "ms", new BigDecimal("0.001"),
            "s", BigDecimal.ONE,
            "m", BigDecimal.valueOf(60),
            "min", BigDecimal.valueOf(60),
            "h", BigDecimal.valueOf(3600),
            "d", BigDecimal.valueOf(86_400));

    private final String key;
    private final String inWords;

    ExpectedType(String key, String inWords) {
        this.key = key;
        this.inWords = inWords;
    }

    /** Reports that the value at {@code path} is {@code got}, which has another type. */
    void notMet(String path, JsonNode got, Findings findings) {
        boolean number = this == WHOLE_NUMBER && !got.isNumber();
        String unit = unit(path);
        String written = written(path, got, unit);
        findings.wrong(
                path,
                number ? NUMBER.key : key,
                "got " + shown(path, got) + ", expected " + inWords + (unit.isEmpty() ? "" : ", in " + unit)
                        + (written.isEmpty() ? "" : ": write " + written));
    }

    private String unit(String path) {
        if (this != NUMBER && this != WHOLE_NUMBER) {
            return "";
        }
        return UNITS.entrySet().stream()
                .filter(unit -> path.endsWith(unit.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    private static String shown(String path, JsonNode got) {
        if (got.isObject()) {
            return "an object";
        }
        if (got.isArray()) {
            return "a list";
        }
        if (HIDDEN.matcher(path).matches() && !got.isNull()) {
            return got.isTextual() ? "text" : got.isNumber() ? "a number" : "a boolean";
        }
        String text = got.toString();
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX - 3) + "...";
    }

    /** The correct spelling of the same value; empty if it is not clear. */
    private String written(String path, JsonNode got, String unit) {
        if (this == TEXT) {
            return !got.isValueNode() || got.isNull() || HIDDEN.matcher(path).matches() ? "" : '"' + got.asText() + '"';
        }
        if (!got.isTextual()) {
            return "";
        }
        String text = got.textValue().strip().toLowerCase(Locale.ROOT);
        if (this == FLAG) {
            return text.equals("true") || text.equals("false") ? text : "";
        }
        return this == NUMBER || this == WHOLE_NUMBER ? number(text, path, unit) : "";
    }

    private String number(String text, String path, String unit) {
        Matcher matcher = QUANTITY.matcher(text);
        if (!matcher.matches()) {
            return "";
        }
        String suffix = matcher.group(2);
        BigDecimal factor = switch (suffix.isEmpty() ? "" : unit) {
            case "MiB" -> MEBIBYTES.get(suffix.replaceFirst("(?<=.)i?b$", ""));
            case "GiB" -> suffix.matches("gi?b?") ? BigDecimal.ONE : null;
            case "seconds" -> SECONDS.get(suffix);
            default ->
                suffix.isEmpty()
                        ? BigDecimal.ONE
                        : suffix.equals("m") && path.endsWith("/cpus") ? new BigDecimal("0.001") : null;
        };
        if (factor == null) {
            return "";
        }
        BigDecimal number = new BigDecimal(matcher.group(1)).multiply(factor).stripTrailingZeros();
        return this == WHOLE_NUMBER && number.scale() > 0 ? "" : number.toPlainString();
    }
}
