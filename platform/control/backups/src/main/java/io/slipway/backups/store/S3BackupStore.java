package io.slipway.backups.store;

import io.slipway.backups.file.BackupException;
import io.slipway.http.s3.Bucket;
import io.slipway.http.s3.BucketAccess;
import java.time.Duration;
import java.util.Map;

/** A folder in a bucket. */
record S3BackupStore(Bucket bucket) implements BackupStore {
    private static final Duration CALL_LIMIT = Duration.ofMinutes(10);

    /** Returns the interface, so that callers load the SDK only when they get here. */
    static BackupStore open(BackupLocation at) {
        return new S3BackupStore(new Bucket(
                new BucketAccess(at.address(), at.endpoint(), at.region(), at.credentials(), at.authorities()),
                new Bucket.Wording(
                        "--s3-credentials-file", "--s3-ca-file", (message, cause) -> new BackupException(message)),
                CALL_LIMIT));
    }

    @Override
    public Map<String, Long> list() {
        return bucket.list("", false);
    }

    @Override
    public void put(String name, byte[] content) {
        bucket.put(name, content);
    }

    @Override
    public byte[] get(String name) {
        return bucket.get(name);
    }

    @Override
    public void delete(String name) {
        bucket.delete(name);
    }

    @Override
    public void close() {
        bucket.close();
    }
}
