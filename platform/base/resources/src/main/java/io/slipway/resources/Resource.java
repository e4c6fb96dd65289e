package io.slipway.resources;

/**
 * A quantity of one resource, and the role it is reserved for.
 *
 * @param name such as {@code cpus}, {@code mem} (MiB), {@code disk} (MiB), {@code gpus}, {@code ports}
 * @param role the role that it is reserved for; {@link Resources#UNRESERVED} without one
 * @param value scalar, ranges or items; never a text
 */
public record Resource(String name, String role, Value value, Traits traits) {
    /** @throws IllegalArgumentException if the name or role is empty, or the value is a text or a negative scalar */
    public Resource {
        if (name.isEmpty() || role.isEmpty()) {
            throw new IllegalArgumentException("a resource needs a name and a role, got '" + name + "(" + role + ")'");
        }
        if (value instanceof Value.Text) {
            throw new IllegalArgumentException("resource " + name + ": expected a quantity, got a text");
        }
        if (value instanceof Value.Scalar scalar && scalar.milli() < 0) {
            throw new IllegalArgumentException("resource " + name + ": " + scalar + " is negative");
        }
        if ((traits.disk() != null || traits.volume() != null)
                && !(name.equals(Resources.DISK) && value instanceof Value.Scalar)) {
            throw new IllegalArgumentException("resource " + name + ": only a size of disk can be " + traits);
        }
    }

    /** Without traits. */
    public Resource(String name, String role, Value value) {
        this(name, role, value, Traits.NONE);
    }

    /** Another quantity of the same kind. */
    public Resource with(Value other) {
        return new Resource(name, role, other, traits);
    }

    /** The same quantity with other traits. */
    public Resource with(Traits others) {
        return new Resource(name, role, value, others);
    }

    /** The same as the agent's settings give it, before any operation. */
    public Resource asConfigured() {
        return new Resource(
                name,
                traits.reservation() == null ? role : Resources.UNRESERVED,
                value,
                new Traits(traits.disk(), null, null, null));
    }

    /** Whether both differ in their quantity at most. */
    public boolean isSameKind(Resource other) {
        return name.equals(other.name) && role.equals(other.role) && traits.equals(other.traits);
    }

    /** Whether every framework can be offered it. */
    public boolean isOpen() {
        return role.equals(Resources.UNRESERVED) && traits.claim() == null;
    }

    /** Its quantity in thousandths; 0 if it is not a scalar. */
    public long milli() {
        return value instanceof Value.Scalar scalar ? scalar.milli() : 0;
    }

    /** Whether the quantity is zero. */
    public boolean isEmpty() {
        if (value instanceof Value.Scalar scalar) {
            return scalar.milli() == 0;
        }
        if (value instanceof Value.Ranges ranges) {
            return ranges.ranges().isEmpty();
        }
        return value instanceof Value.Items items && items.items().isEmpty();
    }

    @Override
    public String toString() {
        return name + (role.equals(Resources.UNRESERVED) ? "" : "(" + role + ")") + traits + ":" + value;
    }
}
