package io.slipway.artifacts.maven;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of Maven repositories.
 *
 * @param localRepository the resolver's folder for POMs and incomplete downloads; our own, never the user's
 * @param bundled the distribution's folder in Maven layout, used first and only for our own group; null: none
 * @param userSettings the user's {@code settings.xml}; null or missing: none
 * @param globalSettings that of the Maven installation; null or missing: none
 * @param securitySettings the file with the master password for encrypted passwords; null or missing: none
 * @param connect the time-out for connecting
 * @param stall the time-out without receiving a byte
 */
public record MavenConfig(
        Path localRepository,
        @Nullable Path bundled,
        @Nullable Path userSettings,
        @Nullable Path globalSettings,
        @Nullable Path securitySettings,
        Duration connect,
        Duration stall) {

    /** The settings files that Maven itself would read for this user, based on the process's variables and home. */
    public static MavenConfig ofUser(Path localRepository, @Nullable Path bundled, Map<String, String> env, Path home) {
        String installation = env.getOrDefault("MAVEN_HOME", env.get("M2_HOME"));
        Path maven = home.resolve(".m2");
        return new MavenConfig(
                localRepository,
                bundled,
                maven.resolve("settings.xml"),
                installation == null ? null : Path.of(installation, "conf", "settings.xml"),
                maven.resolve("settings-security.xml"),
                Duration.ofSeconds(15),
                Duration.ofMinutes(1));
    }

    static @Nullable Path present(@Nullable Path file) {
        return file != null && Files.isRegularFile(file) ? file : null;
    }
}
