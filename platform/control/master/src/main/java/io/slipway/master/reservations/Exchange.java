package io.slipway.master.reservations;

import io.slipway.master.frameworks.RoleName;
import io.slipway.mesosapi.Conversion;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Conversion} takes, and what it gives instead. Pure.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/persistent-volume/">Mesos: persistent volumes</a>
 */
public record Exchange(Resources from, Resources to) {
    private static final int ID_MAX = 255;

    /**
     * @param total all resources of the agent, which have the details of existing volumes
     * @param folder for the data of new volumes that no framework claims; never used before
     * @throws IllegalArgumentException if the operation is invalid, with the reason as a sentence
     */
    public static Exchange of(Conversion conversion, Resources total, String folder) {
        Resources given = conversion.resources();
        require(!given.isEmpty(), "it names no resources");
        require(!Revocable.isIn(given), "revocable resources cannot be reserved");
        return switch (conversion.type()) {
            case RESERVE -> new Exchange(given.map(Exchange::unreserved), given);
            case UNRESERVE -> new Exchange(given, given.map(Exchange::unreserved));
            case CREATE -> create(given, total, folder);
            case DESTROY -> new Exchange(given.map(volume -> existing(volume, total)), given.map(Exchange::disk));
            case GROW_VOLUME, SHRINK_VOLUME ->
                resize(conversion, existing(given.entries().get(0), total));
        };
    }

    /** Why it cannot be made with these resources; null if it can. */
    public @Nullable String problem(Resources available) {
        if (!available.contains(from)) {
            return "it needs [" + from + "], but available is [" + available + "]";
        }
        Resource part = available.dividedBy(from);
        return part == null ? null : part + " is a part of a mount disk or volume, which is only used as a whole";
    }

    private static Resource unreserved(Resource resource) {
        Traits traits = resource.traits();
        require(
                traits.volume() == null,
                resource + " is a persistent volume; reserve before CREATE, and DESTROY first");
        if (traits.claim() != null) {
            return resource.with(traits.withClaim(null));
        }
        require(
                traits.reservation() != null && !resource.role().equals(Resources.UNRESERVED),
                resource + " is not dynamically reserved; it needs a 'reservation' and a role other than *");
        require(RoleName.isValid(resource.role()), "'" + resource.role() + "' is not a valid role: " + RoleName.RULE);
        return resource.asConfigured();
    }

    private static Traits.Volume volume(Resource resource) {
        Traits.Volume volume = resource.traits().volume();
        if (volume == null) {
            throw new IllegalArgumentException(resource + " is not a persistent volume; it needs disk.persistence.id");
        }
        return volume;
    }

    private static Resource disk(Resource volume) {
        return volume.with(volume.traits().withVolume(null));
    }

    private static Resource existing(Resource named, Resources total) {
        String id = volume(named).id();
        return total.entries().stream()
                .filter(named::equals)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the agent has no volume '" + id + "' with this role, reservation and size: " + named));
    }

    private static Exchange create(Resources volumes, Resources total, String folder) {
        List<Resource> all = new ArrayList<>(
                total.filter(one -> one.traits().volume() != null).entries());
        List<Resource> created = new ArrayList<>();
        for (Resource asked : volumes) {
            Traits.Volume volume = volume(asked);
            String id = volume.id();
            require(!asked.isOpen(), "volume '" + id + "' is on unreserved disk; RESERVE it first");
            require(
                    !id.isEmpty() && (id.length() <= ID_MAX || asked.traits().claim() != null),
                    "the id of a volume must have 1 to " + ID_MAX + " characters");
            require(
                    all.stream()
                            .noneMatch(other -> volume.equals(other.traits().volume())
                                    && owner(other).equals(owner(asked))),
                    "volume '" + id + "' exists already on this agent");
            Traits.Volume placed = new Traits.Volume(
                    id,
                    volume.principal(),
                    volume.containerPath(),
                    asked.traits().claim() == null ? folder : "");
            created.add(asked.with(asked.traits().withVolume(placed)));
            all.add(asked);
        }
        return new Exchange(volumes.map(Exchange::disk), Resources.of(created));
    }

    /** Within it the ids of volumes are unique. */
    private static String owner(Resource volume) {
        Traits.Claim claim = volume.traits().claim();
        return claim == null ? "role " + volume.role() : "framework " + claim.framework();
    }

    private static Exchange resize(Conversion conversion, Resource volume) {
        long by = conversion.more().milli(Resources.DISK);
        require(by > 0, "the size must change by more than 0");
        require(!disk(volume).traits().isIndivisible(), "a volume on a mount disk has the size of that disk");
        Resources difference = Resources.of(disk(volume).with(new Value.Scalar(by)));
        if (conversion.type() == Conversion.Type.GROW_VOLUME) {
            require(
                    difference.equals(conversion.more()),
                    "the addition must be reserved as the volume is: " + difference);
            return new Exchange(
                    difference.plus(Resources.of(volume)),
                    Resources.of(volume.with(new Value.Scalar(volume.milli() + by))));
        }
        require(by < volume.milli(), "the volume has only " + volume.value() + " MiB; DESTROY removes it");
        return new Exchange(
                Resources.of(volume),
                difference.plus(Resources.of(volume.with(new Value.Scalar(volume.milli() - by)))));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
