package io.slipway.output;

import io.slipway.http.HttpTransport;
import java.io.IOException;
import java.nio.file.Path;

/** Collects a support archive from the API of a cluster, as {@code slipway diagnose} does. */
public interface ArchiveWriter {
    /**
     * Writes the archive, without secrets. Blocks.
     *
     * @param about the beginning of its {@code README.txt}
     */
    void write(HttpTransport frontDoor, Path file, String about) throws IOException;
}
