package io.slipway.folders.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The body of a request that records what is applied. Objects that it does not name stay.
 *
 * @param repository that of the build which applies the folder
 * @param preview makes the folder a preview, or renews it
 * @param unfinished whether the run has more to do
 * @param takeOver whether objects of other folders move to this one
 */
public record FolderChange(
        Optional<String> commit,
        Optional<String> buildUrl,
        Optional<String> repository,
        Optional<Terms> preview,
        List<Item> objects,
        List<ObjectKey> drop,
        boolean takeOver,
        boolean unfinished) {
    /**
     * The limits of a preview.
     *
     * @param seconds from now until it ends
     * @param max the most previews of folders with this name in the same top-level path
     */
    public record Terms(long seconds, double cpus, double mem, int max) {}

    /**
     * An object that is or has been applied.
     *
     * @param digest empty to claim the object before it is applied
     */
    public record Item(
            String kind, String id, String file, Optional<String> digest, boolean created, Map<String, String> notes) {
        ObjectKey key() {
            return new ObjectKey(kind, id);
        }
    }
}
