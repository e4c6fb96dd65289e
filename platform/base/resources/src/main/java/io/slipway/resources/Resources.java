package io.slipway.resources;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of resources with at most one entry for each name, role and traits, sorted by these. Equality is
 * by content. All arithmetic is exact.
 */
public final class Resources implements Iterable<Resource> {
    /** The role of unreserved resources. */
    public static final String UNRESERVED = "*";

    /** No resources. */
    public static final Resources EMPTY = new Resources(List.of());

    public static final String CPUS = "cpus";
    public static final String MEM = "mem";
    public static final String DISK = "disk";
    public static final String GPUS = "gpus";
    public static final String PORTS = "ports";

    private final List<Resource> entries;

    private Resources(List<Resource> entries) {
        this.entries = entries;
    }

    /** The sum of {@code resources}; entries with the same name and role are added up, empty ones removed. */
    public static Resources of(Resource... resources) {
        return of(List.of(resources));
    }

    /** The sum of {@code resources}; entries with the same name and role are added up, empty ones removed. */
    public static Resources of(Collection<Resource> resources) {
        TreeMap<Resource, Value> values = new TreeMap<>(Resources::order);
        for (Resource resource : resources) {
            values.merge(resource, resource.value(), (a, b) -> add(resource.name(), a, b));
        }
        return fromMap(values);
    }

    /** An unreserved scalar. */
    public static Resources scalar(String name, double amount) {
        return of(new Resource(name, UNRESERVED, Value.Scalar.of(amount)));
    }

    /** Unreserved cpus, mem (MiB) and disk (MiB). */
    public static Resources of(double cpus, double mem, double disk) {
        return scalar(CPUS, cpus).plus(scalar(MEM, mem)).plus(scalar(DISK, disk));
    }

    /** Unreserved ports. */
    public static Resources ports(Value.Ranges ranges) {
        return of(new Resource(PORTS, UNRESERVED, ranges));
    }

    /**
     * Parses the text form, such as {@code cpus:4;mem:2048;ports:[31000-32000];cpus(slave_public):1;bugs:{a,b}}.
     *
     * @throws IllegalArgumentException with the invalid part and what was expected
     */
    public static Resources parse(String text) {
        return ResourceText.parse(text);
    }

    /** The sum of both. */
    public Resources plus(Resources other) {
        if (entries.isEmpty()) {
            return other;
        }
        return combine(other, Resources::add);
    }

    /**
     * Subtracts {@code other}.
     *
     * @throws IllegalArgumentException if {@code other} is not contained in this
     */
    public Resources minus(Resources other) {
        if (!contains(other)) {
            throw new IllegalArgumentException("cannot subtract [" + other + "] from [" + this + "]");
        }
        return combine(other, Resources::subtract);
    }

    /**
     * Selects the amounts in {@code wanted} from these resources, reserved or not, but not from volumes or further
     * disks.
     *
     * @param wanted unreserved scalars
     * @throws IllegalArgumentException if there is less
     */
    public Resources take(Resources wanted) {
        List<Resource> taken = new ArrayList<>();
        for (Resource want : wanted) {
            long missing = wanted.milli(want.name());
            for (Resource resource : this) {
                if (missing > 0
                        && resource.name().equals(want.name())
                        && resource.traits().disk() == null
                        && resource.traits().volume() == null
                        && resource.value() instanceof Value.Scalar scalar) {
                    long part = Math.min(missing, scalar.milli());
                    taken.add(resource.with(new Value.Scalar(part)));
                    missing -= part;
                }
            }
            if (missing > 0) {
                throw new IllegalArgumentException("[" + this + "] has less than [" + wanted + "]");
            }
        }
        return of(taken);
    }

    /** Whether this contains every quantity of {@code other} for the same role and traits. */
    public boolean contains(Resources other) {
        for (Resource wanted : other) {
            Resource have = find(wanted);
            if (have == null || !covers(have.value(), wanted.value())) {
                return false;
            }
        }
        return true;
    }

    /** The entries with a name and role that match. */
    public Resources filter(Predicate<Resource> predicate) {
        return new Resources(entries.stream().filter(predicate).toList());
    }

    /** The resources reserved for {@code role}; {@link #UNRESERVED} returns the unreserved ones. */
    public Resources ofRole(String role) {
        return filter(resource -> resource.role().equals(role));
    }

    /** The same quantities with every role replaced by {@code role}. */
    public Resources withRole(String role) {
        return of(entries.stream()
                .map(resource -> new Resource(resource.name(), role, resource.value(), resource.traits()))
                .toList());
    }

    /** The same quantities without reservations: all entries of one name are added up under {@link #UNRESERVED}. */
    public Resources flatten() {
        return map(resource -> new Resource(resource.name(), UNRESERVED, resource.value()));
    }

    /** The same quantities and roles without traits. */
    public Resources plain() {
        return entries.stream().allMatch(resource -> resource.traits().isNone())
                ? this
                : map(resource -> resource.with(Traits.NONE));
    }

    /** The sum of what {@code change} makes of each entry. */
    public Resources map(UnaryOperator<Resource> change) {
        return of(entries.stream().map(change).toList());
    }

    /** Subtracts as much of {@code other} as this has. */
    public Resources without(Resources other) {
        return map(resource -> {
            Resource taken = other.find(resource);
            if (taken == null) {
                return resource;
            }
            Value rest = subtract(resource.name(), resource.value(), taken.value());
            return resource.with(
                    rest instanceof Value.Scalar scalar && scalar.milli() < 0 ? new Value.Scalar(0) : rest);
        });
    }

