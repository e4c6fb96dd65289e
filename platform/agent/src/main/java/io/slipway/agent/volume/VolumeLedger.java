package io.slipway.agent.volume;

import io.slipway.agent.sandbox.PathNames;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * The volumes of apps, pods and groups that this agent has ever had. Their ids are never used twice, so a task that
 * asks for one whose folder is missing would start without its data. The ledger is beside the agent's id, and is only
 * lost with that. Every method blocks.
 */
record VolumeLedger(Path work) {
    /** Other frameworks may create a volume again that they have destroyed. */
    private static final Pattern UNIQUE = Pattern.compile("(?s).*#(named|\\d+)-[0-9a-f]{8}");

    private Path file(String id) {
        return work.resolve("meta/volumes").resolve(PathNames.fit(id));
    }

    void add(String id) throws IOException {
        if (UNIQUE.matcher(id).matches() && !Files.exists(file(id))) {
            Files.createDirectories(file(id).resolveSibling(""));
            WholeFile.replace(file(id), "");
        }
    }

    /**
     * Called before a missing volume is created.
     *
     * @throws IllegalArgumentException if it has existed; the message is for the task's owner
     */
    void requireNew(String id, Object place) {
        if (Files.exists(file(id))) {
            throw new IllegalArgumentException("the data of volume " + id + " is missing at " + place
                    + "; mount its disk, or restore it. To start with an empty one, run: slipway volume remove '" + id
                    + "'");
        }
    }
}
