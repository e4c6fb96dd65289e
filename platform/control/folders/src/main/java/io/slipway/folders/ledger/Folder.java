package io.slipway.folders.ledger;

import java.util.NavigableMap;
import java.util.Optional;

/**
 * A folder of files that was applied, with its objects.
 *
 * @param applied the last run
 * @param unfinished whether that run goes on, or has failed
 */
public record Folder(
        FolderId id,
        Stamp applied,
        boolean unfinished,
        Optional<Preview> preview,
        NavigableMap<ObjectKey, Entry> entries) {
    /** Whether it is a preview that has to be removed. */
    public boolean isRemoving() {
        return preview.filter(Preview::removing).isPresent();
    }
}
