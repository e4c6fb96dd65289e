package io.slipway.pipeline.timeseries.settings;

import java.util.List;

/** The settings of a program are invalid. */
public final class SettingsException extends RuntimeException {
    private final List<String> problems;

    /** @param problems each with its cause and its remedy */
    public SettingsException(List<String> problems) {
        super(String.join("; ", problems));
        this.problems = List.copyOf(problems);
    }

    /** The problems, each with the setting, its value, and what was expected. */
    public List<String> problems() {
        return problems;
    }
}
