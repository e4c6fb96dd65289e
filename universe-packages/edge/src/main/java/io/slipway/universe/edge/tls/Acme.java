package io.slipway.universe.edge.tls;

import io.slipway.runtime.codes.FaultCode;
import io.slipway.runtime.web.Proxies;
import io.slipway.universe.edge.SecretFolder;
import io.slipway.universe.edge.route.Fault;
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
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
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
 * challenge from the thumbprint of the account alone, so any instance can. {@link Lego} does DNS challenges. Blocks;
 * for one thread.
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
    private final Lego lego;
    private final BooleanSupplier orders;
    private List<Wish> lacking = List.of();
    private @Nullable KeyPair key;

    /**
     * @param directory the URL of the server
     * @param email may be empty
     */
    public record Settings(String directory, String email) {}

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

    /** @param orders whether this instance is the one that orders certificates now */
    public Acme(Settings settings, SecretFolder secrets, Lego lego, BooleanSupplier orders) {
        Security.addProvider(new BouncyCastleProvider()); // acme4j asks for it by name
        this.lego = lego;
        this.orders = orders;
        this.settings = settings;
        this.secrets = secrets;
    }

    /** That of the account's key. It is read each time, because two new instances may both have stored one. */
    public String thumbprint() throws IOException {
        if (secrets.find(ACCOUNT).isEmpty()) {
            secrets.put(ACCOUNT, pem(KeyPairUtils.createECKeyPair(CURVE)));
        }
        KeyPair stored =
                KeyPairUtils.readKeyPair(new StringReader(secrets.find(ACCOUNT).orElseThrow()));
        key = stored;
        return Base64.getUrlEncoder().withoutPadding().encodeToString(JoseUtils.thumbprint(stored.getPublic()));
    }

    /** Orders one for a name that has none, or whose own is due. Returns whether there is a new one. */
    public boolean renew(List<Wish> wishes, List<Certificate> present, Instant now) throws InterruptedException {
        attempts.keySet().retainAll(wishes.stream().map(Wish::name).collect(Collectors.toSet()));
        lacking = wishes.stream().filter(wish -> !has(wish, present, now)).toList();
        wishes.stream()
                .filter(wish -> !lacking.contains(wish))
                .forEach(wish ->
                        attempts.computeIfPresent(wish.name(), (any, last) -> new Attempt(last.next(), PAUSE, "")));
        KeyPair account = key;
        for (Wish wish : lacking) {
            Attempt last = attempts.getOrDefault(wish.name(), new Attempt(Instant.MIN, PAUSE, ""));
            if (account == null || (wish.isWildcard() && !wish.byDns()) || !now.isAfter(last.next())) {
                continue;
            } else if (!orders.getAsBoolean()) {
                attempts.clear();
                return false;
            }
            try {
                secrets.put(
                        Certificates.FOLDER + "/" + wish.secret(),
                        wish.byDns() ? orderByDns(wish.name(), account) : order(wish.name(), account));
                attempts.put(wish.name(), new Attempt(now.plus(PAUSE), PAUSE, ""));
                LOG.info("{} has a new certificate", wish.name());
                return true;
            } catch (AcmeException | IOException | RuntimeException e) {
                attempts.put(wish.name(), last.failed(e, now));
            }
        }
        return false;
    }

    private Account register(KeyPair accountKey) throws AcmeException {
        AccountBuilder builder = new AccountBuilder().agreeToTermsOfService().useKeyPair(accountKey);
        return (settings.email().isEmpty() ? builder : builder.addEmail(settings.email()))
                .create(session(settings.directory(), Proxies.ofProcess()));
    }

    private String orderByDns(String name, KeyPair accountKey) throws IOException, InterruptedException {
        return lego.order(name, settings, pem(accountKey), () -> {
            try {
                Account unused = register(accountKey);
            } catch (AcmeException e) {
                throw new IOException(e.getMessage(), e);
            }
        });
    }

    private static boolean has(Wish wish, List<Certificate> present, Instant now) {
        return present.stream()
                .anyMatch(one -> one.covers(wish.name())
                        && (one.secret().equals(wish.secret()) ? !one.isDue(now) : now.isBefore(one.expires())));
    }

    /** One for each owner of a name whose last order has failed, or that cannot have one; by its sentence. */
    public Map<String, Fault> faults() {
        Map<String, Fault> faults = new TreeMap<>();
        for (Wish wish : lacking) {
            failure(wish)
                    .ifPresent(why -> wish.owners()
                            .forEach(owner -> faults.put(
                                    wish.name() + (wish.owners().size() > 1 ? " of " + owner : "") + why,
                                    new Fault(FaultCode.CERTIFICATE_FAILING, owner))));
        }
        return faults;
    }

    private Optional<String> failure(Wish wish) {
        String byDns = "a DNS challenge needs the name in edge's option tls.dns-domains and, for a team, a reservation";
        if (wish.isWildcard() && !wish.byDns()) {
            return Optional.of(" has no certificate, and ACME over HTTP gives none for a wildcard; " + byDns
                    + ". Or store one as a secret in the folder " + Certificates.FOLDER);
        }
        boolean hint = !wish.byDns() && !lego.settings().provider().isEmpty();
        return Optional.ofNullable(attempts.get(wish.name()))
                .filter(last -> !last.problem().isEmpty())
                .map(last -> " gets no certificate from " + settings.directory() + " (next try at "
                        + last.next().truncatedTo(ChronoUnit.SECONDS) + ", or when edge is restarted): "
                        + last.problem() + (hint ? ". It was ordered by HTTP; " + byDns : ""));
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
        Order order = register(accountKey).newOrder().domain(host).create();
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
