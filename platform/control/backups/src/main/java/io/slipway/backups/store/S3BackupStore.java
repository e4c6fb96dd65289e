package io.slipway.backups.store;

import io.slipway.backups.file.BackupException;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.web.Proxies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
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
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** A folder in a bucket. Profiles and metadata services are only asked for a key, and only if it is given none. */
final class S3BackupStore implements BackupStore {
    private static final Logger LOG = LoggerFactory.getLogger(S3BackupStore.class);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(3);
    private static final Duration CALL_LIMIT = Duration.ofMinutes(10);

    private final BackupLocation location;
    private final String bucket;
    private final String prefix;
    private final S3Client client;

    private S3BackupStore(BackupLocation location) {
        MatchResult address = BackupLocation.S3
                .matcher(location.address())
                .results()
                .findFirst()
                .orElseThrow();

        this.location = location;
        this.bucket = address.group(1);
        this.prefix = (address.group(2) + "/").substring(1);
        this.client = S3Client.builder()
                .endpointOverride(URI.create(location.endpoint()))
                .region(Region.of(location.region()))
                .credentialsProvider(credentials(location.credentials()))
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(override -> override.defaultProfileFile(
                                ProfileFile.aggregator().build())
                        .apiCallTimeout(CALL_LIMIT))
                .httpClientBuilder(http(location))
                // Many stores know neither the newer checksums nor chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(S3Configuration.builder()
                        .chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(true)
                        .build())
                .build();
    }

    /** Returns the interface, so that callers load the SDK only when they get here. */
    static BackupStore open(BackupLocation location) {
        return new S3BackupStore(location);
    }

    /** The client closes it. */
    private static AwsCredentialsProvider credentials(String given) {
        if (given.isEmpty()) {
            return DefaultCredentialsProvider.builder().build();
        }
        List<String> lines = given.lines().toList();
        String[] key = lines.get(0).split(":", 2);
        return StaticCredentialsProvider.create(
                lines.size() == 1
                        ? AwsBasicCredentials.create(key[0], key[1])
                        : AwsSessionCredentials.create(key[0], key[1], lines.get(1)));
    }

    private static UrlConnectionHttpClient.Builder http(BackupLocation location) {
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder()
                .useEnvironmentVariablesValues(false)
                .useSystemPropertyValues(false);
        Proxies.ofProcess()
                .ofVariables(URI.create(location.endpoint()))
                .ifPresent(address -> proxy.endpoint(URI.create("http://" + address.host() + ":" + address.port()))
                        .username(address.user())
                        .password(address.password()));
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_LIMIT)
                .proxyConfiguration(proxy.build());
        return location.authorities().isEmpty()
                ? http
                : http.tlsTrustManagersProvider(() -> trusting(location.authorities()));
    }

    private static TrustManager[] trusting(String pem) {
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
            throw new BackupException("cannot use --s3-ca-file: " + e.getMessage());
        }
    }

    @Override
    public Map<String, Long> list() {
        Map<String, Long> sizes = new TreeMap<>();
        run(
                "list",
                () -> client.listObjectsV2Paginator(
                                request -> request.bucket(bucket).prefix(prefix).delimiter("/"))
                        .contents()
                        .forEach(file -> sizes.put(file.key().substring(prefix.length()), file.size())));
        return sizes;
    }

    @Override
    public void put(String name, byte[] content) {
        // Buckets with object lock require the MD5.
        run(
                "write to",
                () -> client.putObject(
                        request -> request.bucket(bucket).key(prefix + name).contentMD5(Md5Utils.md5AsBase64(content)),
                        RequestBody.fromBytes(content)));
    }

    @Override
    public byte[] get(String name) {
        try {
            return client.getObjectAsBytes(request -> request.bucket(bucket).key(prefix + name))
                    .asByteArrayUnsafe();
        } catch (SdkException | UncheckedIOException e) {
            throw failure("read " + name + " in", e);
        }
    }

    @Override
    public void delete(String name) {
        run(
                "delete " + name + " in",
                () -> client.deleteObject(request -> request.bucket(bucket).key(prefix + name)));
    }

    private void run(String verb, Runnable call) {
        try {
            call.run();
        } catch (SdkException | UncheckedIOException e) {
            throw failure(verb, e);
        }
    }

    private BackupException failure(String verb, RuntimeException failure) {
        String cause = String.valueOf(failure.getMessage()).replaceFirst(" \\((Service: S3|SDK Attempt).*", "");
        if (failure instanceof S3Exception refusal) {
            cause += refusal.statusCode() == 403
                    ? " (access is denied: check "
                            + (location.credentials().isEmpty() ? "the credential chain" : "--s3-credentials-file")
                            + " and the rights of its key)"
                    : " (status " + refusal.statusCode() + ")";
        } else if (cause.startsWith("Unable to load credentials")) {
            LOG.info("no credentials for {}: {}", location, cause);
            cause = "the credential chain has no key in variables, a profile or a role of the machine;"
                    + " provide one there, or use --s3-credentials-file";
        } else if (cause.contains("PKIX")) {
            cause = "its certificate is not trusted or has expired; name its authority in --s3-ca-file";
        }
        return new BackupException("cannot " + verb + " " + location + ": " + cause);
    }

    @Override
    public void close() {
        client.close();
    }
}
