package io.slipway.scheduler.operations;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tags.ImageUse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A definition that names an earlier version, and equals it but for its role, gets the images that this version ran.
 *
 * @param target the requested tree; in it, apps that would differ only by their images are restarted
 * @param records to write after the change
 */
record RestoredImages(Group target, List<Entry> records) {
    /** @param version of the change */
    static RestoredImages of(SchedulerCore core, Group requested, Instant version) {
        Group target = requested;
        List<Entry> records = new ArrayList<>();
        for (GroupChanges.OfApp app :
                GroupChanges.between(core.root(), requested).apps()) {
            RunSpec before = app.before();
            RunSpec after = app.after();
            if (before == null || after == null) {
                continue;
            }
            Map<String, String> digests =
                    named(core, after).map(core.images()::digests).orElse(Map.of());
            boolean same = ReleaseLabels.haveSameTasks(before, after);
            if (digests.isEmpty() || (same && digests.equals(core.images().digests(before)))) {
                continue;
            }
            if (same) {
                target = target.withRunSpec(
                        Versions.restarted(Versions.stamp(before, after, version), version), version);
            }
            digests.forEach((image, digest) -> records.add(new Entry.ImagePinned(app.id(), version, image, digest)));
        }
        return new RestoredImages(target, records);
    }

    /** The stored version that a definition names and equals. */
    static Optional<RunSpec> named(SchedulerCore core, RunSpec spec) {
        return core.trees().versions(spec.id()).stream()
                .filter(one -> one.version().equals(spec.version())
                        && one.withRole(spec.role()).hasSameConfigAs(spec))
                .findFirst();
    }

    /** The digests of a version that a release has chosen. */
    static Map<String, String> released(SchedulerCore core, RunSpec spec) {
        Map<String, String> digests = ReleaseLabels.digests(spec);
        digests.entrySet().retainAll(core.images().digests(spec).entrySet());
        return digests;
    }

    /**
     * Passes such digests on to versions that are changed or restarted by hand. Engines have pulled them without their
     * tag, so the tag may still mean an older image there.
     */
    static List<Entry> inherited(SchedulerCore core, GroupChanges changes) {
        List<Entry> records = new ArrayList<>();
        for (GroupChanges.OfApp app : changes.apps()) {
            RunSpec before = app.before();
            RunSpec after = app.after();
            if (before != null && after != null && new ReleaseChange(before, after, List.of()).restarts()) {
                Map<String, String> noted = ReleaseLabels.digests(after);
                released(core, before).forEach((image, digest) -> {
                    if (digest.equals(noted.getOrDefault(image, digest))
                            && ImageUse.of(after).stream()
                                    .anyMatch(use -> use.image().equals(image) && !use.force())) {
                        records.add(new Entry.ImagePinned(
                                app.id(), after.versionInfo().lastConfigChangeAt(), image, digest));
                    }
                });
            }
        }
        return records;
    }
}
