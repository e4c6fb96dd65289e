package io.slipway.backups.store;

import io.slipway.backups.file.BackupException;
import io.slipway.membership.epoch.Epoch;
import io.slipway.membership.epoch.Epochs;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The epochs in a backup location. Through them old masters learn of a restore, also if no node reaches them. */
public record StoredEpochs(BackupStore store) {
    private static final Pattern NAME = Pattern.compile("slipway-[0-9a-f]{16}-(\\d{1,9})-\\d+\\.epoch");

    /** The highest number of an epoch of any cluster here; 0 if none was restored. */
    public long highest() {
        return store.list().keySet().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .max()
                .orElse(0);
    }

    /**
     * Tells a master the epochs of its lineage, and adds its own. Blocks.
     *
     * @return its epoch; empty if it is from before format level 3
     * @throws BackupException if a later epoch has replaced the master, or the location fails
     */
    public Optional<Epoch> exchange(Epochs master) {
        return master.current().map(own -> {
            String prefix = "slipway-" + own.lineage() + "-";
            List<Epoch> stored = store.list().keySet().stream()
                    .filter(name ->
                            name.startsWith(prefix) && NAME.matcher(name).matches())
                    .flatMap(name -> Epoch.parse(new String(store.get(name), StandardCharsets.UTF_8)).stream())
                    .toList();
            master.found(stored);
            master.successor().ifPresent(later -> {
                throw new BackupException(later.explanation());
            });
            if (own.number() > 0 && !master.isAdopting() && !stored.contains(own)) {
                store.put(
                        prefix + own.number() + "-" + own.began().toEpochMilli() + ".epoch",
                        own.text().getBytes(StandardCharsets.UTF_8));
            }
            return own;
        });
    }
}
