package io.slipway.resources;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What tells resources of the same name and role apart. Quantities are only added up if their traits are equal.
 *
 * @param disk the further disk that it is on; null for the disk of the agent's work folder, and other resources
 * @param reservation null unless it was reserved for its role at run time
 * @param claim null unless a framework keeps it for one of its tasks
 * @param volume null unless it is a persistent volume
 * @see <a href="https://mesos.apache.org/documentation/latest/reservation/">Mesos: reservation</a>
 */
public record Traits(
        @Nullable Disk disk,
        @Nullable Reservation reservation,
        @Nullable Claim claim,
        @Nullable Volume volume) implements Comparable<Traits> {
    /** Those of most resources. */
    public static final Traits NONE = new Traits(null, null, null, null);

    private static final Comparator<Traits> ORDER = Comparator.comparing(
                    Traits::disk,
                    Comparator.nullsFirst(Comparator.comparing(Disk::root).thenComparing(Disk::type)))
            .thenComparing(Traits::reservation, Comparator.nullsFirst(Reservation::compare))
            .thenComparing(
                    Traits::claim,
                    Comparator.nullsFirst(Comparator.comparing(Claim::framework)
                            .thenComparing(Claim::role)
                            .thenComparing(Claim::name)))
            .thenComparing(Traits::volume, Comparator.nullsFirst(Comparator.comparing(Volume::id)));

    /**
     * A folder of an agent for persistent volumes.
     *
     * @param root its absolute path
     */
    public record Disk(Type type, String root) {
        /** Volumes share a disk of the type PATH. One of the type MOUNT is only used as a whole. */
        public enum Type {
            PATH,
            MOUNT
        }

        /** @throws IllegalArgumentException if the root is not absolute */
        public Disk {
            if (!root.startsWith("/")) {
                throw new IllegalArgumentException("the root of a disk must be an absolute path, got '" + root + "'");
            }
        }
    }

    /** A dynamic reservation. The principal is empty if none was given. */
    public record Reservation(String principal, Map<String, String> labels) {
        /** Copies and sorts the labels. */
        public Reservation {
            labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
        }

        private static int compare(Reservation one, Reservation other) {
            return Arrays.compare(one.texts(), other.texts());
        }

        private String[] texts() {
            return Stream.concat(
                            Stream.of(principal),
                            labels.entrySet().stream().flatMap(label -> Stream.of(label.getKey(), label.getValue())))
                    .toArray(String[]::new);
        }
    }

    /**
     * A reservation for one framework. Unlike a {@link Reservation} it keeps the role of the resource, so the role
     * {@code *} can have it too, and no other framework is offered it.
     *
     * @param role the role to which it is offered, and for whose quota it counts
     * @param name what the framework keeps it for
     */
    public record Claim(String framework, String role, String name) {

        /** The name without its last word. Slipway 0.1.0 ended the names of claims with the sizes of their volumes. */
        public String stem() {
            return name.substring(0, Math.max(0, name.lastIndexOf(' ')));
        }

        /** Whether this is its name or its {@link #stem}. */
        public boolean isNamed(String wanted) {
            return name.equals(wanted) || stem().equals(wanted);
        }
    }

    /**
     * A persistent volume. Only its id counts for equality, because each task may give it another path.
     *
     * @param folder what separates its data on the agent from that of other volumes with this id; empty for one that
     *     belongs to a framework
     */
    public record Volume(String id, String principal, String containerPath, String folder) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Volume volume && id.equals(volume.id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    /** Whether there are none. */
    public boolean isNone() {
        return disk == null && !isDynamic();
    }

    /** Whether an operation gave them, and not the agent's settings alone. */
    public boolean isDynamic() {
        return reservation != null || claim != null || volume != null;
    }

    /** Whether the resource can only be used as a whole. */
    public boolean isIndivisible() {
        return volume != null || (disk != null && disk.type == Disk.Type.MOUNT);
    }

    public Traits withReservation(@Nullable Reservation other) {
        return new Traits(disk, other, claim, volume);
    }

    public Traits withClaim(@Nullable Claim other) {
        return new Traits(disk, reservation, other, volume);
    }

    public Traits withVolume(@Nullable Volume other) {
        return new Traits(disk, reservation, claim, other);
    }

    @Override
    public int compareTo(Traits other) {
        return isNone() && other.isNone() ? 0 : ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return (disk == null ? "" : "[" + disk.type + ":" + disk.root + "]")
                + (reservation == null
                        ? ""
                        : "[reserved" + (reservation.labels.isEmpty() ? "" : reservation.labels) + "]")
                + (claim == null ? "" : "[for " + claim.name + "]")
                + (volume == null ? "" : "[volume " + volume.id + "]");
    }
}
