package io.slipway.scheduler.offers;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.placement.AcceptedRoles;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's roles: the configured ones and those of its apps; and the roles for which apps wait. The cost of a
 * change does not depend on the number of apps. Owner thread only.
 */
public final class OfferRoles {
    private final Set<String> always;
    private final Set<String> defaultAccepted;
    /** The roles of apps that are not among the configured ones. */
    private final Map<PathId, String> ofApps = new HashMap<>();

    private final Map<PathId, Set<String>> ofWaiting = new HashMap<>();
    private final Set<PathId> borrowers = new HashSet<>();
    private final Count had;
    private final Count wanted = new Count();

    /** Counts the uses of each role. The set of roles is built only after a change. */
    private static final class Count {
        private final Map<String, Integer> times = new TreeMap<>();
        private @Nullable SortedSet<String> set;

        void add(String role, int more) {
            Integer now = times.merge(role, more, (before, change) -> before + change == 0 ? null : before + change);
            set = now == null || now == more ? null : set;
        }

        SortedSet<String> set() {
            SortedSet<String> made = set;
            if (made == null) {
                made = Collections.unmodifiableSortedSet(new TreeSet<>(times.keySet()));
                set = made;
            }
            return made;
        }
    }

    /**
     * @param always the configured roles
     * @param defaultAccepted the accepted resource roles of apps that set none
     */
    public OfferRoles(List<String> always, Set<String> defaultAccepted) {
        this.always = Set.copyOf(always);
        this.defaultAccepted = defaultAccepted;
        this.had = new Count();
        always.forEach(role -> had.add(role, 1));
    }

    /**
     * An app has changed.
     *
     * @param app its current definition; null if it was removed
     * @param waits whether instances of it wait to be launched
     */
    public void note(PathId id, @Nullable RunSpec app, boolean waits) {
        if (app != null && app.scheduling().revocable()) {
            borrowers.add(id);
        } else {
            borrowers.remove(id);
        }
        String role = app == null || always.contains(app.role()) ? null : app.role();
        String before = role == null ? ofApps.remove(id) : ofApps.put(id, role);
        if (role != null) {
            had.add(role, 1);
        }
        if (before != null) {
            had.add(before, -1);
        }
        Set<String> offers = app == null || !waits
                ? null
                : AcceptedRoles.of(app, defaultAccepted).offers();
        Set<String> earlier = offers == null ? ofWaiting.remove(id) : ofWaiting.put(id, offers);
        (offers == null ? Set.<String>of() : offers).forEach(one -> wanted.add(one, 1));
        (earlier == null ? Set.<String>of() : earlier).forEach(one -> wanted.add(one, -1));
    }

    /** After {@link #note}: a release also keeps instances of this earlier version. */
    public void noteKept(RunSpec old) {
        if (old.scheduling().revocable()) {
            borrowers.add(old.id());
        }
    }

    /** Whether an app runs on revocable resources. */
    boolean borrows() {
        return !borrowers.isEmpty();
    }

    /** All roles of the scheduler. */
    SortedSet<String> all() {
        return had.set();
    }

    /** The roles for which apps wait for offers. */
    SortedSet<String> wanted() {
        return wanted.set();
    }

    /** The roles for which {@code app} waits for offers. */
    public Set<String> wantedBy(PathId app) {
        return ofWaiting.getOrDefault(app, Set.of());
    }
}
