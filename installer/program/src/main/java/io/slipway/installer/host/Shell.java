package io.slipway.installer.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Quotes text for {@code sh}. Pure. */
public final class Shell {
    private Shell() {}

    /** Quotes a text as one word. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Lines that export these variables. */
    public static String exports(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(one -> "export " + one.getKey() + "=" + quoted(one.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** A script next to a class. */
    public static String script(Class<?> beside, String name) {
        try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
