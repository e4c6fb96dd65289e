package io.slipway.compose.file;

import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces <code>$NAME</code>, <code>${NAME}</code>, its forms with defaults and errors, and <code>$$</code>.
 */
public final class Interpolation {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern BRACED = Pattern.compile("([A-Za-z_]\\w*)(?:(:?)([-+?])(.*))?", Pattern.DOTALL);
    private static final int DEPTH_MAX = 50;

    /** A few lines whose variables use each other can stand for gigabytes. */
    private static final int INSERTED_MIB_MAX = 16;

    private final Map<String, String> variables;
    private final Notes notes;
    private long inserted;

    /** For one file. */
    public Interpolation(Map<String, String> variables, Notes notes) {
        this.variables = variables;
        this.notes = notes;
    }

    Yaml apply(Yaml document) {
        return document.mapScalars(value -> value.text().contains("$")
                ? notes.attempt(() -> value.withText(fill(value.text(), value)), () -> notes.incomplete(value))
                : value);
    }

    /** Replaces the variables in one text. */
    public String fill(String text, Yaml at) {
        return replace(text, at, expression -> value(expression, at));
    }

    /**
     * One use of a variable.
     *
     * @param operator {@code -}, {@code +}, {@code ?}, or empty
     * @param word what follows the operator, as it is written
     */
    public record Reference(String name, String operator, String word) {}

    /** The variables that a scalar uses, also within defaults. */
    public static List<Reference> references(Yaml scalar) {
        List<Reference> found = new ArrayList<>();
        String _ = replace(scalar.text(), scalar, expression -> {
            Matcher parts = parts(expression, scalar);
            String word = Objects.requireNonNullElse(parts.group(4), "");
            found.add(new Reference(parts.group(1), Objects.requireNonNullElse(parts.group(3), ""), word));
            found.addAll(references(scalar.withText(word)));
            return "";
        });
        return found;
    }

    private static String replace(String text, Yaml at, UnaryOperator<String> value) {
        StringBuilder filled = new StringBuilder();
        Matcher name = NAME.matcher(text);
        int done = 0;
        for (int sign = text.indexOf('$'); sign >= 0; sign = text.indexOf('$', done)) {
            filled.append(text, done, sign);
            if (text.startsWith("${", sign)) {
                done = closingBrace(text, sign, at) + 1;
                filled.append(value.apply(text.substring(sign + 2, done - 1)));
            } else if (name.region(sign + 1, text.length()).lookingAt()) {
                done = name.end();
                filled.append(value.apply(name.group()));
            } else {
                done = sign + (text.startsWith("$$", sign) ? 2 : 1);
                filled.append('$');
            }
        }
        return filled.append(text, done, text.length()).toString();
    }

    private static int closingBrace(String text, int from, Yaml at) {
        int depth = 0;
        for (int i = from; i < text.length() && depth < DEPTH_MAX; i++) {
            if (text.charAt(i) == '{') {
                depth++;
            } else if (text.charAt(i) == '}' && --depth == 0) {
                return i;
            }
        }
        throw at.wrong("a ${ is not closed; write $$ for a dollar sign");
    }

    private static Matcher parts(String expression, Yaml at) {
        Matcher parts = BRACED.matcher(expression);
        if (!parts.matches()) {
            throw at.wrong("${" + expression + "} is not a variable; write ${NAME:-default}, or $$ for a dollar sign");
        }
        return parts;
    }

    private String value(String expression, Yaml at) {
        Matcher parts = parts(expression, at);
        String name = parts.group(1);
        String value = variables.getOrDefault(name, "");
        boolean set = ":".equals(parts.group(2)) ? !value.isEmpty() : variables.containsKey(name);
        String operator = Objects.requireNonNullElse(parts.group(3), "");
        if (operator.equals(set ? "+" : "-")) {
            return fill(parts.group(4), at);
        }
        if (!set && operator.equals("?")) {
            throw at.wrong("the variable " + name + " needs a value"
                    + (parts.group(4).isEmpty() ? "" : " (" + fill(parts.group(4), at) + ")")
                    + "; set it in .env or with --var");
        }
        if (!set && operator.isEmpty()) {
            throw at.wrong("the variable " + name + " is not set; set it in .env or with --var, write ${" + name
                    + ":-} if it may be empty, or $$ for a dollar sign");
        }
        inserted += value.length();
        if (inserted > INSERTED_MIB_MAX << 20) {
            throw at.wrong("with " + name + " the variables add more than " + INSERTED_MIB_MAX
                    + " MiB to this file; put large values into mounted files");
        }
        return value;
    }
}
