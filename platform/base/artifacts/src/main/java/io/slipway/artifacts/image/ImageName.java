package io.slipway.artifacts.image;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The complete name of a container image. {@code nginx} is {@code docker.io/library/nginx:latest}.
 *
 * @param registry host, possibly with a port
 * @param version a tag, or a digest such as {@code sha256:4c0f...}
 * @see <a href="https://pkg.go.dev/github.com/distribution/reference">the grammar of references</a>
 */
public record ImageName(String registry, String repository, String version) {
    /** The registry of names without one. */
    public static final String DOCKER_HUB = "docker.io";

    private static final int MAX_LENGTH = 512;
    private static final String PART = "[a-z0-9]++(?:(?:[._]|__|-++)[a-z0-9]++)*+";
    private static final Pattern HOST = Pattern.compile("(?:[A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9a-fA-F:]+])(?::[0-9]+)?");
    private static final Pattern PATH =
            Pattern.compile("(" + PART + "(?:/" + PART + ")*+)(?::(\\w[\\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?");

    /** @throws IllegalArgumentException if it is not a name; the message is for users */
    public static ImageName parse(String text) {
        return find(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not the name of an image; expected"
                        + " [REGISTRY/]NAME[:TAG][@sha256:DIGEST] with a name in lower case, such as nginx:1.27"));
    }

    /** Empty if it is not a name. */
    public static Optional<ImageName> find(String text) {
        String first = text.substring(0, Math.max(0, text.indexOf('/')));
        boolean hasRegistry = first.contains(".") || first.contains(":") || first.equals("localhost");
        Matcher path = PATH.matcher(hasRegistry ? text.substring(first.length() + 1) : text);
        if (text.length() > MAX_LENGTH
                || !path.matches()
                || (hasRegistry && !HOST.matcher(first).matches())) {
            return Optional.empty();
        }
        String registry = hasRegistry ? registry(first) : DOCKER_HUB;
        boolean official = registry.equals(DOCKER_HUB) && !path.group(1).contains("/");
        String tag = path.group(2) == null ? "latest" : path.group(2);
        return Optional.of(new ImageName(
                registry, (official ? "library/" : "") + path.group(1), path.group(3) == null ? tag : path.group(3)));
    }

    /** Docker Hub has several host names. */
    static String registry(String host) {
        return host.equals("index.docker.io") || host.equals("registry-1.docker.io") ? DOCKER_HUB : host;
    }

    /** Whether the version is a digest. */
    public boolean hasDigest() {
        return version.contains(":");
    }

    /** The name that the image has after it was loaded from an archive: engines only know digests of what they pull. */
    public ImageName asLoaded() {
        return new ImageName(registry, repository, version.replace(':', '-'));
    }

    @Override
    public String toString() {
        return registry + "/" + repository + (hasDigest() ? "@" : ":") + version;
    }
}
