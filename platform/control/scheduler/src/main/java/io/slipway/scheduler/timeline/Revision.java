package io.slipway.scheduler.timeline;

import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.Difference;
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
        Json own = written(spec);
        Json theirs = written(other.spec);
        Set<String> names = new TreeSet<>(own.fields().keySet());
        names.addAll(theirs.fields().keySet());
        names.removeIf(name -> OF_SCALING.contains(name)
                || Difference.between(own.get(name), theirs.get(name)).isEmpty());
        if (hasOtherImage(other) || !spec.images().equals(other.spec.images())) {
            names.add("image");
        }
        return List.copyOf(names);
    }

    /** As the API has it. */
    static Json written(RunSpec spec) {
        return Json.parse(RunSpecJson.write(spec).toString());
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
