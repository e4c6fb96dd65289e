package io.slipway.scheduler.operations;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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
            Map<String, String> digests = core.trees().versions(app.id()).stream()
                    .filter(one -> one.version().equals(after.version())
                            && one.withRole(after.role()).hasSameConfigAs(after))
                    .findFirst()
                    .map(core.images()::digests)
                    .orElse(Map.of());
            boolean same = before.hasSameConfigAs(after);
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
}
