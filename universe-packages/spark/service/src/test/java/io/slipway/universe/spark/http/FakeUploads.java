package io.slipway.universe.spark.http;

import java.nio.file.Path;
import java.util.Optional;

/** Has no files and takes none. */
final class FakeUploads implements Uploads {
    @Override
    public Optional<Path> find(String sha256) {
        return Optional.empty();
    }

    @Override
    public long received(String sha256) {
        return 0;
    }

    @Override
    public boolean add(String sha256, long offset, long size, byte[] piece) {
        throw new UploadException("this store takes no files");
    }
}
