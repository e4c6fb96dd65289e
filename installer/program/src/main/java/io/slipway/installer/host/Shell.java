package io.slipway.installer.host;

import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes and loads scripts for {@code sh}. */
public final class Shell {
    private Shell() {}

    /** Lines that export these variables. */
    public static String exports(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(one -> "export " + one.getKey() + "=" + ShellQuote.always(one.getValue()) + "\n")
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
