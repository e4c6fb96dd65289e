package io.slipway.backups.store;

import io.slipway.backups.file.BackupException;
import io.slipway.runtime.text.S3Region;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Where a {@link BackupStore} is. For a folder all but the address is empty.
 *
 * @param address an absolute path, or {@code s3://bucket/folder}
 * @param endpoint the URL of the S3 service
 * @param credentials {@code ACCESS-KEY:SECRET-KEY}, with a session token on a second line if it has one; never
 *     shown. Empty for the SDK's credential chain
 * @param authorities certificates in PEM to trust in place of Java's; may be empty
 */
public record BackupLocation(String address, String endpoint, String region, String credentials, String authorities) {
    static final Pattern S3 = Pattern.compile("s3://([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])((?:/[^/\\p{Cntrl}]+)*)/?");

    /** Whether a folder on this type of file system is lost with its host. */
    public static boolean isLocalDisk(String fileSystem) {
        return fileSystem.matches("ext.*|xfs|btrfs|zfs|f2fs|apfs|overlay.*|tmpfs");
    }

    /** @throws BackupException if a value is missing or wrong */
    public static BackupLocation of(
            String address, String endpoint, String region, String credentials, String authorities) {
        if (address.matches("/\\P{Cntrl}*")) {
            require(
                    (endpoint + region + credentials + authorities).isEmpty(),
                    address + " is a folder; leave out the options for S3");
            return new BackupLocation(address, "", "", "", "");
        }
        require(
                address.length() < 900 && S3.matcher(address).matches(),
                "the location is '" + address + "', expected an absolute path or s3://bucket/folder");
        require(
                isEndpoint(endpoint),
                address
                        + " needs --s3-endpoint with a URL without login and query, such as"
                        + " https://s3.eu-west-1.amazonaws.com or https://minio.example.com:9000");
        require(region.matches("[A-Za-z0-9-]{0,63}"), "--s3-region is '" + region + "', expected such as eu-west-1");
        require(
                credentials.strip().matches("|[!-~&&[^:]]+:\\S.*(\\R[!-~]+)?"),
                "--s3-credentials-file must have a line ACCESS-KEY:SECRET-KEY, and at most a session token below it");
        return new BackupLocation(address, endpoint, S3Region.of(endpoint, region), credentials.strip(), authorities);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new BackupException(message);
        }
    }

    private static boolean isEndpoint(String text) {
        try {
            return text.matches("https?://[^@?#]+") && new URI(text).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** Does not connect yet. The caller closes it. */
    public BackupStore open() {
        return endpoint.isEmpty() ? new FolderBackupStore(Path.of(address)) : S3BackupStore.open(this);
    }

    @Override
    public String toString() {
        return endpoint.isEmpty() ? address : address + " at " + endpoint;
    }
}
