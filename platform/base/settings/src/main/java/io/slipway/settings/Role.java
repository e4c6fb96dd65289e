package io.slipway.settings;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Setting;
import io.slipway.runtime.config.Source;
import io.slipway.runtime.config.Values;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The role of a process in a cluster. */
public enum Role {
    /** Manages the cluster and serves the front door. */
    MASTER,
    /** Runs tasks. */
    AGENT;

    /** The settings of this role, in the order of the documentation. */
    public List<Setting<?>> settings() {
        return this == MASTER ? MasterKeys.ALL : AgentKeys.ALL;
    }

    /** The name in configuration and commands. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Reads the configuration.
     *
     * @throws ConfigException with all problems
     */
    public Values read(List<Source> sources) {
        Values values = Values.read(settings(), sources);
        values.get(CommonKeys.ROLE).filter(configured -> configured != this).ifPresent(other -> {
            throw new ConfigException(List.of("role = " + other.word() + ": this is a configuration for another role;"
                    + " expected " + word() + ", or start 'slipway " + other.word() + "'"));
        });
        return values;
    }

    /** The message for an unknown setting, with the most similar one; empty if the setting exists. */
    public Optional<String> unknown(String key) {
        List<String> known = settings().stream().map(Setting::key).toList();
        return known.contains(key) ? Optional.empty() : Optional.of(Values.unknown(key, known));
    }

    /**
     * The message for an invalid value, with what is expected; empty if the value is valid.
     *
     * @param key an existing setting
     */
    public Optional<String> refusal(String key, String text) {
        return settings().stream()
                .filter(setting -> setting.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no setting '" + key + "'"))
                .refusal(text);
    }
}
