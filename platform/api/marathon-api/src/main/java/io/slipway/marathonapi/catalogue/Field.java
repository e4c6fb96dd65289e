package io.slipway.marathonapi.catalogue;

import java.util.List;

/**
 * A field of an object in a definition.
 *
 * @param usual its defaults, in the notation of {@code fields.txt}
 * @param meaning sentences in Markdown
 */
public record Field(String name, Use use, Shape shape, String usual, String meaning) {
    /** Who writes and reads it. */
    public enum Use {
        /** The API reads it. */
        ORDINARY,
        /** Only files have it. The command translates it. */
        SHORT,
        /** It is accepted, but new files do not need it. */
        TOLERATED
    }

    public boolean isRequired() {
        return usual.equals("required");
    }

    /** Whether the cluster may fill in any value. */
    public boolean isChosen() {
        return usual.equals("chosen");
    }

    /** The values that the cluster may fill in. */
    public List<String> defaults() {
        return usual.isEmpty() || isRequired() || isChosen() ? List.of() : List.of(usual.split(" or "));
    }
}
