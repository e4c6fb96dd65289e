package io.slipway.universe.controller;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plugins for pipelines, in versions that fit together. Jenkins starts without them if they cannot be had. */
final class PinnedPlugins {
    /** File in a home that was created with the mode {@code auto} and has not got the plugins yet. */
    private static final String PENDING = ".slipway-plugins-pending";

    /** File in a home with the list that its plugins were last updated to. */
    private static final String APPLIED = ".slipway-plugins-applied";

    private static final int NAMED = 5;

    private PinnedPlugins() {}

    /** All of them, as {@code name:version}. */
    static List<String> all() throws IOException {
        return lines("pipeline-plugins.txt");
    }

    /** Those without which the jobs of repositories cannot be made. */
    static List<String> forRepositories() throws IOException {
        return Stream.concat(all().stream(), lines("repository-plugins.txt").stream())
                .toList();
    }

    /** The known SHA-256 by {@code name:version}. */
    static Map<String, String> checksums() throws IOException {
        return lines("plugins.sha256").stream()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(parts -> parts[1], parts -> parts[0]));
    }

    private static List<String> lines(String resource) throws IOException {
        try (InputStream in = PinnedPlugins.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    /**
     * Installs them if the mode wants it: {@code always}, {@code never}, or {@code auto}: once, into a new home.
     *
     * @return for users, what is missing and why; empty if nothing is
     */
    static String install(ControllerSettings settings, Path home, boolean isNew, Plugins plugins) throws IOException {
        String mode = settings.pinnedPlugins();
        Path pending = home.resolve(PENDING);
        if (mode.equals("auto") && isNew) {
            WholeFile.replace(pending, "");
        }
        if (mode.equals("always") || (mode.equals("auto") && Files.exists(pending))) {
            try {
                plugins.install(all());
            } catch (ControllerException | IOException e) {
                return "The plugins for pipelines are not installed: " + e.getMessage()
                        + ". The next start tries again, unless the option plugins.pinned is never. Missing: "
                        + few(plugins.missing(all()));
            }
            Files.deleteIfExists(pending);
        }
        return mode.equals("auto") ? update(home, plugins) : "";
    }

    private static String few(List<String> missing) {
        return String.join(" ", missing.subList(0, Math.min(NAMED, missing.size())))
                + (missing.size() > NAMED ? " and " + (missing.size() - NAMED) + " more" : "");
    }

    /** Updates those that the home has. Once for each list, so that users can go back to an older version. */
    private static String update(Path home, Plugins plugins) throws IOException {
        Path applied = home.resolve(APPLIED);
        if (Files.exists(applied) && Files.readAllLines(applied).equals(all())) {
            return "";
        }
        try {
            plugins.install(plugins.missing(plugins.present(all())));
        } catch (ControllerException | IOException e) {
            return "The plugins for pipelines are not updated, and may lack security fixes: " + e.getMessage()
                    + ". The next start tries again, unless the option plugins.pinned is never.";
        }
        WholeFile.replace(applied, String.join("\n", all()));
        return "";
    }
}
