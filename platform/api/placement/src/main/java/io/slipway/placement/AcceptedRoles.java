package io.slipway.placement;

import io.slipway.marathonapi.RunSpec;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which offers an app uses, and which resources of them. An offer is made to one role of the scheduler. It contains
 * unreserved resources and those reserved for that role, and everything that is used counts for that role's quota.
 *
 * <p>An app uses the offers for its own role. Resources reserved for another role, such as {@code slave_public} on
 * public agents, are only in offers for that role. If the app accepts that role, it uses those offers too, but only
 * reserved CPUs, memory and disk: unreserved ones would bypass the quota of its own role.
 *
 * @param role the app's role
 * @param resources the roles whose resources it accepts
 * @param borrows whether it takes revocable CPUs and memory instead of ordinary ones
 * @see <a href="https://mesos.apache.org/documentation/latest/roles/">Mesos: roles</a>
 */
public record AcceptedRoles(String role, Set<String> resources, boolean borrows) {
    /** The role for which the resources of public agents are reserved. */
    public static final String PUBLIC = "slave_public";

    /** The attribute of an agent whose unreserved resources also serve apps that only accept public ones. */
    public static final String ALSO_PUBLIC = "also-public";

    /** Copies the set. */
    public AcceptedRoles {
        resources = Collections.unmodifiableSortedSet(new TreeSet<>(resources));
    }

    /** Of an app that does not borrow. */
    public AcceptedRoles(String role, Set<String> resources) {
        this(role, resources, false);
    }

    /**
     * The accepted roles of {@code app}. Without {@code acceptedResourceRoles} these are {@code defaults} and its own
     * role; public agents are only used on request.
     */
    public static AcceptedRoles of(RunSpec app, Set<String> defaults) {
        List<String> accepted = app.acceptedResourceRoles();
        if (accepted != null && !accepted.isEmpty()) {
            return new AcceptedRoles(
                    app.role(), Set.copyOf(accepted), app.scheduling().revocable());
        }
        Set<String> all = new TreeSet<>(defaults);
        if (!app.role().equals(PUBLIC)) {
            all.add(app.role());
        }
        return new AcceptedRoles(app.role(), all, app.scheduling().revocable());
    }

    /** Those that hold on a node. As on a public agent, what is used by {@link #ALSO_PUBLIC} counts for that role. */
    AcceptedRoles on(Node node) {
        return resources.contains(PUBLIC)
                        && !resources.contains(Resources.UNRESERVED)
                        && node.attributes().values().containsKey(ALSO_PUBLIC)
                ? new AcceptedRoles(
                        PUBLIC,
                        Stream.concat(resources.stream(), Stream.of(Resources.UNRESERVED))
                                .collect(Collectors.toSet()),
                        borrows)
                : this;
    }

    /** The roles whose offers the app can use. */
    public SortedSet<String> offers() {
        SortedSet<String> offers = new TreeSet<>(resources);
        if (offers.remove(Resources.UNRESERVED)) {
            offers.add(role);
        }
        return offers;
    }

    /** The part of {@code free} that any task of the app can use, from an offer to the role {@code offeredTo}. */
    Resources usable(String offeredTo, Resources free) {
        Resources accepted = accepted(offeredTo, borrows ? Revocable.forBorrower(free) : free);
        for (Resource resource : accepted.entries()) {
            if (isSpecial(resource)) {
                return accepted.filter(any -> !isSpecial(any));
            }
        }
        return accepted;
    }

    /** Whether only tasks with volumes can use it. */
    static boolean isSpecial(Resource resource) {
        Traits traits = resource.traits();
        return traits.disk() != null || traits.claim() != null || traits.volume() != null;
    }

    /** As {@link #usable}, but with claims, volumes and further disks. */
    Resources accepted(String offeredTo, Resources free) {
        boolean own = offeredTo.equals(role);
        if (!own && !isReservedAccepted(offeredTo)) {
            return Resources.EMPTY;
        }
        for (Resource resource : free) {
            if (!takes(resource, offeredTo, own)) {
                return free.filter(any -> takes(any, offeredTo, own));
            }
        }
        return free;
    }

    private boolean isReservedAccepted(String reservedFor) {
        return resources.contains(reservedFor) && !reservedFor.equals(Resources.UNRESERVED);
    }

    private boolean takes(Resource resource, String offeredTo, boolean own) {
        return resources.contains(resource.role())
                && (own || resource.role().equals(offeredTo) || !(resource.value() instanceof Value.Scalar));
    }

    /**
     * Whether to report an offer that does not fit. An offer for another role without reserved resources is not
     * reported, because the agent is also offered to the app's own role.
     */
    boolean concerns(String offeredTo, Resources offered) {
        return offeredTo.equals(role)
                || (isReservedAccepted(offeredTo)
                        && (!resources.contains(Resources.UNRESERVED)
                                || offered.roles().contains(offeredTo)));
    }
}
