package io.slipway.access.permissions;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.ServiceLabels;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prevents apps from taking over the names of other apps below {@code /service/}: the new service would receive the
 * credentials of its users. Operators are exempt.
 */
final class ServiceNames {
    private ServiceNames() {}

    /**
     * Returns why {@code is} cannot use its service name; empty if it can. The app can keep the name that it had, and
     * can take over that of another app which the caller can change.
     *
     * @param before all apps before the change
     * @param after all apps after the change
     */
    static Optional<String> conflict(
            Identity who, @Nullable AppDefinition was, AppDefinition is, Group before, Group after) {
        String name = of(is);
        if (name.isEmpty() || (was != null && of(was).equals(name))) {
            return Optional.empty();
        }
        return find(after, app -> !who.mayChange(app.id()) && (overlap(of(app), name) || overlap(ownPath(app), name)))
                .filter(other -> find(before, app -> who.mayChange(app.id()) && of(app).equals(name))
                        .isEmpty())
                .map(other -> who.name() + " may not take the service name '" + name + "' from " + other.id()
                        + ", which has '" + (overlap(of(other), name) ? of(other) : ownPath(other))
                        + "'; choose another " + ServiceLabels.NAME);
    }

    /** Where the cluster serves the plans and nodes of an app, whether it has a service name or not. */
    private static String ownPath(AppDefinition app) {
        return String.join("/", app.id().segments());
    }

    private static String of(AppDefinition app) {
        return ServiceLabels.name(app.labels());
    }

    /** If two names match a path, the shorter one is used, and the longer one while that service is not running. */
    private static boolean overlap(String present, String name) {
        return !present.isEmpty() && ((present + "/").startsWith(name + "/") || (name + "/").startsWith(present + "/"));
    }

    private static Optional<AppDefinition> find(Group group, Predicate<AppDefinition> filter) {
        for (AppDefinition app : group.apps().values()) {
            if (filter.test(app)) {
                return Optional.of(app);
            }
        }
        for (Group child : group.groups().values()) {
            Optional<AppDefinition> found = find(child, filter);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
