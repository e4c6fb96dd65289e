package io.slipway.universe.spark.task;

import java.util.List;
import java.util.stream.Collectors;

/** Writes text for {@code /bin/sh}. */
final class Shell {
    private Shell() {}

    /** One word, whatever it contains. */
    static String quoted(String text) {
        return text.matches("[A-Za-z0-9@%+=:,./_-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    static String words(List<String> texts) {
        return texts.stream().map(Shell::quoted).collect(Collectors.joining(" "));
    }
}
