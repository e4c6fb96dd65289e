package io.slipway.admission;

import io.slipway.certificates.CertificateRequest;
import io.slipway.certificates.TlsFiles;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Peer;
import io.slipway.http.tls.NodeTls;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.runtime.pem.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the first certificate of an agent from a master. Blocks; used once, by the thread that starts the process.
 *
 * <p>Key and certificate request are written to disk first and used again if the process dies in between, because a
 * token is valid for one key. Nothing is sent to a master before its certificate was verified.
 */
public final class AgentJoin {
    /** The certificate request, as long as there is no certificate. */
    static final String REQUEST = "node.csr";

    private static final Logger LOG = LoggerFactory.getLogger(AgentJoin.class);
    private static final Duration RETRY_LIMIT = Duration.ofSeconds(75);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    private final Path folder;
    private final List<URI> masters;

    /** The masters do not admit this agent, or they belong to another cluster. Another attempt does not help. */
    public static final class RefusedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message);
        }
    }

    /** No master responded as expected. Another attempt may help. */
    public static final class UnansweredException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnansweredException(String message) {
            super(message);
        }
    }

    /**
     * A join.
     *
     * @param folder the agent's {@code tls-folder}; created if it does not exist
     * @param masters their front doors
     */
    public AgentJoin(Path folder, List<URI> masters) {
        this.folder = folder;
        this.masters = List.copyOf(masters);
    }

    /**
     * Downloads the certificates of the cluster's authorities.
     *
     * @param fingerprint the expected fingerprint of the root certificate
     * @param unverified connects to a master without checking its certificate
     */
    public void fetchAuthorities(String fingerprint, Function<URI, HttpTransport> unverified) {
        String text = untilAnswered(unverified, HttpRequest.get(JoinApi.JOIN)).text();
        List<X509Certificate> all;
        try {
            all = Pem.certificates(text);
        } catch (GeneralSecurityException e) {
            throw new RefusedException("the list of the cluster's authorities from a master " + e.getMessage());
        }
        if (all.size() != 3 || !Pem.fingerprint(all.get(0)).equals(fingerprint)) {
            throw new RefusedException("the root certificate from a master has the fingerprint "
                    + Pem.fingerprint(all.get(0)) + ", and ca-fingerprint is " + fingerprint
                    + ": the address belongs to another cluster, or the connection is intercepted. The token was not"
                    + " sent");
        }
        new TlsFiles(List.of(
                        open(TlsFiles.AGENTS_CA, all.get(2)),
                        open(TlsFiles.MASTERS_CA, all.get(1)),
                        open(TlsFiles.CA, all.get(0))))
                .write(folder);
        LOG.info("the cluster's root certificate has the expected fingerprint {}", fingerprint);
    }

    private static TlsFiles.Entry open(String name, X509Certificate certificate) {
        return new TlsFiles.Entry(name, Pem.text(certificate), false);
    }

    /**
     * Exchanges the token for a certificate, and deletes the token.
     *
     * @param tokenFile the file with the token
     * @param name the agent's hostname
     * @param tls the certificates of the authorities
     * @param verified connects to a master and checks its certificate
     */
    public void join(Path tokenFile, String name, NodeTls tls, Function<URI, HttpTransport> verified) {
        try {
            String token = Files.readString(tokenFile).strip();
            String body = Json.object()
                    .put("token", token)
                    .put("csr", request(tls.cluster().orElseGet(() -> askForCluster(verified)), name))
                    .toString();
            HttpResponse.Full answer = untilAnswered(verified, HttpRequest.json("POST", JoinApi.JOIN, body));
            install(folder, answer);
            Files.deleteIfExists(folder.resolve(REQUEST));
            Files.deleteIfExists(tokenFile);
            LOG.info("this agent was admitted as '{}'", name);
        } catch (IOException e) {
            throw new UnansweredException(
                    "the files with token and certificate request cannot be read or written: " + e);
        }
    }

    private String askForCluster(Function<URI, HttpTransport> verified) {
        return untilAnswered(verified, HttpRequest.get(JoinApi.JOIN))
                .headers()
                .first(JoinApi.CLUSTER_HEADER)
                .filter(Peer::isClusterId)
                .orElseThrow(() -> new RefusedException("neither " + folder.resolve(TlsFiles.CA)
                        + " nor the master names the cluster; use authorities with"
                        + " O=<cluster-id> in their subjects"));
    }

    /** Stores the certificate that a master has issued. */
    static void install(Path folder, HttpResponse.Full answer) {
        try {
            String chain = Json.parse(answer.body()).path("certificate").asText();
            new TlsFiles(List.of(new TlsFiles.Entry(TlsFiles.NODE, chain, false))).write(folder);
        } catch (JsonException e) {
            throw new UnansweredException("a master's response is not JSON: " + e.getMessage());
        }
    }

    private String request(String cluster, String name) throws IOException {
        Path file = folder.resolve(REQUEST);
        if (Files.exists(file) && Files.exists(folder.resolve(TlsFiles.NODE_KEY))) {
            CertificateRequest before = CertificateRequest.read(Files.readString(file));
            String identity = new Peer(cluster, Peer.Role.AGENT, name).address();
            if (before.identities().equals(List.of(identity))) {
                return before.pem();
            }
        }
        CertificateRequest.WithKey made = CertificateRequest.create(cluster, name, List.of(name));
        List<TlsFiles.Entry> files = new ArrayList<>(made.keyFile().files());
        files.add(new TlsFiles.Entry(REQUEST, made.request().pem(), true));
        new TlsFiles(files).write(folder);
        return made.request().pem();
    }

    /** Sends the request to the masters in turn until one of them accepts or refuses it. */
    private HttpResponse.Full untilAnswered(Function<URI, HttpTransport> network, HttpRequest request) {
        List<HttpTransport> connections = masters.stream().map(network).toList();
        List<String> problems = new ArrayList<>();
        long tries = RETRY_LIMIT.dividedBy(RETRY_PAUSE);
        for (long i = 0; i < tries; i++) {
            problems.clear();
            for (int master = 0; master < masters.size(); master++) {
                Optional<HttpResponse.Full> answer =
                        ask(connections.get(master), masters.get(master), request, problems);
                if (answer.isPresent()) {
                    return answer.get();
                }
            }
            if (i == 0) {
                LOG.info("no master admits this agent yet: {}; retrying", String.join("; ", problems));
            }
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        throw new UnansweredException("no master could issue a certificate: " + String.join("; ", problems)
                + ". Check that the setting masters has their addresses and that they are running");
    }

    private static Optional<HttpResponse.Full> ask(
            HttpTransport connection, URI master, HttpRequest request, List<String> problems) {
        HttpResponse.Full answer;
        try {
            answer = connection
                    .send(request)
                    .orTimeout(ANSWER_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            problems.add(String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
            return Optional.empty();
        }
        if (answer.status() == 200) {
            return Optional.of(answer);
        }
        if (answer.status() == 429 || answer.status() >= 500) {
            problems.add(master + " answered " + answer.status() + " (" + message(answer) + ")");
            return Optional.empty();
        }
        throw new RefusedException(master + " does not admit this agent: " + message(answer));
    }

    static String message(HttpResponse.Full answer) {
        try {
            return Json.parse(answer.body()).path("message").asText(answer.text());
        } catch (JsonException e) {
            return answer.text();
        }
    }
}
