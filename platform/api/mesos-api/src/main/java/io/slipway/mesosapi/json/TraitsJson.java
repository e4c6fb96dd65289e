package io.slipway.mesosapi.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonPart;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The members of a resource for its {@link Traits}. Reservations are written in the format before reservation
 * refinement; both formats are read. {@code claim} and {@code disk.persistence.folder} are additions to Mesos.
 */
final class TraitsJson {
    private TraitsJson() {}

    static void write(Traits traits, ObjectNode resource) {
        Traits.Reservation reservation = traits.reservation();
        if (reservation != null) {
            ObjectNode json = resource.putObject("reservation");
            putUnlessEmpty(json, "principal", reservation.principal());
            if (!reservation.labels().isEmpty()) {
                json.set("labels", CommonJson.labels(reservation.labels()));
            }
        }
        Traits.Claim claim = traits.claim();
        if (claim != null) {
            resource.putObject("claim")
                    .put("role", claim.role())
                    .put("name", claim.name())
                    .set("framework_id", CommonJson.id(claim.framework()));
        }
        Traits.Disk disk = traits.disk();
        if (disk != null) {
            resource.withObject("/disk/source")
                    .put("type", disk.type().name())
                    .putObject(disk.type().name().toLowerCase(Locale.ROOT))
                    .put("root", disk.root());
        }
        Traits.Volume volume = traits.volume();
        if (volume != null) {
            writeVolume(volume.id(), volume.containerPath(), resource);
            putUnlessEmpty(
                    resource.withObject("/disk/persistence").put("folder", volume.folder()),
                    "principal",
                    volume.principal());
        }
    }

    static void writeVolume(String id, String containerPath, ObjectNode resource) {
        resource.withObject("/disk/persistence").put("id", id);
        resource.withObject("/disk/volume").put("mode", "RW").put("container_path", containerPath);
    }

    private static void putUnlessEmpty(ObjectNode json, String name, String text) {
        if (!text.isEmpty()) {
            json.put(name, text);
        }
    }

    static String readRole(JsonPart resource) {
        List<JsonPart> reservations = reservations(resource);
        return reservations.isEmpty()
                ? resource.get("role", JsonPart::text, Resources.UNRESERVED)
                : reservations.get(0).get("role").text();
    }

    private static List<JsonPart> reservations(JsonPart resource) {
        List<JsonPart> reservations = resource.list("reservations", element -> element);
        if (reservations.size() > 1) {
            throw resource.wrong("has " + reservations.size() + " reservations; at most one is supported, which the"
                    + " roles below its role are offered too");
        }
        return reservations;
    }

    /** @param inTask a task can also name a volume that was not created; that is plain disk */
    static Traits read(JsonPart resource, boolean inTask) {
        if (resource.find("shared") != null) {
            throw resource.get("shared").wrong("is not supported; the tasks of a group can share a volume");
        }
        List<JsonPart> stack = reservations(resource);
        JsonPart reservation = stack.isEmpty() ? resource.find("reservation") : stack.get(0);
        boolean dynamic = reservation != null && !"STATIC".equals(reservation.get("type", JsonPart::text, ""));
        JsonPart disk = resource.find("disk");
        JsonPart persistence = disk == null ? null : disk.find("persistence");
        boolean created = persistence != null && (!inTask || persistence.find("folder") != null);
        Traits traits = new Traits(
                disk == null ? null : disk.maybe("source", TraitsJson::readDisk),
                reservation != null && dynamic ? readReservation(reservation) : null,
                resource.maybe("claim", TraitsJson::readClaim),
                disk != null && created ? readVolume(disk) : null);
        return traits.isNone() ? Traits.NONE : traits;
    }

    private static Traits.Reservation readReservation(JsonPart part) {
        return new Traits.Reservation(
                part.get("principal", JsonPart::text, ""), part.get("labels", CommonJson::labels, Map.of()));
    }

    private static Traits.Claim readClaim(JsonPart part) {
        return new Traits.Claim(
                part.get("framework_id").as(CommonJson.id(id -> id)),
                part.get("role").text(),
                part.get("name").text());
    }

    private static Traits.Disk readDisk(JsonPart source) {
        String type = source.get("type").text();
        if (!type.equals("PATH") && !type.equals("MOUNT")) {
            throw source.wrong("type '" + type + "' is not one of PATH, MOUNT");
        }
        String root = source.get(type.toLowerCase(Locale.ROOT)).get("root").text();
        return source.checked(() -> new Traits.Disk(Traits.Disk.Type.valueOf(type), root));
    }

    private static Traits.Volume readVolume(JsonPart disk) {
        JsonPart persistence = disk.get("persistence");
        return new Traits.Volume(
                persistence.get("id").text(),
                persistence.get("principal", JsonPart::text, ""),
                disk.get("volume", volume -> volume.get("container_path").text(), ""),
                persistence.get("folder", JsonPart::text, ""));
    }
}
