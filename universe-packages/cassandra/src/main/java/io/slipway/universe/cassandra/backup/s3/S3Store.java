package io.slipway.universe.cassandra.backup.s3;

import io.slipway.universe.cassandra.backup.BackupStore;
import io.slipway.universe.cassandra.backup.StoreException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A bucket of an S3-compatible store. Without a key it uses the SDK's credential chain. */
public final class S3Store implements BackupStore {
    /** S3 accepts up to 5 GiB in one request and 10,000 parts for one file. */
    private static final long PART_BYTES = 256L << 20;

    private static final int MAX_PARTS = 9_000;

    private final S3Settings settings;
    private final S3Client client;
    private final long partBytes;

    /** Does not connect yet. */
    public S3Store(S3Settings settings) {
        this(settings, PART_BYTES);
    }

    /** @param partBytes larger files are sent in parts of at least this size */
    S3Store(S3Settings settings, long partBytes) {
        this.settings = settings;
        this.partBytes = partBytes;
        S3ClientBuilder builder = S3Client.builder()
                .region(Region.of(settings.region()))
                .credentialsProvider(credentials(settings))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                // Nothing else is looked up in profiles or at the metadata service of a cloud.
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(override ->
                        override.defaultProfileFile(ProfileFile.aggregator().build()))
                // Other stores than Amazon's do not know its newer checksums; ours are in the manifest.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(S3Configuration.builder()
                        .chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(!settings.endpoint().isEmpty())
                        .build());
        if (!settings.endpoint().isEmpty()) {
            builder.endpointOverride(URI.create(settings.endpoint()));
        }
        this.client = builder.build();
    }

    /** The client closes it. */
    private static AwsCredentialsProvider credentials(S3Settings settings) {
        if (settings.accessKey().isEmpty()) {
            return DefaultCredentialsProvider.builder().build();
        }
        return StaticCredentialsProvider.create(
                settings.sessionToken().isEmpty()
                        ? AwsBasicCredentials.create(settings.accessKey(), settings.secretKey())
                        : AwsSessionCredentials.create(
                                settings.accessKey(), settings.secretKey(), settings.sessionToken()));
    }

    private <T> T at(String key, String verb, Supplier<T> action) {
        try {
            return action.get();
        } catch (S3Exception e) {
            String cause = e.statusCode() == 403
                    ? "access is denied: check "
                            + (settings.accessKey().isEmpty()
                                    ? "the role of the machine"
                                    : "the secret in backup.credentials")
                            + " and the rights of its key"
                    : e.statusCode() == 404 ? "there is no such bucket or file" : String.valueOf(e.getMessage());
            throw new StoreException("cannot " + verb + " '" + key + "' in " + settings + ": " + cause, e);
        } catch (SdkException | UncheckedIOException e) {
            String cause = String.valueOf(e.getMessage()).startsWith("Unable to load credentials")
                    ? "the credential chain has no key; give the machine a role, or set backup.credentials"
                    : e.getMessage();
            throw new StoreException("cannot " + verb + " '" + key + "' in " + settings + ": " + cause, e);
        }
    }

    @Override
    public Map<String, Long> list(String prefix) {
        return at(prefix, "list", () -> {
            Map<String, Long> sizes = new TreeMap<>();
            for (S3Object each : client.listObjectsV2Paginator(
                            request -> request.bucket(settings.bucket()).prefix(settings.prefix() + prefix))
                    .contents()) {
                sizes.put(each.key().substring(settings.prefix().length()), each.size());
            }
            return sizes;
        });
    }

    @Override
    public void put(String key, Path file) {
        Object unused = at(key, "write", () -> {
            long size = size(file);
            return size > partBytes
                    ? putParts(settings.prefix() + key, file, size)
                    : client.putObject(
                            request -> request.bucket(settings.bucket()).key(settings.prefix() + key),
                            RequestBody.fromFile(file));
        });
    }

    private Object putParts(String key, Path file, long size) {
        String upload = client.createMultipartUpload(
                        request -> request.bucket(settings.bucket()).key(key))
                .uploadId();
        try {
            List<CompletedPart> parts = new ArrayList<>();
            long part = Math.max(partBytes, size / MAX_PARTS + 1);
            for (long from = 0; from < size; from += part) {
                long start = from;
                long length = Math.min(part, size - from);
                int number = parts.size() + 1;
                String tag = client.uploadPart(
                                request -> request.bucket(settings.bucket())
                                        .key(key)
                                        .uploadId(upload)
                                        .partNumber(number),
                                RequestBody.fromContentProvider(
                                        () -> section(file, start, length), length, "application/octet-stream"))
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            }
            return client.completeMultipartUpload(request -> request.bucket(settings.bucket())
                    .key(key)
                    .uploadId(upload)
                    .multipartUpload(all -> all.parts(parts)));
        } catch (RuntimeException e) {
            try {
                client.abortMultipartUpload(
                        request -> request.bucket(settings.bucket()).key(key).uploadId(upload));
            } catch (RuntimeException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A part of a file as a stream. */
    private static InputStream section(Path file, long start, long length) {
        try {
            FileChannel channel = FileChannel.open(file);
            channel.position(start);
            return new Section(new BufferedInputStream(Channels.newInputStream(channel)), length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void put(String key, byte[] content) {
        Object unused = at(
                key,
                "write",
                () -> client.putObject(
                        request -> request.bucket(settings.bucket()).key(settings.prefix() + key),
                        RequestBody.fromBytes(content)));
    }

    @Override
    public byte[] get(String key) {
        return at(
                key,
                "read",
                () -> client.getObjectAsBytes(
                                request -> request.bucket(settings.bucket()).key(settings.prefix() + key))
                        .asByteArray());
    }

    @Override
    public void fetch(String key, Path target) {
        Object unused = at(
                key,
                "read",
                () -> client.getObject(
                        request -> request.bucket(settings.bucket()).key(settings.prefix() + key), target));
    }

    @Override
    public void delete(String key) {
        Object unused = at(
                key,
                "delete",
                () -> client.deleteObject(
                        request -> request.bucket(settings.bucket()).key(settings.prefix() + key)));
    }

    @Override
    public void close() {
        client.close();
    }
}
