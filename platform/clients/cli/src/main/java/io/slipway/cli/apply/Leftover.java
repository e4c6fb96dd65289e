package io.slipway.cli.apply;

import io.slipway.cli.apply.kinds.ObjectKind;
import io.slipway.cli.apply.source.Declared;
import io.slipway.cli.apply.source.Source;
import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.json.Json;
import java.util.Optional;
import java.util.Set;

/**
 * An object that the folder had, and its files no longer have.
 *
 * @param why it is kept or only forgotten
 */
record Leftover(Folders.Item item, Fate fate, String why) {
    private static final Set<String> RUNNING = Set.of("app", "pod", "package", "compose");

    /** What happens to it. */
    enum Fate {
        /** It stays, and remains on record. */
        KEEP,
        /** It stays or is gone already, and leaves the records. */
        FORGET,
        REMOVE
    }

    /** What the user has allowed. */
    record Rights(boolean prune, boolean wipe, boolean force) {}

    String key() {
        return item.kind() + " " + item.id();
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
        if (present.isMissing()) {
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
        if (RUNNING.contains(object.kind()) && RUNNING.contains(item.kind())) {
            return Source.isWithin(object.id(), item.id()) || Source.isWithin(item.id(), object.id());
        }
        return object.kind().equals(item.kind()) && object.id().equals(item.id());
    }
}
