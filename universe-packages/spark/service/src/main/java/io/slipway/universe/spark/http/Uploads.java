package io.slipway.universe.spark.http;

import java.nio.file.Path;
import java.util.Optional;

/** Files that users upload for their drivers, by the SHA-256 of their content. May block. */
public interface Uploads {
    /** The complete file with this hash. */
    Optional<Path> find(String sha256);

    /** How many bytes of an incomplete file have arrived. */
    long received(String sha256);

    /**
     * Adds the next piece of a file.
     *
     * @param offset where it starts; 0 starts again
     * @param size of the whole file
     * @return whether the file is complete
     * @throws UploadException if the piece does not fit
     */
    boolean add(String sha256, long offset, long size, byte[] piece);
}
