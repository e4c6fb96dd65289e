package io.slipway.universe.discovery.shutdown;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The shell script that runs a node, {@code sh conf/node.sh SECONDS COMMAND...}: it kills a node that hangs after
 * SIGTERM. So the app's kill grace period can be long enough to decommission a node.
 */
public final class NodeScript {
    private static final String NAME = "node.sh";

    private NodeScript() {}

    /** Writes the script into {@code folder}. */
    public static void write(Path folder) throws IOException {
        try (InputStream script = NodeScript.class.getResourceAsStream(NAME)) {
            if (script == null) {
                throw new IOException(NAME + " is missing from this program's jar");
            }
            Files.copy(script, folder.resolve(NAME), StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
