package io.slipway.scheduler.timeline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What an app or pod ran for some time, whatever its number of instances was.
 *
 * @param commit of the release that made it
 * @param digests of its images, as far as they are known
 */
record Revision(Instant since, Optional<String> commit, RunSpec spec, Map<String, String> digests) {
    private static final Set<String> OF_SCALING = Set.of("version", "versionInfo", "instances", "scaling");

    boolean runsSameAs(Revision other) {
        return since.equals(other.since)
                || (ReleaseLabels.haveSameTasks(spec.withRole(other.spec.role()), other.spec) && !hasOtherImage(other));
    }

    private boolean hasOtherImage(Revision other) {
        return digests.entrySet().stream()
                .anyMatch(own -> !own.getValue().equals(other.digests.getOrDefault(own.getKey(), own.getValue())));
    }

    /** The names of the fields that differ. Their values may be passwords. */
    List<String> differences(Revision other) {
        ObjectNode own = RunSpecJson.write(spec);
        ObjectNode theirs = RunSpecJson.write(other.spec);
        Set<String> names = new TreeSet<>();
        own.fieldNames().forEachRemaining(names::add);
        theirs.fieldNames().forEachRemaining(names::add);
        names.removeIf(name -> OF_SCALING.contains(name) || own.path(name).equals(theirs.path(name)));
        if (hasOtherImage(other) || !spec.images().equals(other.spec.images())) {
            names.add("image");
        }
        return List.copyOf(names);
    }

    /** The volumes and host paths in which it keeps data. */
    Set<String> data() {
        DataUse use = DataUse.of(spec);
        Set<String> all = new TreeSet<>(use.named().keySet());
        all.addAll(use.engineVolumes());
        all.addAll(use.leftBehind());
        spec.persistentVolumes().forEach(volume -> all.add(volume.containerPath()));
        return all;
    }
}
