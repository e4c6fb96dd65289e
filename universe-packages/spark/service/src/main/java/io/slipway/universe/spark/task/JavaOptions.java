package io.slipway.universe.spark.task;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Options of the JVM. */
final class JavaOptions {
    /** What Spark needs on Java 17 and later, as its class {@code JavaModuleOptions} has it. */
    static final List<String> SPARK = read();

    private JavaOptions() {}

    private static List<String> read() {
        try (InputStream in = JavaOptions.class.getResourceAsStream("java.options")) {
            if (in == null) {
                throw new IOException("java.options is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Splits options as a shell does: at spaces outside of quotes; a backslash keeps the next character.
     *
     * @throws IllegalArgumentException if a quote is not closed
     */
    static List<String> split(String name, String text) {
        List<String> options = new ArrayList<>();
        StringBuilder option = new StringBuilder();
        char quote = 0;
        boolean started = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote == 0 && Character.isWhitespace(c)) {
                if (started) {
                    options.add(option.toString());
                    option.setLength(0);
                    started = false;
                }
                continue;
            }
            started = true;
            if (c == '\\' && quote != '\'' && i + 1 < text.length()) {
                option.append(text.charAt(++i));
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (c == quote) {
                quote = 0;
            } else {
                option.append(c);
            }
        }
        if (quote != 0) {
            throw new IllegalArgumentException(name + " has a quote " + quote + " that is not closed: " + text);
        }
        if (started) {
            options.add(option.toString());
        }
        return options;
    }
}
