package io.slipway.scheduler.volume;

import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.placement.VolumeGuests;
import io.slipway.scheduler.inplace.DataGate;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses a change of definitions after which an app would have an empty volume in place of its data, or never start.
 */
public record DataChecks(SchedulerCore core, VolumeUsers users, Group after) {
    /**
     * Returns the warnings.
     *
     * @param wiped the apps whose data the change deletes
     * @throws ApiError with the cause and the remedy
     */
    public List<String> check(GroupChanges changes, Set<PathId> wiped, ChangeReview review) {
        List<RunSpec> changed = withData(changes);
        List<RunSpec> earlier = changes.apps().stream()
                .flatMap(change -> Stream.ofNullable(change.before()))
                .filter(app -> !wiped.contains(app.id()) && hasData(app))
                .toList();
        Predicate<VolumeLocation> used = used(changes, Set.of());
        List<String> warnings = new ArrayList<>();
        for (RunSpec app : changed) {
            Optional<RunSpec> before = core.runSpec(app.id());
            oneWriter(app, changed);
            if (before.filter(app::hasSameConfigAs).isEmpty()) {
                volumes()
                        .atSamePath(before, app)
                        .or(() -> volumes().beside(before, app, earlier, used))
                        .or(() -> volumes().hiding(before, app))
                        .or(() -> new DroppedVolumes(new MountedVolumes(core))
                                .check(before, app, path -> "'scratch: [" + path + "]'"))
                        .or(() -> volumes().atOrphan(before, app, used))
                        .ifPresent(DataChecks::refuse);
                volumes().besideOrphan(before, app, used).ifPresent(warnings::add);
                List<VolumeLocation> named = DataUse.of(app).named().keySet().stream()
                        .flatMap(name -> core.volumeTable().named(name).stream())
                        .toList();
                oneNode(app, named);
                // What it writes can decide what the other users run.
                neighbours(app, named).forEach(review::checkVolumesOf);
            }
        }
        return warnings;
    }

    /** The same for a release, which removes no app itself: those that have left its files count as removed. */
    public void checkAbsent(GroupChanges changes, Set<PathId> ids) {
        List<RunSpec> absent = ids.stream()
                .sorted()
                .flatMap(id -> after.runSpec(id).stream())
                .filter(this::hasData)
                .toList();
        for (RunSpec app : absent.isEmpty() ? List.<RunSpec>of() : withData(changes)) {
            volumes()
                    .beside(core.runSpec(app.id()), app, absent, used(changes, ids))
                    .ifPresent(DataChecks::refuse);
        }
    }

    /** The new definitions that have data or have had some, and new ones whose image may have a {@code VOLUME}. */
    private List<RunSpec> withData(GroupChanges changes) {
        return changes.apps().stream()
                .flatMap(change -> Stream.ofNullable(change.after())
                        .filter(app -> hasData(app)
                                || (change.before() == null ? !app.images().isEmpty() : hasData(change.before()))))
                .toList();
    }

    private boolean hasData(RunSpec app) {
        return app.isResident()
                || !DataUse.of(app).equals(DataUse.NONE)
                || !core.volumes(app.id()).isEmpty();
    }

    private EmptyVolumes volumes() {
        return new EmptyVolumes(new MountedVolumes(core));
    }

    /** Whether an app, pod or job has a volume after the change. */
    private Predicate<VolumeLocation> used(GroupChanges changes, Set<PathId> absent) {
        return volume -> !users.jobs(volume).isEmpty()
                || Stream.concat(users.definitions(volume).stream(), withData(changes).stream())
                        .filter(app -> !absent.contains(app.id()))
                        .flatMap(app -> after.runSpec(app.id()).stream())
                        .anyMatch(app -> VolumeUsers.uses(app, volume)
                                || (volume.app().equals(app.id())
                                        && new MountedVolumes(core).adopted(app).containsValue(volume)));
    }

    /** Those that this request changes are reviewed as changes. */
    private Stream<RunSpec> neighbours(RunSpec app, List<VolumeLocation> named) {
        if (DataUse.of(app).named().isEmpty()) {
            return Stream.empty();
        }
        Predicate<RunSpec> shares = VolumeUsers.sharing(app, named);
        return Stream.concat(
                after.allRunSpecs()
                        .filter(shares)
                        .filter(other -> core.runSpec(other.id())
                                .filter(other::hasSameConfigAs)
                                .isPresent()),
                users.jobs().stream().map(VolumeGuests.Guest::spec).filter(shares));
    }

    private void oneNode(RunSpec app, List<VolumeLocation> named) {
        List<VolumeLocation> all = Stream.concat(named.stream(), OwnVolumes.needed(core, app))
                .filter(one -> !one.lost())
                .toList();
        DataGate.apart(all)
                .filter(any -> !DataUse.of(app).named().isEmpty())
                .ifPresent(why -> refuse(app.id() + " could not start: " + why));
    }

    /** A writer that comes in a later request waits for the first, which is how an app gets another name. */
    private void oneWriter(RunSpec app, List<RunSpec> changed) {
        for (String name : DataUse.of(app).exclusive()) {
            changed.stream()
                    .filter(other -> !other.id().equals(app.id())
                            && app.instances() > 0
                            && other.instances() > 0
                            && DataUse.of(other).exclusive().contains(name))
                    .findFirst()
                    .ifPresent(other -> refuse(app.id() + " and " + other.id() + " would both write to " + name
                            + "; set 'shared' of the volume if the programs allow that, or mount it read-only"));
        }
    }

    private static void refuse(String why) {
        throw refusal(why);
    }

    static ValidationFailure refusal(String why) {
        return ValidationFailure.notValid("/", why + ".");
    }
}
