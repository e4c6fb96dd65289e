package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.kinds.OwnVolumes;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import java.util.List;
import java.util.Optional;

/**
 * An object that the folder had, and its files no longer have.
 *
 * @param why it is kept or only forgotten
 */
public record Leftover(Folders.Item item, Fate fate, String why) {

    /** What happens to it. */
    enum Fate {
        /** It stays, and remains on record. */
        KEEP,
        /** It stays or is gone already, and leaves the records. */
        FORGET,
        REMOVE
    }

    /** What the user has allowed. */
    public record Rights(boolean prune, boolean wipe, boolean force) {}

    String key() {
        return item.kind() + " " + item.id();
    }

    boolean is(ObjectType... types) {
        return ObjectType.of(item).filter(List.of(types)::contains).isPresent();
    }

    /** Decides about one. */
    static Leftover of(Folders.Item item, Source source, Optional<ObjectKind> known, Rights rights) {
        if (known.isEmpty()) {
            return new Leftover(item, Fate.KEEP, "this release does not know its kind");
        }
        ObjectKind kind = known.get();
        if (source.objects().stream().anyMatch(object -> replaces(object, item))) {
            return new Leftover(item, Fate.FORGET, "");
        }
        Json present;
        try {
            present = kind.present(item.id());
        } catch (ClientException e) {
            return new Leftover(item, Fate.KEEP, "it cannot be read: " + e.getMessage());
        }
        if (present.isMissing() && item.notes().containsKey(OwnVolumes.NOTE)) {
            return rights.wipe()
                    ? new Leftover(item, Fate.REMOVE, "")
                    : new Leftover(item, Fate.KEEP, "an interrupted run has left its data; --prune --wipe deletes it");
        } else if (present.isMissing()) {
            return new Leftover(item, Fate.FORGET, "");
        } else if (!item.created() || !Source.isWithin(kind.path(item.id(), present), source.path())) {
            return new Leftover(item, Fate.FORGET, "it stays, because no folder has created it");
        } else if (!rights.prune() || (kind.isData() && !rights.wipe())) {
            return new Leftover(item, Fate.KEEP, (kind.isData() ? "--prune --wipe" : "--prune") + " removes it");
        }
        return item.state().matches("changed|applying") && !rights.force()
                ? new Leftover(item, Fate.KEEP, "it was changed by hand, or never applied; --force removes it")
                : new Leftover(item, Fate.REMOVE, "");
    }

    /** Whether the files still have it in another form, such as an app of a Compose project. */
    private static boolean replaces(Declared object, Folders.Item item) {
        if (object.type().runs() && ObjectType.of(item).filter(ObjectType::runs).isPresent()) {
            return Source.isWithin(object.id(), item.id()) || Source.isWithin(item.id(), object.id());
        }
        return object.type().word().equals(item.kind()) && object.id().equals(item.id());
    }
}
