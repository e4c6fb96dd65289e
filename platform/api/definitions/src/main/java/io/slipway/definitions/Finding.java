package io.slipway.definitions;

import io.slipway.yaml.Place;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mistake in a file.
 *
 * @param line counted from 1; 0 for the whole file
 * @param error false for a warning
 * @param path of the field as the file has it, such as {@code /healthChecks(0)/path}; may be empty
 */
public record Finding(String file, int line, boolean error, String message, Code code, String path) {
    private static final Pattern PLACED = Pattern.compile("(.+?):([0-9]{1,9})(?::[0-9]+)?: (.*)", Pattern.DOTALL);

    /** The kind of mistake. */
    public enum Code implements io.slipway.runtime.codes.Code {
        /** There is no field with this name. */
        UNKNOWN_FIELD,
        /** The cluster accepts it, but does not do what it seems to say. */
        INEFFECTIVE,
        WRONG_TYPE,
        MISSING_FIELD,
        /** A short field cannot be translated, or contradicts the long form. */
        SHORT_FORM,
        /** It breaks a rule of the masters or a policy. */
        REFUSED,
        /** A local file that it names cannot be included. */
        LOCAL_FILE,
        /** Any other, such as a mistake in the syntax. */
        OTHER;
    }

    /** One of no particular kind or field. */
    public Finding(String file, int line, boolean error, String message) {
        this(file, line, error, message, Code.OTHER, "");
    }

    /** From a message that may begin with a file and a line. */
    public static Finding parse(String file, boolean error, String text) {
        Matcher placed = PLACED.matcher(text);
        return !text.startsWith(file + ": ") && placed.matches()
                ? new Finding(placed.group(1), Integer.parseInt(placed.group(2)), error, placed.group(3))
                : new Finding(file, 0, error, text.replaceFirst("^" + Pattern.quote(file + ": "), ""));
    }

    /** @param place a file, which a colon and a line may follow */
    public static Finding at(String place, Code code, String path, String message) {
        Finding placed = parse(place.replaceFirst(":[0-9]{1,9}$", ""), true, place + ": ");
        return new Finding(placed.file, placed.line, true, message, code, path);
    }

    /** The same as a warning. */
    public Finding warning() {
        return new Finding(file, line, false, message, code, path);
    }

    /** With its file and line. */
    public String placed() {
        return new Place(file, line) + ": " + message;
    }

    /** As compilers print it, so that editors and builds find the line. */
    public String inWords() {
        return new Place(file, line) + (error ? ": error: " : ": warning: ") + message;
    }
}
