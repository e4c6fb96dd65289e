package io.slipway.mesosapi;

import io.slipway.resources.Resources;
import org.jspecify.annotations.Nullable;

/**
 * An operation that changes what resources of an agent are, and not who uses them.
 *
 * @param resources the reserved resources, or the volumes, as in Mesos' message for the type
 * @param more for GROW_VOLUME the disk to add, for SHRINK_VOLUME the size to subtract; otherwise empty
 * @param id with one, the framework gets the result as an event
 */
public record Conversion(
        Type type,
        Resources resources,
        Resources more,
        @Nullable String id) implements Call.Operation {
    /** Named as in Mesos. */
    public enum Type {
        RESERVE,
        UNRESERVE,
        CREATE,
        DESTROY,
        GROW_VOLUME,
        SHRINK_VOLUME
    }

    /** One without an id that changes no size. */
    public Conversion(Type type, Resources resources) {
        this(type, resources, Resources.EMPTY, null);
    }
}
