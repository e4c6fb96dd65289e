package io.slipway.http.s3;

import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.web.Proxies;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * A folder in a bucket. Profiles and metadata services are only asked for a key, and only if it is given none. Every
 * method blocks.
 */
public final class Bucket implements AutoCloseable {
    /** S3 accepts up to 5 GiB in one request and 10,000 parts for one file. */
    public static final long PART_BYTES = 256L << 20;

    private static final int MAX_PARTS = 9_000;
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(3);

    private final BucketAccess access;
    private final Wording wording;
    private final S3Client client;

    /**
     * How a user of this class reports failures.
     *
     * @param credentials what people set the key with
     * @param authorities what they set the certificates with
     */
    public record Wording(
            String credentials, String authorities, BiFunction<String, Exception, RuntimeException> failure) {}

    /**
     * Does not connect yet.
     *
     * @param callLimit for one request with all its attempts
     */
    public Bucket(BucketAccess access, Wording wording, Duration callLimit) {
        this.access = access;
        this.wording = wording;
        S3ClientBuilder builder = S3Client.builder()
                .region(Region.of(access.region()))
                .credentialsProvider(credentials(access.credentials().strip()))
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(override -> override.defaultProfileFile(
                                ProfileFile.aggregator().build())
                        .addExecutionInterceptor(new Checksums())
                        .apiCallTimeout(callLimit))
                .httpClientBuilder(http())
                // Many stores know neither the newer checksums nor chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(S3Configuration.builder()
                        .chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(!access.endpoint().isEmpty())
                        .build());
        if (!access.endpoint().isEmpty()) {
            builder.endpointOverride(URI.create(access.endpoint()));
        }
        this.client = builder.build();
    }

    /** Gives each upload its MD5, which buckets with Object Lock require. */
    private static final class Checksums implements ExecutionInterceptor {
        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            SdkHttpRequest request = context.httpRequest();
            if (request.method() != SdkHttpMethod.PUT || context.requestBody().isEmpty()) {
                return request;
            }
            try (InputStream content =
                    context.requestBody().get().contentStreamProvider().newStream()) {
                return request.toBuilder()
                        .putHeader("Content-MD5", Md5Utils.md5AsBase64(content))
                        .build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The client closes it. */
    private static AwsCredentialsProvider credentials(String given) {
        if (given.isEmpty()) {
            return DefaultCredentialsProvider.builder().build();
        }
        List<String> lines = given.lines().map(String::strip).toList();
        String[] key = lines.get(0).split(":\\s*", 2);
        return StaticCredentialsProvider.create(
                lines.size() == 1
                        ? AwsBasicCredentials.create(key[0], key[1])
                        : AwsSessionCredentials.create(key[0], key[1], lines.get(1)));
    }

    private UrlConnectionHttpClient.Builder http() {
        String endpoint =
                access.endpoint().isEmpty() ? "https://s3." + access.region() + ".amazonaws.com" : access.endpoint();
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder()
                .useEnvironmentVariablesValues(false)
                .useSystemPropertyValues(false);
        Proxies.ofProcess()
                .ofVariables(URI.create(endpoint))
                .ifPresent(address -> proxy.endpoint(URI.create("http://" + address.host() + ":" + address.port()))
                        .username(address.user())
                        .password(address.password()));
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_LIMIT)
                .proxyConfiguration(proxy.build());
        return access.authorities().isEmpty()
                ? http
                : http.tlsTrustManagersProvider(() -> trusting(access.authorities()));
    }

    private TrustManager[] trusting(String pem) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : Pem.certificates(pem)) {
                store.setCertificateEntry(Pem.fingerprint(authority), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw wording.failure().apply("cannot use " + wording.authorities() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the sizes of the files whose names begin with a prefix.
     *
     * @param deep whether those in subfolders count
     */
    public Map<String, Long> list(String prefix, boolean deep) {
        return call("list", () -> {
            Map<String, Long> sizes = new TreeMap<>();
            int start = access.prefix().length();
            client.listObjectsV2Paginator(request ->
                            request.bucket(access.bucket()).prefix(key(prefix)).delimiter(deep ? null : "/"))
                    .contents()
                    .forEach(file -> sizes.put(file.key().substring(start), file.size()));
            return sizes;
        });
    }

    /** Writes a small file. */
    public void put(String name, byte[] content) {
        Object unused = call(
                "write to",
                () -> client.putObject(
                        request -> request.bucket(access.bucket()).key(key(name)), RequestBody.fromBytes(content)));
    }

    /** Copies a local file, in parts if it is larger than {@code partBytes}. */
    public void put(String name, Path file, long partBytes) {
        Object unused = call("write " + name + " to", () -> {
            long size = size(file);
            return size > partBytes
                    ? putParts(key(name), file, size, partBytes)
                    : client.putObject(
                            request -> request.bucket(access.bucket()).key(key(name)), RequestBody.fromFile(file));
        });
    }

    private Object putParts(String key, Path file, long size, long partBytes) {
        String upload = client.createMultipartUpload(
                        request -> request.bucket(access.bucket()).key(key))
                .uploadId();
        try {
            List<CompletedPart> parts = new ArrayList<>();
            long part = Math.max(partBytes, size / MAX_PARTS + 1);
            for (long from = 0; from < size; from += part) {
                long start = from;
                long length = Math.min(part, size - from);
                int number = parts.size() + 1;
                String tag = client.uploadPart(
                                request -> request.bucket(access.bucket())
                                        .key(key)
                                        .uploadId(upload)
                                        .partNumber(number),
                                RequestBody.fromContentProvider(
                                        () -> section(file, start, length), length, "application/octet-stream"))
                        .eTag();
                parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            }
            return client.completeMultipartUpload(request ->
                    request.bucket(access.bucket()).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
        } catch (RuntimeException e) {
            try {
                client.abortMultipartUpload(
                        request -> request.bucket(access.bucket()).key(key).uploadId(upload));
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

    /** Reads a small file. */
    public byte[] get(String name) {
        return call(
                "read " + name + " in",
                () -> client.getObjectAsBytes(
                                request -> request.bucket(access.bucket()).key(key(name)))
                        .asByteArrayUnsafe());
    }

    /** Copies a file to a new local one. */
    public void fetch(String name, Path target) {
        Object unused = call(
                "read " + name + " in",
                () -> client.getObject(
                        request -> request.bucket(access.bucket()).key(key(name)), target));
    }

    /** Deletes a file, if it exists. */
    public void delete(String name) {
        Object unused = call(
                "delete " + name + " in",
                () -> client.deleteObject(
                        request -> request.bucket(access.bucket()).key(key(name))));
    }

    private String key(String name) {
        return access.prefix() + name;
    }

    private <T> T call(String verb, Supplier<T> request) {
        try {
            return request.get();
        } catch (SdkException | UncheckedIOException e) {
            throw wording.failure().apply("cannot " + verb + " " + access + ": " + cause(e), e);
        }
    }

    private String cause(RuntimeException failure) {
        String cause = String.valueOf(failure.getMessage()).replaceFirst(" \\((Service: S3|SDK Attempt).*", "");
        if (failure instanceof S3Exception refusal) {
            String key = access.credentials().isEmpty() ? "the credential chain" : wording.credentials();
            return switch (refusal.statusCode()) {
                case 403 -> cause + " (access is denied: check " + key + " and the rights of its key)";
                case 404 -> cause + " (status 404: there is no such bucket or file)";
                default -> cause + " (status " + refusal.statusCode() + ")";
            };
        }
        if (cause.startsWith("Unable to load credentials")) {
            LoggerFactory.getLogger(Bucket.class).info("no credentials for {}: {}", access, cause);
            return "the credential chain has no key in variables, a profile or a role of the machine;"
                    + " provide one there, or use " + wording.credentials();
        }
        return cause.contains("PKIX")
                ? "its certificate is not trusted or has expired; name its authority in " + wording.authorities()
                : cause;
    }

    @Override
    public void close() {
        client.close();
    }
}
