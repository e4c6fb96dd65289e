package io.slipway.vips.liveness;

import io.slipway.runtime.files.WholeFile;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The short names that a node's clients have looked up. Every mapped port in a group has one without asking for it, so
 * only these are worth checking. They are kept in a file, because a client may never look one up again. Thread-safe.
 */
public final class UsedNames {
    private static final Logger LOG = LoggerFactory.getLogger(UsedNames.class);

    private final Path file;
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private Set<String> saved;

    /** Reads the file. */
    public UsedNames(Path file) {
        this.file = file;
        try {
            names.addAll(Files.exists(file) ? Files.readAllLines(file) : List.of());
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, e.toString());
        }
        saved = Set.copyOf(names);
    }

    /** Notes a look-up. */
    public void add(Vip vip) {
        if (vip.isShortName()) {
            names.add(vip.name());
        }
    }

    boolean contains(Vip vip) {
        return !vip.isShortName() || names.contains(vip.name());
    }

    /** Forgets those that the table does not have, and writes changes. Blocks. */
    public synchronized void save(VipTable table) {
        saved.stream().filter(name -> table.named(name).isEmpty()).forEach(names::remove);
        Set<String> now = Set.copyOf(names);
        try {
            if (!now.equals(saved)) {
                WholeFile.replace(file, String.join("\n", now));
                saved = now;
            }
        } catch (IOException e) {
            LOG.warn("cannot save {}: {}", file, e.toString());
        }
    }
}
