package io.slipway.universe.registry;

import io.slipway.client.ClientException;
import io.slipway.client.Secrets;
import io.slipway.client.ServiceReports;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.RegistryKey;
import io.slipway.http.SiteGuard;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.tls.ServerTls;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.TaskConnection;
import io.slipway.universe.discovery.console.ConsoleServer;
import io.slipway.universe.discovery.health.HealthServer;
import io.slipway.universe.discovery.operation.Deletions;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OperationServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs Distribution behind a {@link Gate}, and cleans it. It ends when Distribution does. */
public final class RegistryProgram {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryProgram.class);
    private static final String ALL_ADDRESSES = "0.0.0.0";

    private RegistryProgram() {}

    /** The program. The exit code is 2 for invalid options. */
    public static void main(String[] args) {
        try {
            int status = run(RegistrySettings.of(System.getenv()), System.getenv());
            LOG.info("Distribution has ended with {}", status);
            System.exit(1);
        } catch (ConfigException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.error("the registry cannot start", e);
            System.exit(1);
        }
    }

    private static int run(RegistrySettings settings, Map<String, String> environment)
            throws IOException, InterruptedException {
        Clock clock = Clock.system();
        Path sandbox = Path.of("").toAbsolutePath();
        HttpTransport cluster = connection(
                environment,
                environment.getOrDefault("SLIPWAY_ACCOUNT_TOKEN", environment.getOrDefault("SLIPWAY_TOKEN", "")));
        Optional<OwnCertificate> own = settings.ownCertificate() && !settings.tls()
                ? Optional.of(OwnCertificate.in(sandbox.resolve("images/.certificates"), settings.addresses()))
                : Optional.empty();
        String published = own.isPresent() ? own.get().pem() : "";
        Logins logins = new Logins(
                settings.users() ? Optional.of(Files.readString(sandbox.resolve("users"))) : Optional.empty(),
                settings.teams() ? Optional.of(teams(settings, environment, cluster, published)) : Optional.empty(),
                clock);
        Optional<ServerTls> tls = settings.tls()
                ? Optional.of(tls(Files.readString(sandbox.resolve("tls.pem"))))
                : own.map(one -> tls(one.keys()));
        Store store = new Store(sandbox.resolve("images"));
        Pushes pushes = new Pushes(clock);
        Distribution distribution = new Distribution(settings.program(), sandbox, store);
        Process server = distribution.serve();
        Runtime.getRuntime().addShutdownHook(new Thread(server::destroy, "stop"));

        Executor worker = Executors.newFixedThreadPool(2, Daemons.named("store"));
        Optional<RemovedTeams> removed = Optional.of(new RemovedTeams(
                        cluster, store, pushes, settings.retention().shared(), worker))
                .filter(any -> settings.teams());
        Gate gate = new Gate(logins, distribution, store, pushes, cluster, removed, worker);
        String address = environment.getOrDefault("GATE_ADDRESS", ALL_ADDRESSES);
        HttpServer unused = listen(address, settings.port(), tls, gate);
        Cleanings cleanings = new Cleanings(
                new Cleaner(settings.retention(), settings.quiet(), store, distribution, pushes, cluster, clock),
                settings.cleans());
        ConsoleServer.start(cleanings);
        HealthServer health = HealthServer.start(
                address,
                settings.healthPort(),
                () -> distribution.answers() ? Optional.empty() : Optional.of("Distribution does not answer"));
        NodeOperation warnings = (parameters, progress) ->
                ServiceReports.Warnings.of(cleanings.warnings()).json().toString();
        NodeOperation deletions =
                (query, progress) -> Deletions.report(cleanings.deletions(Deletions.values(query)), List.of());
        OperationServer.serve(
                health, environment, settings.app(), 0, Map.of("show-warnings", warnings, Deletions.REPORT, deletions));
        Executors.newSingleThreadScheduledExecutor(Daemons.named("retention"))
                .scheduleWithFixedDelay(() -> cleanings.runIfDue(settings.hour()), 1, 1, TimeUnit.MINUTES);
        LOG.info("serving at {}", String.join(", ", settings.addresses()));
        return server.waitFor();
    }

    static HttpServer listen(String host, int port, Optional<ServerTls> tls, Gate gate) {
        HttpServerConfig usual = HttpServerConfig.on(host, port, Set.of());
        // Pushes wait while the registry is cleaned.
        HttpServerConfig config = new HttpServerConfig(
                host,
                port,
                Set.of(),
                usual.maxBodyBytes(),
                usual.maxBodiesBytes(),
                usual.maxStreamQueueBytes(),
                usual.maxThreads(),
                Duration.ofMinutes(10),
                usual.stopTimeout(),
                tls,
                Gate::isRelayed);
        // Like Distribution, it answers under every host name.
        return HttpServer.start(
                config,
                gate,
                guarded -> request ->
                        guarded.handle(request.withHeaders(request.headers().with(SiteGuard.PASSED, "1"))));
    }

    private static Logins.Teams teams(
            RegistrySettings settings, Map<String, String> environment, HttpTransport cluster, String certificate) {
        HttpTransport anonymous = connection(environment, "");
        int status = anonymous.send(HttpRequest.get(Logins.WHOAMI)).join().status();
        if (status != 401) {
            throw new ConfigException(List.of("security.teams needs a cluster with logins, but " + Logins.WHOAMI
                    + " answers " + status + " without one; use security.users instead"));
        }
        try {
            return new Logins.Teams(
                    anonymous,
                    shareKey(settings, cluster, certificate),
                    settings.retention().shared());
        } catch (ClientException e) {
            throw new ConfigException(
                    List.of("security.teams: cannot store the key for the logins of tasks: " + e.getMessage()
                            + ". Without TLS, set service.account-token to the secret with the token of a developer of "
                            + settings.app()));
        }
    }

    private static HttpTransport connection(Map<String, String> environment, String token) {
        return TaskConnection.of(
                Map.of("SLIPWAY_URL", environment.getOrDefault("SLIPWAY_URL", ""), "SLIPWAY_TOKEN", token.strip()));
    }

    /** Tells the masters the addresses of this registry, its own certificate, and the key for tasks' logins. */
    private static String shareKey(RegistrySettings settings, HttpTransport cluster, String certificate) {
        Secrets secrets = new SlipwayClient(cluster).secrets();
        String path = settings.app().substring(1) + "/" + RegistryKey.SECRET;
        Optional<String> stored = secrets.find(path);
        String key = stored.flatMap(RegistryProgram::key)
                .orElseGet(() -> Ids.secure().hex(32));
        String value = Json.object()
                .with("key", key)
                .with("addresses", Json.texts(settings.addresses()))
                .with("certificate", certificate.isEmpty() ? Json.MISSING : Json.of(certificate))
                .toString();
        if (stored.isEmpty()) {
            secrets.create(path, value);
        } else if (!stored.get().equals(value)) {
            secrets.change(path, value);
        }
        return key;
    }

    private static Optional<String> key(String secret) {
        try {
            return Json.parse(secret).get("key").text();
        } catch (JsonException e) {
            return Optional.empty();
        }
    }

    static ServerTls tls(String pem) throws IOException {
        try {
            List<X509Certificate> chain = Pem.certificates(pem);
            if (chain.isEmpty()) {
                throw new GeneralSecurityException("it has no certificate");
            }
            char[] password = OwnCertificate.PASSWORD.toCharArray();
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(null, password);
            keys.setKeyEntry("registry", Pem.key(pem, chain.get(0)), password, chain.toArray(X509Certificate[]::new));
            return tls(keys);
        } catch (GeneralSecurityException e) {
            throw new ConfigException(
                    List.of("the secret of security.certificate needs a certificate chain and its private key: "
                            + e.getMessage()));
        }
    }

    static ServerTls tls(KeyStore keys) {
        try {
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(keys, OwnCertificate.PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return new ServerTls(context, ServerTls.Clients.ANYBODY);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot use the key of the certificate", e);
        }
    }
}
