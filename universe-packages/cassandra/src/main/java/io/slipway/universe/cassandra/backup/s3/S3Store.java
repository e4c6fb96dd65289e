package io.slipway.universe.cassandra.backup.s3;

import io.slipway.http.s3.Bucket;
import io.slipway.http.s3.BucketAccess;
import io.slipway.runtime.config.ConfigException;
import io.slipway.universe.cassandra.backup.BackupStore;
import io.slipway.universe.cassandra.backup.StoreException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A folder in a bucket.
 *
 * @param partBytes larger files are sent in parts of at least this size
 */
public record S3Store(Bucket bucket, long partBytes) implements BackupStore {
    /** One request downloads a whole file of a table. */
    private static final Duration CALL_LIMIT = Duration.ofDays(1);

    /**
     * Does not connect yet.
     *
     * @throws ConfigException with all problems of the options
     */
    public static S3Store open(BucketAccess access, long partBytes) {
        List<String> problems = new ArrayList<>();
        if (!access.bucket().matches("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")) {
            problems.add(
                    "the backup location '" + access.address() + "' has no valid bucket: expected s3://bucket/folder");
        }
        if (!access.credentials().isEmpty() && !access.credentials().strip().matches("[^:\\n]+:.(?s).*")) {
            problems.add("the secret for backups must have the form ACCESS-KEY:SECRET-KEY; create it with"
                    + " 'slipway secret create' and name it in the option backup.credentials");
        }
        if (!access.endpoint().isEmpty() && !isAddress(access.endpoint())) {
            problems.add("the backup endpoint is '" + access.endpoint()
                    + "', expected such as https://minio.example.com:9000");
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        Bucket.Wording wording =
                new Bucket.Wording("the secret in backup.credentials", "backup.ca", StoreException::new);
        return new S3Store(new Bucket(access, wording, CALL_LIMIT), partBytes);
    }

    private static boolean isAddress(String endpoint) {
        try {
            URI uri = URI.create(endpoint);
            return uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public Map<String, Long> list(String prefix) {
        return bucket.list(prefix, true);
    }

    @Override
    public void fetch(String name, Path target) {
        bucket.fetch(name, target);
    }

    @Override
    public void put(String name, Path file) {
        bucket.put(name, file, partBytes);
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
