package io.slipway.definitions.comparison;

import io.slipway.marathonapi.ReleaseLabels;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Where a version comes from. It is stored in labels of the app. Pure.
 *
 * @param commit the git commit
 * @param buildUrl the URL of the build that released it
 * @param artifactSha256 the SHA-256 of the build artifact, in hexadecimal
 */
public record BuildInfo(Optional<String> commit, Optional<String> buildUrl, Optional<String> artifactSha256) {
    /** That of a release without a build. */
    public static final BuildInfo NONE = of(Map.of());

    /** Reads the labels of a version. */
    public static BuildInfo of(Map<String, String> labels) {
        return new BuildInfo(
                Optional.ofNullable(labels.get(ReleaseLabels.COMMIT)),
                Optional.ofNullable(labels.get(ReleaseLabels.BUILD)),
                Optional.ofNullable(labels.get(ReleaseLabels.ARTIFACT)));
    }

    /** The labels for the known values. */
    public Map<String, String> labels() {
        return named(ReleaseLabels.COMMIT, ReleaseLabels.BUILD, ReleaseLabels.ARTIFACT);
    }

    /** The same values as variables for a definition, with the names that Jenkins uses. */
    public Map<String, String> variables() {
        return named("GIT_COMMIT", "BUILD_URL", "ARTIFACT_SHA256");
    }

    private Map<String, String> named(String commitName, String buildName, String artifactName) {
        Map<String, String> named = new LinkedHashMap<>();
        commit.ifPresent(value -> named.put(commitName, value));
        buildUrl.ifPresent(value -> named.put(buildName, value));
        artifactSha256.ifPresent(value -> named.put(artifactName, value));
        return named;
    }

    /** A summary in one line; empty if nothing is known. */
    public String describe() {
        StringBuilder text = new StringBuilder();
        commit.ifPresent(value -> text.append(", commit ").append(shortened(value)));
        buildUrl.ifPresent(value -> text.append(", build ").append(value));
        artifactSha256.ifPresent(value -> text.append(", artifact sha256 ").append(shortened(value)));
        return text.isEmpty() ? "" : text.substring(2);
    }

    /** The first digits of a commit or digest. */
    public static String shortened(String hex) {
        return hex.matches("[0-9a-fA-F]{13,}") ? hex.substring(0, 12) : hex;
    }
}
