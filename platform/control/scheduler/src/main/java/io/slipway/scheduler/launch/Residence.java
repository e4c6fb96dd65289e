package io.slipway.scheduler.launch;

import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Conversion;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.placement.Match;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the launch of an instance with persistent volumes reserves, creates and resizes.
 *
 * @param conversions the operations before the launch
 * @param resources what the instance has after them
 * @param volumes in the order of the definition
 */
record Residence(List<Conversion> conversions, Resources resources, List<PersistentVolume> volumes) {
    /** @param known the volumes that the instance has had */
    static Residence of(RunSpec app, Instance instance, List<VolumeLocation> known, Offer offer, Match.Fit fit) {
        List<String> ids = app.persistentVolumes().stream()
                .map(volume -> id(instance, volume.containerPath(), known))
                .toList();
        String name = Claims.name(
                app,
                Stream.concat(ids.stream(), known.stream().map(VolumeLocation::persistenceId))
                        .toList());
        Traits.Claim claim = Stream.concat(fit.disks().stream(), fit.resources().entries().stream())
                .flatMap(resource -> Stream.ofNullable(resource.traits().claim()))
                .findFirst()
                .orElseGet(() -> new Traits.Claim(offer.frameworkId().value(), offer.role(), name));
        Resources unclaimed =
                fit.resources().filter(resource -> resource.traits().claim() == null);
        Resources more = unclaimed.map(resource -> claimed(resource, claim));
        Resources all = fit.resources().minus(unclaimed).plus(more);
        Resources created = Resources.EMPTY;
        List<PersistentVolume> volumes = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            Resource disk = fit.disks().get(i);
            String path = app.persistentVolumes().get(i).containerPath();
            volumes.add(new PersistentVolume(ids.get(i), path, disk.milli() / 1000));
            if (disk.traits().volume() == null) {
                Resource own = claimed(disk, claim);
                Resources volume = Resources.of(own.with(
                        own.traits().withVolume(new Traits.Volume(ids.get(i), "", VolumeNames.link(path), ""))));
                all = all.minus(Resources.of(own)).plus(volume);
                created = created.plus(volume);
            }
        }
        Resources surplus = offer.resources()
                .filter(resource -> claim.equals(resource.traits().claim())
                        && resource.traits().volume() == null)
                .without(fit.resources());
        List<Conversion> conversions = Stream.of(
                        new Conversion(Conversion.Type.UNRESERVE, surplus),
                        new Conversion(Conversion.Type.RESERVE, more),
                        new Conversion(Conversion.Type.CREATE, created))
                .filter(conversion -> !conversion.resources().isEmpty())
                .toList();
        Residence residence = new Residence(conversions, all, volumes);
        for (int i = 0; i < ids.size(); i++) {
            residence = residence.resized(i, app.persistentVolumes().get(i).size());
        }
        return residence;
    }

    /** Gives a volume the size of its definition. The resources have the disk to add. */
    private Residence resized(int index, long sizeMb) {
        PersistentVolume volume = volumes.get(index);
        Resource present = Objects.requireNonNull(volume.in(resources));
        Resource disk = present.with(present.traits().withVolume(null));
        long change = sizeMb * 1000 - present.milli();
        if (change == 0 || disk.traits().isIndivisible()) {
            return this;
        }
        Resources difference = Resources.of(disk.with(new Value.Scalar(Math.abs(change))));
        Resources after = resources
                .minus(Resources.of(present))
                .plus(Resources.of(present.with(new Value.Scalar(sizeMb * 1000))));
        List<Conversion> steps = new ArrayList<>(conversions);
        if (change > 0) {
            steps.add(new Conversion(Conversion.Type.GROW_VOLUME, Resources.of(present), difference, null));
            after = after.without(difference);
        } else {
            steps.add(new Conversion(Conversion.Type.SHRINK_VOLUME, Resources.of(present), difference, null));
            steps.add(new Conversion(Conversion.Type.UNRESERVE, difference));
        }
        List<PersistentVolume> sized = new ArrayList<>(volumes);
        sized.set(index, new PersistentVolume(volume.persistenceId(), volume.containerPath(), sizeMb));
        return new Residence(steps, after, sized);
    }

    /** Of an instance without persistent volumes. */
    static Residence none(Resources resources) {
        return new Residence(List.of(), resources, List.of());
    }

    private static Resource claimed(Resource resource, Traits.Claim claim) {
        return resource.traits().claim() == null
                ? resource.with(resource.traits().withClaim(claim))
                : resource;
    }

    /** A new volume gets a unique id, because an older one that is to be destroyed may still be on the disk. */
    private static String id(Instance instance, String path, List<VolumeLocation> known) {
        return known.stream()
                .filter(volume -> volume.containerPath().equals(path))
                .map(VolumeLocation::persistenceId)
                .reduce((one, other) -> other)
                .orElseGet(() -> VolumeNames.id(
                        instance.app(),
                        path,
                        instance.index(),
                        String.format("%08x", instance.taskId().value().hashCode())));
    }

    /** The root of the further disk that a volume is on; null for the agent's own. */
    static @Nullable String disk(PersistentVolume volume, Resources resources) {
        Resource resource = volume.in(resources);
        Traits.Disk disk = resource == null ? null : resource.traits().disk();
        return disk == null ? null : disk.root();
    }
}
