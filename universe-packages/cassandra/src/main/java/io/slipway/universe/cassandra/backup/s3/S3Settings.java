package io.slipway.universe.cassandra.backup.s3;

import io.slipway.runtime.config.ConfigException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * Where an S3-compatible store is, and how to log in.
 *
 * @param endpoint its address, such as {@code https://minio.example.com:9000}; empty for AWS
 * @param region its name; many stores accept any
 * @param bucket which must exist
 * @param prefix before all keys; empty, or ends with a slash
 * @param accessKey the id of the key; empty for the SDK's credential chain
 * @param secretKey its secret; never logged
 * @param sessionToken of a temporary key, else empty; never logged
 */
public record S3Settings(
        String endpoint,
        String region,
        String bucket,
        String prefix,
        String accessKey,
        String secretKey,
        String sessionToken) {
    private static final String SCHEME = "s3://";

    /** Whether a location is in such a store. */
    public static boolean isS3(String location) {
        return location.startsWith(SCHEME);
    }

    /**
     * Reads the settings.
     *
     * @param location {@code s3://bucket} or {@code s3://bucket/folder}
     * @param credentials {@code ACCESS-KEY:SECRET-KEY}, possibly with a session token on a second line; or empty
     * @throws ConfigException with all problems
     */
    public static S3Settings of(String location, String endpoint, String region, String credentials) {
        List<String> problems = new ArrayList<>();
        String path = location.substring(SCHEME.length());
        String bucket = path.contains("/") ? path.substring(0, path.indexOf('/')) : path;
        String folder = path.substring(bucket.length()).replaceAll("^/+|/+$", "");
        if (!bucket.matches("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")) {
            problems.add("the backup location '" + location + "' has no valid bucket: expected s3://bucket/folder");
        }
        String[] lines = credentials.strip().split("\\R", 2);
        int colon = lines[0].indexOf(':');
        if (!credentials.isEmpty() && (colon < 1 || colon == lines[0].length() - 1)) {
            problems.add("the secret for backups must have the form ACCESS-KEY:SECRET-KEY; create it with"
                    + " 'slipway secret create' and name it in the option backup.credentials");
        }
        if (!endpoint.isEmpty() && !isAddress(endpoint)) {
            problems.add("the backup endpoint is '" + endpoint + "', expected such as https://minio.example.com:9000");
        }
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
        return new S3Settings(
                endpoint,
                region,
                bucket,
                folder.isEmpty() ? "" : folder + "/",
                lines[0].substring(0, Math.max(0, colon)),
                lines[0].substring(colon + 1).strip(),
                lines.length > 1 ? lines[1].strip() : "");
    }

    private static boolean isAddress(String endpoint) {
        try {
            URI uri = URI.create(endpoint);
            return uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return SCHEME + bucket + "/" + prefix + (endpoint.isEmpty() ? "" : " at " + endpoint);
    }
}
