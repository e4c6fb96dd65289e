package io.slipway.folders.ledger;

import io.slipway.marathonapi.PathId;
import java.util.Comparator;
import java.util.Optional;

/**
 * An object of the cluster that files can describe.
 *
 * @param kind such as {@code app} or {@code secret}
 */
public record ObjectKey(String kind, String id) implements Comparable<ObjectKey> {
    private static final Comparator<ObjectKey> ORDER =
            Comparator.comparing(ObjectKey::kind).thenComparing(ObjectKey::id);

    /** The path whose developers may change it; empty if its id does not tell. */
    public Optional<PathId> path() {
        return switch (kind) {
            case "receiver", "trust" -> Optional.empty();
            case "account", "quota", "backups" -> Optional.of(PathId.ROOT);
            case "job" -> Optional.of(PathId.absolute(id.replace('.', '/')));
            default -> Optional.of(PathId.absolute(id));
        };
    }

    /** Whether it is at or below a path. */
    public boolean isWithin(PathId group) {
        return path().filter(path -> path.isWithin(group)).isPresent();
    }

    @Override
    public int compareTo(ObjectKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "the " + kind + " " + id;
    }
}
