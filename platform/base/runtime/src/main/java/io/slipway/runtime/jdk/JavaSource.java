package io.slipway.runtime.jdk;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where archives of Java come from.
 *
 * @param base ends in a slash
 */
public record JavaSource(Kind kind, URI base) {
    /** The forms that {@link #parse} reads. */
    public static final String EXPECTED = "adoptium, none, or the URL or absolute path of a folder";

    /** The text for Eclipse Temurin from Adoptium. */
    public static final String DEFAULT = "adoptium";

    /** How a source lists its archives. */
    public enum Kind {
        /** Version 3 of Adoptium's API. */
        ADOPTIUM,
        /** A file {@code SHA256SUMS} beside the archives. */
        FOLDER
    }

    /**
     * Reads a setting; {@code none} is empty.
     *
     * @throws IllegalArgumentException unless the text is as {@link #EXPECTED}
     */
    public static Optional<JavaSource> parse(String text) {
        if (text.equals("none")) {
            return Optional.empty();
        }
        if (text.equals(DEFAULT)) {
            return Optional.of(new JavaSource(Kind.ADOPTIUM, URI.create("https://api.adoptium.net/")));
        }
        String address = text.startsWith("/") ? Path.of(text).toUri().toString() : text;
        URI base = URI.create(address.endsWith("/") ? address : address + "/");
        boolean web = address.matches("https?://[^?#]+") && base.getHost() != null;
        if (!web && !address.matches("file:///[^?#]*")) {
            throw new IllegalArgumentException();
        }
        return Optional.of(new JavaSource(Kind.FOLDER, base));
    }

    /** The address of the list that has the archive of {@code build} with its checksum. */
    public URI index(JavaBuild build) {
        return base.resolve(
                kind == Kind.FOLDER
                        ? "SHA256SUMS"
                        : "v3/assets/latest/" + build.major() + "/hotspot?architecture=" + build.architecture()
                                + "&image_type=jdk&os=" + build.os() + "&vendor=eclipse");
    }

    /** The address without a password. */
    @Override
    public String toString() {
        String user = base.getRawUserInfo();
        return user == null ? base.toString() : base.toString().replace(user + "@", "");
    }
}
