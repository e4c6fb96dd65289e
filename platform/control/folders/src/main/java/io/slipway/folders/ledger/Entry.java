package io.slipway.folders.ledger;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where an object comes from.
 *
 * @param digest of its description when that was applied; empty while it is being applied for the first time
 * @param created whether applying a folder has created it, so that it may be pruned
 * @param notes what the command has to remember, because the cluster does not return it
 * @param fingerprint of the object after it was applied; empty for kinds that the masters cannot compare
 * @param claimed whether a run has set out to change it since
 */
public record Entry(
        ObjectKey key,
        String file,
        String digest,
        boolean created,
        Map<String, String> notes,
        Optional<String> fingerprint,
        Stamp applied,
        boolean claimed) {
    public Entry {
        notes = Collections.unmodifiableSortedMap(new TreeMap<>(notes));
    }

    /** Roughly its bytes in the log. */
    long size() {
        return 300L
                + key.id().length()
                + file.length()
                + notes.toString().length()
                + applied.toString().length();
    }
}
