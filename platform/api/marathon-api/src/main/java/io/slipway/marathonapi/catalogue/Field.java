package io.slipway.marathonapi.catalogue;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A field of an object in a definition.
 *
 * @param usual its defaults, in the notation of {@code fields.txt}
 * @param meaning sentences in Markdown
 * @param isAdded whether Slipway adds it to the API of Marathon or Metronome
 * @param isOfResponses whether only responses have it. Many clients send it back, and it is ignored then
 */
public record Field(
        String name, Use use, Shape shape, String usual, String meaning, boolean isAdded, boolean isOfResponses) {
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

    /** The value of a field that is left out. It must have a default. */
    public String fallback() {
        int end = usual.indexOf(" or ");
        if (usual.isEmpty() || isRequired() || isChosen()) {
            throw new IllegalStateException(name + " has no default in fields.txt");
        }
        return end < 0 ? usual : usual.substring(0, end);
    }

    /** The {@link #fallback} of a numeric field. */
    public double number() {
        return Double.parseDouble(fallback());
    }

    /** The name of the object that it is, or is a list of; otherwise null. */
    public @Nullable String object() {
        return object(shape);
    }

    private static @Nullable String object(Shape shape) {
        for (Shape form : shape instanceof Shape.ListOf list ? list.item().forms() : shape.forms()) {
            if (form instanceof Shape.Struct struct) {
                return struct.name();
            }
        }
        return null;
    }
}
