package io.slipway.universe.discovery;

import io.slipway.runtime.config.Problems;
import java.util.Map;

/** Reads a program's settings from its environment and collects all problems. Not thread-safe. */
public final class TaskSettings {
    private final Map<String, String> environment;
    private final Problems problems = new Problems();

    /** @param environment the process's variables */
    public TaskSettings(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /** The value. If it is missing: a problem, and an empty text. */
    public String required(String name) {
        String value = text(name, "");
        problems.check(!value.isEmpty(), name + " is not set: this program runs as a task of Slipway, which sets it");
        return value;
    }

    /** The value, or {@code fallback} if it is missing or blank. */
    public String text(String name, String fallback) {
        String value = environment.getOrDefault(name, "");
        return value.isBlank() ? fallback : value.strip();
    }

    /**
     * The number, or {@code fallback} if it is missing. A problem if it is not a number from {@code min} to
     * {@code max}.
     */
    public int number(String name, int fallback, int min, int max) {
        String value = text(name, Integer.toString(fallback));
        if (value.matches("-?[0-9]{1,9}")) {
            int number = Integer.parseInt(value);
            if (number >= min && number <= max) {
                return number;
            }
        }
        problems.add(name + " is '" + value + "', expected a whole number from " + min + " to " + max);
        return fallback;
    }

    /** The port that the scheduler assigned under this name. */
    public int port(String name) {
        String value = required("PORT_" + name);
        return value.isEmpty() ? 0 : number("PORT_" + name, 0, 1, 65535);
    }

    /** @throws io.slipway.runtime.config.ConfigException with all problems */
    public void throwIfAny() {
        problems.throwIfAny();
    }
}
