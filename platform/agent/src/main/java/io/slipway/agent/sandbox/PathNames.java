package io.slipway.agent.sandbox;

import io.slipway.runtime.files.Sha256;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Converts ids that others choose to names of folders. */
public final class PathNames {
    private static final String PLAIN = "-_.#@+=,~";
    private static final int MAX_BYTES = 255;
    private static final int HASH_LENGTH = 32;

    /** Precedes the hash in a shortened name. Other names never have a dash after a percent sign. */
    private static final String CUT = "%-";

    private PathNames() {}

    /**
     * {@code text} as the name of one folder: letters, digits and a few other characters stay, the rest becomes {@code
     * %XX}. Different texts get different names.
     *
     * @throws IllegalArgumentException when the name would be longer than file systems allow
     */
    public static String encode(String text) {
        String name = escaped(text);
        if (name.length() > MAX_BYTES || name.length() == 0) {
            throw new IllegalArgumentException(
                    "'" + text + "' cannot name a folder: expected 1 to " + MAX_BYTES + " bytes");
        }
        return name;
    }

    /**
     * The same, but a name that is too long ends in a hash of the whole. The id of a task contains the id of its app,
     * and gets longer with each task that replaces another.
     */
    public static String fit(String text) {
        return text.isEmpty() ? encode(text) : shortened(escaped(text));
    }

    /** {@code name}, shortened in the same way if it is longer than file systems allow. */
    public static String shortened(String name) {
        if (name.length() <= MAX_BYTES) {
            return name;
        }
        String hash = Sha256.of(name).substring(0, HASH_LENGTH);
        return name.substring(0, MAX_BYTES - CUT.length() - hash.length()) + CUT + hash;
    }

    /** The text of a name; empty if it was shortened. */
    public static Optional<String> decode(String name) {
        return name.matches(".*%(?![0-9A-F]{2}).*")
                ? Optional.empty()
                : Optional.of(URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    private static String escaped(String text) {
        StringBuilder name = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xFF);
            boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
            boolean leadingDot = c == '.' && name.length() == 0;
            if ((letter || PLAIN.indexOf(c) >= 0) && !leadingDot) {
                name.append(c);
            } else {
                name.append(String.format("%%%02X", (int) c));
            }
        }
        return name.toString();
    }
}
