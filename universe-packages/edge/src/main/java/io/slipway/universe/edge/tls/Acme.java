package io.slipway.universe.edge.tls;

import io.slipway.runtime.web.Proxies;
import io.slipway.universe.edge.SecretFolder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.toolbox.JoseUtils;
import org.shredzone.acme4j.util.KeyPairUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets certificates from an ACME server (RFC 8555) and puts them into the secret store. HAProxy answers an HTTP-01
 * challenge from the thumbprint of the account alone, so any instance can. Blocks; for one thread.
 */
public final class Acme {
    private static final Logger LOG = LoggerFactory.getLogger(Acme.class);
    private static final String ACCOUNT = "acme-account";
    private static final String CURVE = "secp256r1";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Let's Encrypt allows five failures per name and hour. */
    private static final Duration PAUSE = Duration.ofMinutes(15);

    /** It also pauses a name after many failures in a row, and asks for one try a day in the end. */
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    private final Settings settings;
    private final SecretFolder secrets;
    private final Map<String, Attempt> attempts = new TreeMap<>();
    private final Set<String> wildcards = new TreeSet<>();
    private @Nullable KeyPair key;

    /**
     * @param directory the URL of the server
     * @param email may be empty
     * @param orders whether this instance is the one that orders certificates
     */
    public record Settings(String directory, String email, boolean orders) {}

    /**
     * @param next the earliest time of another order
     * @param pause after that one, if it fails
     */
    private record Attempt(Instant next, Duration pause, String problem) {
        Attempt failed(Exception cause, Instant now) {
            Instant own = now.plus(pause);
            Optional<Instant> asked =
                    cause instanceof AcmeRateLimitedException limit ? limit.getRetryAfter() : Optional.empty();
            return new Attempt(
                    asked.filter(own::isBefore).orElse(own),
                    Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE)),
                    cause.getMessage() + (cause.getCause() == null ? "" : ": " + cause.getCause()));
        }
    }

    /** Does nothing yet. */
    public Acme(Settings settings, SecretFolder secrets) {
        this.settings = settings;
        this.secrets = secrets;
    }

    /** That of the account's key; empty until the instance that orders has made one. */
    public String thumbprint() throws IOException {
        if (key == null) {
            Security.addProvider(new BouncyCastleProvider()); // acme4j asks for it by name
            if (settings.orders() && secrets.find(ACCOUNT).isEmpty()) {
                secrets.put(ACCOUNT, pem(KeyPairUtils.createECKeyPair(CURVE)));
            }
            Optional<String> text = secrets.find(ACCOUNT);
            key = text.isEmpty() ? null : KeyPairUtils.readKeyPair(new StringReader(text.get()));
        }
        return key == null
                ? ""
                : Base64.getUrlEncoder().withoutPadding().encodeToString(JoseUtils.thumbprint(key.getPublic()));
    }

    /** Orders one for a host that has none, or whose own is due. Returns whether there is a new one. */
    public boolean renew(Set<String> hosts, List<Certificate> present, Instant now) throws InterruptedException {
        attempts.keySet().retainAll(hosts);
        wildcards.clear();
        KeyPair account = key;
        for (String host : hosts) {
            String secret = "acme-" + host;
            boolean has = present.stream()
                    .anyMatch(one -> one.covers(host)
                            && (one.secret().equals(secret) ? !one.isDue(now) : now.isBefore(one.expires())));
            Attempt last = attempts.getOrDefault(host, new Attempt(Instant.MIN, PAUSE, ""));
            if (has) {
                attempts.computeIfPresent(host, (any, attempt) -> new Attempt(attempt.next(), PAUSE, ""));
            } else if (host.startsWith("*")) {
                wildcards.add(host);
            } else if (account != null && settings.orders() && now.isAfter(last.next())) {
                try {
                    secrets.put(Certificates.FOLDER + "/" + secret, order(host, account));
                    attempts.put(host, new Attempt(now.plus(PAUSE), PAUSE, ""));
                    LOG.info("{} has a new certificate", host);
                    return true;
                } catch (AcmeException | IOException | RuntimeException e) {
                    attempts.put(host, last.failed(e, now));
                }
            }
        }
        return false;
    }

    /** One sentence for each host whose last order has failed, or that cannot have one. */
    public List<String> problems() {
        Stream<String> failed = attempts.entrySet().stream()
                .filter(one -> !one.getValue().problem().isEmpty())
                .map(one -> one.getKey() + " gets no certificate from " + settings.directory() + " (next try at "
                        + one.getValue().next().truncatedTo(ChronoUnit.SECONDS) + ", or when edge is restarted): "
                        + one.getValue().problem());
        Stream<String> impossible = wildcards.stream()
                .map(host -> host + " has no certificate, and ACME over HTTP gives"
                        + " none for a wildcard; store one as a secret in the folder " + Certificates.FOLDER);
        return Stream.concat(failed, impossible).toList();
    }

    /** acme4j builds its own HTTP client. */
    static Session session(String directory, Proxies proxies) {
        Session session = new Session(directory);
        session.networkSettings().setProxySelector(proxies);
        proxies.authenticator(URI.create(
                        session.provider().resolve(session.getServerUri()).toString()))
                .ifPresent(session.networkSettings()::setAuthenticator);
        return session;
    }

    private String order(String host, KeyPair accountKey) throws AcmeException, IOException, InterruptedException {
        AccountBuilder builder = new AccountBuilder().agreeToTermsOfService().useKeyPair(accountKey);
        Account account = (settings.email().isEmpty() ? builder : builder.addEmail(settings.email()))
                .create(session(settings.directory(), Proxies.ofProcess()));
        Order order = account.newOrder().domain(host).create();
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                Http01Challenge challenge = authorization
                        .findChallenge(Http01Challenge.class)
                        .orElseThrow(() -> new AcmeException("it offers no challenge http-01"));
                challenge.trigger();
                require(challenge.waitForCompletion(PATIENCE), challenge.getError());
            }
        }
        KeyPair own = KeyPairUtils.createECKeyPair(CURVE);
        order.waitUntilReady(PATIENCE);
        order.execute(own);
        require(order.waitForCompletion(PATIENCE), order.getError());
        StringWriter chain = new StringWriter();
        order.getCertificate().writeCertificate(chain);
        return chain + pem(own);
    }

    private static void require(Status status, Optional<Problem> problem) throws AcmeException {
        if (status != Status.VALID) {
            throw new AcmeException(problem.map(Problem::toString).orElse("its answer is " + status));
        }
    }

    private static String pem(KeyPair pair) throws IOException {
        StringWriter text = new StringWriter();
        KeyPairUtils.writeKeyPair(pair, text);
        return text.toString();
    }

    /** A context that trusts only these authorities, for a private server. */
    public static SSLContext trusting(String pem) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (var one : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))) {
            store.setCertificateEntry("authority-" + store.size(), one);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
