package io.slipway.cli.command;

import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.client.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to reach a bucket. */
public final class S3Options {
    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "URL of the S3 service, such as https://s3.eu-west-1.amazonaws.com.")
    private String endpoint = "";

    @Option(
            names = "--s3-region",
            paramLabel = "NAME",
            description = "Region of the bucket, unless an endpoint of Amazon names it. Default: us-east-1.")
    private String region = "";

    @Option(
            names = "--s3-credentials-file",
            paramLabel = "FILE",
            description = "File with a line ACCESS-KEY:SECRET-KEY, and a session token below it if the key has one.")
    private @Nullable Path credentials;

    @Option(
            names = "--s3-credential-chain",
            description = "Take the key from AWS variables, a profile or the machine's role. This is the default,"
                    + " unless a schedule has a stored key.")
    private boolean chain;

    @Option(
            names = "--s3-ca-file",
            paramLabel = "FILE",
            description = "Certificate of the service's authority, if Java does not trust it.")
    private @Nullable Path authorities;

    /** A folder of this machine, or a bucket. */
    public BackupLocation location(String address) {
        return BackupLocation.of(
                address.contains("://")
                        ? address
                        : Path.of(address).toAbsolutePath().toString(),
                endpoint,
                region,
                key(),
                text(authorities));
    }

    /** The given options as fields of a schedule. */
    public Map<String, Json> fields() {
        Map<String, Json> fields = new TreeMap<>();
        Map.of("s3Endpoint", endpoint, "s3Region", region, "s3Credentials", key(), "s3Ca", text(authorities))
                .forEach((name, value) -> {
                    if (!value.isEmpty()) {
                        fields.put(name, Json.of(value));
                    }
                });
        if (chain) {
            fields.put("s3Credentials", Json.of(""));
        }
        return fields;
    }

    private String key() {
        if (chain && credentials != null) {
            throw CommandException.usage("--s3-credential-chain and --s3-credentials-file cannot be used together");
        }
        return text(credentials);
    }

    private static String text(@Nullable Path file) {
        if (file == null) {
            return "";
        }
        try {
            String text = Files.readString(file).strip();
            if (text.isEmpty()) {
                throw CommandException.usage("the file " + file + " is empty; --help says what it must contain");
            }
            return text;
        } catch (IOException e) {
            throw new BackupException("cannot read " + file, e);
        }
    }
}
