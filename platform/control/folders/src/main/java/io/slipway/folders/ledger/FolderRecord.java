package io.slipway.folders.ledger;

import java.util.List;
import java.util.Optional;

/** A change of the {@link Ledger}. */
public sealed interface FolderRecord {
    /** Creates or changes a folder. Its other entries stay, and those in {@code set} leave all other folders. */
    record Changed(
            FolderId id,
            Stamp applied,
            boolean unfinished,
            Optional<Preview> preview,
            List<Entry> set,
            List<ObjectKey> dropped)
            implements FolderRecord {}

    /** Drops a folder with its entries. */
    record Forgotten(FolderId id) implements FolderRecord {}
}
