package io.slipway.testing;

import java.util.List;

/** The options with which the JVMs that a test starts need less processor time. The test runner chooses them. */
public final class JavaOptions {
    private JavaOptions() {}

    /** Returns them separated by spaces. Outside the runner, as in a benchmark, there are none. */
    public static String text() {
        return System.getenv().getOrDefault("SLIPWAY_TASK_JAVA_OPTS", "");
    }

    /** Returns them as arguments of {@code java}. */
    public static List<String> words() {
        return text().isBlank() ? List.of() : List.of(text().strip().split(" +"));
    }
}
