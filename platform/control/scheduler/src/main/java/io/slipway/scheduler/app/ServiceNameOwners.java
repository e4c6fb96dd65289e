package io.slipway.scheduler.app;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.codes.Warning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which app owns a service name at the front door when several apps have the same: see {@link ServiceLabels#FIRST}. */
public final class ServiceNameOwners {
    private ServiceNameOwners() {}

    /** Returns a warning for each updated app whose service name belongs to another app. */
    public static List<Warning> warnings(Group root, Collection<AppUpdate> updates) {
        Map<PathId, String> wanted = new TreeMap<>();
        updates.forEach(update -> {
            String name = ServiceLabels.name(labels(update));
            if (!name.isEmpty()) {
                wanted.put(update.id(), name);
            }
        });
        return warnings(root, wanted);
    }

    /** The same for a pod. */
    public static List<Warning> warnings(Group root, PodDefinition pod) {
        String name = ServiceLabels.name(pod.labels());
        return name.isEmpty() ? List.of() : warnings(root, Map.of(pod.id(), name));
    }

    private static List<Warning> warnings(Group root, Map<PathId, String> wanted) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        Map<String, PathId> owners = owners(root, wanted.values());
        List<Warning> warnings = new ArrayList<>();
        wanted.forEach((id, name) -> {
            PathId owner = owners.computeIfAbsent(name, free -> id);
            if (!owner.equals(id)) {
                warnings.add(Warning.taken(
                        id,
                        "/labels/DCOS_SERVICE_NAME",
                        "the service name '" + name + "' of " + id + " still belongs to " + owner
                                + ", which had it first: /service/" + name + "/ routes to that app; choose another"));
            }
        });
        return List.copyOf(warnings);
    }

    /** As {@link #warnings(Group, Collection)}, for all apps in {@code update}. */
    public static List<Warning> warnings(Group root, GroupUpdate update) {
        List<AppUpdate> apps = new ArrayList<>();
        collect(update, apps);
        return warnings(root, apps);
    }

    private static void collect(GroupUpdate update, List<AppUpdate> apps) {
        if (update.apps() != null) {
            apps.addAll(update.apps());
        }
        if (update.groups() != null) {
            update.groups().forEach(group -> collect(group, apps));
        }
    }

    private static Map<String, String> labels(AppUpdate update) {
        Map<String, String> labels = new HashMap<>();
        JsonNode given = update.fields().path("labels");
        given.fieldNames()
                .forEachRemaining(name -> labels.put(name, given.path(name).asText()));
        return labels;
    }

    private static Map<String, PathId> owners(Group root, Collection<String> names) {
        Map<String, RunSpec> first = new HashMap<>();
        root.allRunSpecs().forEach(app -> {
            String name = ServiceLabels.name(app.labels());
            if (names.contains(name)) {
                first.merge(name, app, (one, other) -> ServiceLabels.FIRST.compare(one, other) <= 0 ? one : other);
            }
        });
        Map<String, PathId> owners = new HashMap<>();
        first.forEach((name, app) -> owners.put(name, app.id()));
        return owners;
    }

    /** Whether an app other than {@code app} has taken its service name since {@code when}. */
    public static boolean isTaken(Group root, RunSpec app, Instant when) {
        String name = ServiceLabels.name(app.labels());
        return !name.isEmpty()
                && root.allRunSpecs().anyMatch(other -> {
                    Instant since = other.versionInfo().serviceNameSince();
                    return since != null
                            && since.isAfter(when)
                            && !other.id().equals(app.id())
                            && name.equals(ServiceLabels.name(other.labels()));
                });
    }
}
