package io.slipway.resources;

import java.util.List;

/**
 * CPUs and memory that an agent lends, and can take back. They have names of their own, as in the state of a Mesos
 * master, so they are never added to what is booked.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/oversubscription/">Mesos: oversubscription</a>
 */
public final class Revocable {
    public static final String CPUS = "cpus_revocable";
    public static final String MEM = "mem_revocable";

    private Revocable() {}

    /** Whether this is the name of a lent resource. */
    public static boolean is(String name) {
        return name.equals(CPUS) || name.equals(MEM);
    }

    /** Whether any of these is lent. A task with such resources is a borrower. */
    public static boolean isIn(Resources resources) {
        List<Resource> entries = resources.entries();
        for (int i = 0; i < entries.size(); i++) { // called for each allocation, so it avoids an iterator
            if (is(entries.get(i).name())) {
                return true;
            }
        }
        return false;
    }

    /** The name that a resource has when it is lent; the same name if it cannot be lent. */
    public static String name(String plain) {
        return plain.equals(Resources.CPUS) ? CPUS : plain.equals(Resources.MEM) ? MEM : plain;
    }

    /** The reverse of {@link #name}. */
    public static String plainName(String name) {
        return name.equals(CPUS) ? Resources.CPUS : name.equals(MEM) ? Resources.MEM : name;
    }

    /** The same quantities with lent CPUs and memory. */
    public static Resources of(Resources resources) {
        return resources.map(one -> named(one, name(one.name())));
    }

    /** The same quantities as if nothing were lent: the size of a task. */
    public static Resources plain(Resources resources) {
        return isIn(resources) ? resources.map(one -> named(one, plainName(one.name()))) : resources;
    }

    /** Only the lent ones. */
    public static Resources lent(Resources resources) {
        return isIn(resources) ? resources.filter(one -> is(one.name())) : Resources.EMPTY;
    }

    /** All but the lent ones. */
    public static Resources ordinary(Resources resources) {
        return isIn(resources) ? resources.filter(one -> !is(one.name())) : resources;
    }

    /** What a borrower can take of an offer: the lent CPUs and memory, in the place of the ordinary ones. */
    public static Resources forBorrower(Resources offered) {
        return plain(offered.filter(one -> name(one.name()).equals(one.name())));
    }

    private static Resource named(Resource resource, String name) {
        return new Resource(name, resource.role(), resource.value(), resource.traits());
    }
}
