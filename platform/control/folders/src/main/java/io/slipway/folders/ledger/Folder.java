package io.slipway.folders.ledger;

import java.util.NavigableMap;
import java.util.Optional;

/**
 * A folder of files that was applied, with its objects.
 *
 * @param applied the last time
 */
public record Folder(FolderId id, Stamp applied, Optional<Preview> preview, NavigableMap<ObjectKey, Entry> entries) {
    /** Whether it is a preview that has to be removed. */
    public boolean isRemoving() {
        return preview.filter(Preview::removing).isPresent();
    }
}
