package io.slipway.cli.command;

import io.slipway.backups.store.BackupLocation;
import io.slipway.client.Backups;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.util.Optional;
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

    /** The given options alone, as a change of the schedule. */
    public Backups.ScheduleChange change() {
        return change(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Adds the given options to the other fields of a schedule. */
    Backups.ScheduleChange change(
            Optional<String> to,
            Optional<String> key,
            Optional<String> cron,
            Optional<String> zone,
            Optional<Integer> keep,
            Optional<Integer> keepDays,
            Optional<String> readBack) {
        return new Backups.ScheduleChange(
                to,
                key,
                cron,
                zone,
                keep,
                keepDays,
                given(endpoint),
                given(region),
                Optional.of(key()).filter(text -> chain || !text.isEmpty()),
                given(text(authorities)),
                readBack);
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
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
        String text = new TextReader().read(file).text().strip();
        if (text.isEmpty()) {
            throw CommandException.usage("the file " + file + " is empty; --help says what it must contain");
        }
        return text;
    }
}
