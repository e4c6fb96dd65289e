package io.slipway.runtime.config;

import java.util.ArrayList;
import java.util.List;

/** Collects the problems of a configuration, to report all of them at once. */
public final class Problems {
    private final List<String> messages = new ArrayList<>();

    /** Adds a problem: what is wrong, the value, and what was expected. */
    public void add(String message) {
        messages.add(message);
    }

    /** Adds {@code message} if {@code ok} is false. */
    public void check(boolean ok, String message) {
        if (!ok) {
            add(message);
        }
    }

    /** The problems so far. */
    public List<String> messages() {
        return List.copyOf(messages);
    }

    /** @throws ConfigException with all problems, if there are any */
    public void throwIfAny() {
        if (!messages.isEmpty()) {
            throw new ConfigException(messages);
        }
    }
}