    /** The entry of {@code wanted} that is only a part of a volume or mount disk of these; null if there is none. */
    public @Nullable Resource dividedBy(Resources wanted) {
        for (Resource part : wanted) {
            Resource whole = part.traits().isIndivisible() ? find(part) : null;
            if (whole != null && whole.milli() != part.milli()) {
                return part;
            }
        }
        return null;
    }

    /** The scalar {@code name} in thousandths, over all roles; 0 if there is none. */
    public long milli(String name) {
        long sum = 0;
        for (int i = 0; i < entries.size(); i++) { // called for each offer of each plan, so it avoids an iterator
            Resource resource = entries.get(i);
            if (resource.name().equals(name) && resource.value() instanceof Value.Scalar scalar) {
                sum += scalar.milli();
            }
        }
        return sum;
    }

    /** The scalar {@code name} in whole units, over all roles; 0 if there is none. */
    public double amount(String name) {
        return milli(name) / 1000.0;
    }

    /** The ranges {@code name} over all roles; empty if there are none. */
    public Value.Ranges ranges(String name) {
        Value.Ranges sum = Value.Ranges.EMPTY;
        for (Resource resource : entries) {
            if (resource.name().equals(name) && resource.value() instanceof Value.Ranges ranges) {
                sum = sum.plus(ranges);
            }
        }
        return sum;
    }

    /** The roles with reservations, and {@link #UNRESERVED} if there are unreserved resources. */
    public SortedSet<String> roles() {
        SortedSet<String> roles = new TreeSet<>();
        entries.forEach(resource -> roles.add(resource.role()));
        return roles;
    }

    /** Whether there are no resources. */
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** The entries, ordered by name, then role. */
    public List<Resource> entries() {
        return entries;
    }

    @Override
    public Iterator<Resource> iterator() {
        return entries.iterator();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Resources that && entries.equals(that.entries));
    }

    @Override
    public int hashCode() {
        return Objects.hash(entries);
    }

    @Override
    public String toString() {
        return String.join(";", entries.stream().map(Resource::toString).toList());
    }

    private @Nullable Resource find(Resource kind) {
        for (Resource resource : entries) {
            if (resource.isSameKind(kind)) {
                return resource;
            }
        }
        return null;
    }

    /** Merges both; they are sorted in the same way. */
    private Resources combine(Resources other, Combiner combiner) {
        List<Resource> mine = entries;
        List<Resource> theirs = other.entries;
        List<Resource> all = new ArrayList<>(mine.size() + theirs.size());
        int i = 0;
        int j = 0;
        while (i < mine.size() || j < theirs.size()) {
            int order = i == mine.size() ? 1 : j == theirs.size() ? -1 : order(mine.get(i), theirs.get(j));
            Resource next = order > 0 ? theirs.get(j) : mine.get(i);
            if (order == 0) {
                next = next.with(combiner.combine(
                        next.name(), next.value(), theirs.get(j).value()));
            }
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
            if (!next.isEmpty()) {
                all.add(next);
            }
        }
        return new Resources(List.copyOf(all));
    }

    private static int order(Resource one, Resource other) {
        int byName = one.name().compareTo(other.name());
        int byRole = byName != 0 ? byName : one.role().compareTo(other.role());
        return byRole != 0 ? byRole : one.traits().compareTo(other.traits());
    }

    private static Resources fromMap(Map<Resource, Value> values) {
        List<Resource> entries = new ArrayList<>(values.size());
        values.forEach((key, value) -> {
            Resource resource = key.with(value);
            if (!resource.isEmpty()) {
                entries.add(resource);
            }
        });
        return new Resources(List.copyOf(entries));
    }

    private static boolean covers(Value have, Value wanted) {
        if (have instanceof Value.Scalar a && wanted instanceof Value.Scalar b) {
            return a.milli() >= b.milli();
        }
        if (have instanceof Value.Ranges a && wanted instanceof Value.Ranges b) {
            return a.containsAll(b);
        }
        return have instanceof Value.Items a
                && wanted instanceof Value.Items b
                && a.items().containsAll(b.items());
    }

    private static Value add(String name, Value a, Value b) {
        return operate(name, a, b, Math::addExact, Value.Ranges::plus, (x, y) -> {
            x.addAll(y);
            return x;
        });
    }

    private static Value subtract(String name, Value a, Value b) {
        return operate(name, a, b, Math::subtractExact, Value.Ranges::minus, (x, y) -> {
            x.removeAll(y);
            return x;
        });
    }

    private static Value operate(
            String name,
            Value a,
            Value b,
            LongBinaryOperator scalars,
            BiFunction<Value.Ranges, Value.Ranges, Value.Ranges> ranges,
            BiFunction<SortedSet<String>, SortedSet<String>, SortedSet<String>> items) {
        if (a instanceof Value.Scalar x && b instanceof Value.Scalar y) {
            return new Value.Scalar(scalars.applyAsLong(x.milli(), y.milli()));
        }
        if (a instanceof Value.Ranges x && b instanceof Value.Ranges y) {
            return ranges.apply(x, y);
        }
        if (a instanceof Value.Items x && b instanceof Value.Items y) {
            return new Value.Items(items.apply(new TreeSet<>(x.items()), y.items()));
        }
        throw new IllegalArgumentException("resource " + name + ": " + a + " and " + b + " have different types");
    }

    private interface Combiner {
        Value combine(String name, Value a, Value b);
    }
}
