package io.slipway.http.s3;

/**
 * Where a folder in a bucket is, and how to reach it.
 *
 * @param address {@code s3://bucket} or {@code s3://bucket/folder}
 * @param endpoint the URL of the service; empty for Amazon's
 * @param credentials {@code ACCESS-KEY:SECRET-KEY}, possibly with a session token on a second line; never shown. Empty
 *     for the SDK's credential chain
 * @param authorities certificates in PEM to trust in place of Java's; may be empty
 */
public record BucketAccess(String address, String endpoint, String region, String credentials, String authorities) {
    /** The start of an address. */
    public static final String SCHEME = "s3://";

    public String bucket() {
        return address.substring(SCHEME.length()).split("/", 2)[0];
    }

    /** Returns what comes before all keys: nothing, or a path that ends with a slash. */
    String prefix() {
        String folder = address.substring(SCHEME.length() + bucket().length()).replaceAll("^/+|/+$", "");
        return folder.isEmpty() ? "" : folder + "/";
    }

    @Override
    public String toString() {
        return endpoint.isEmpty() ? address : address + " at " + endpoint;
    }
}
