package io.slipway.pipeline.timeseries.settings;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one program: from a flag, else from an environment variable, else the default. {@code --a-b} is the
 * flag of {@code A_B}, {@code --port} that of {@code PORT0}. Problems are collected and reported by {@link #check};
 * until then an invalid setting has its default, so that all can be read first.
 */
public final class Settings {
    private static final String PORT = "PORT0";

    private final Map<String, String> environment;
    private final Map<String, String> flags = new LinkedHashMap<>();
    private final List<String> known = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** Reads the arguments and the environment of a process. */
    public Settings(String[] arguments, Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            if (!argument.startsWith("--")) {
                problems.add("unexpected argument '" + argument + "', expected --name VALUE");
                continue;
            }
            int equals = argument.indexOf('=');
            if (equals > 0) {
                flags.put(variable(argument.substring(2, equals)), argument.substring(equals + 1));
            } else if (i + 1 < arguments.length) {
                flags.put(variable(argument.substring(2)), arguments[++i]);
            } else {
                problems.add("flag " + argument + " has no value, expected " + argument + " VALUE");
            }
        }
    }

    /** An optional text. */
    public String text(String name, String fallback) {
        String given = given(name);
        return given == null ? fallback : given;
    }

    /** An optional password. A blank one is a problem, because it would switch a login off unnoticed. */
    public String password(String name) {
        return environment.containsKey(name) || flags.containsKey(name)
                ? required(name, "a password that is not blank")
                : "";
    }

    /** A required text. */
    public String required(String name, String expected) {
        String given = given(name);
        if (given == null) {
            problems.add(name + " (" + flag(name) + ") is not set, expected " + expected);
            return "";
        }
        return given;
    }

    /** A whole number from {@code min} to {@code max}. */
    public int number(String name, int fallback, int min, int max) {
        String given = given(name);
        if (given == null) {
            return fallback;
        }
        try {
            int number = Integer.parseInt(given);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below, like numbers out of range
        }
        problems.add(name + " is '" + given + "', expected a whole number from " + min + " to " + max);
        return fallback;
    }

    /** One of several words, converted by {@code read}. */
    public <T> T choice(String name, T fallback, Function<String, Optional<T>> read, String expected) {
        String given = given(name);
        if (given == null) {
            return fallback;
        }
        return read.apply(given).orElseGet(() -> {
            problems.add(name + " is '" + given + "', expected one of: " + expected);
            return fallback;
        });
    }

    /** A list separated by commas. Empty by default. */
    public List<String> list(String name) {
        return split(text(name, ""));
    }

    /** A required list of {@code host:port}, separated by commas. */
    public List<InetSocketAddress> addresses(String name) {
        var addresses = new ArrayList<InetSocketAddress>();
        for (String text : split(required(name, "host:port,host:port"))) {
            int colon = text.lastIndexOf(':');
            try {
                int port = Integer.parseInt(text.substring(colon + 1));
                if (colon > 0 && port > 0 && port < 65536) {
                    addresses.add(InetSocketAddress.createUnresolved(text.substring(0, colon), port));
                    continue;
                }
            } catch (NumberFormatException e) {
                // reported below
            }
            problems.add(name + " contains '" + text + "', expected host:port");
        }
        return addresses;
    }

    /** Adds the problem that {@code name} is {@code value} instead of {@code expected}. */
    public void problem(String name, String value, String expected) {
        problems.add(name + " is '" + value + "', expected " + expected);
    }

    /** @throws SettingsException with all problems, if there are any */
    public void check() {
        flags.keySet().stream()
                .filter(name -> !known.contains(name))
                .forEach(name -> problems.add("unknown flag " + flag(name) + ", expected one of "
                        + String.join(", ", known.stream().map(Settings::flag).toList())));
        if (!problems.isEmpty()) {
            throw new SettingsException(problems);
        }
    }

    private @Nullable String given(String name) {
        if (!known.contains(name)) {
            known.add(name);
        }
        String value = flags.getOrDefault(name, environment.get(name));
        return value == null || value.isBlank() ? null : value.strip();
    }

    private static List<String> split(String text) {
        return Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private static String variable(String flag) {
        return flag.equals("port") ? PORT : flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static String flag(String variable) {
        return variable.equals(PORT)
                ? "--port"
                : "--" + variable.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
