package io.slipway.admission;

import io.slipway.certificates.CertificateException;
import io.slipway.certificates.CertificateRequest;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.tls.NodeTls;
import io.slipway.json.Json;
import io.slipway.runtime.loop.EventLoop;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews an agent's certificate after two thirds of its validity, and retries until it succeeds. The key stays the
 * same, so that only one file is replaced, and key and certificate match at any moment. Runs on the loop.
 */
public final class CertificateRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration CHECK_PERIOD_MAX = Duration.ofHours(1);
    private static final Duration CHECK_PERIOD_MIN = Duration.ofSeconds(1);

    /** The number of attempts in the remaining validity of a certificate. */
    private static final int TRIES = 20;

    private final EventLoop loop;
    private final Path folder;
    private final NodeTls tls;
    private final Supplier<List<URI>> masters;
    private final Function<URI, HttpTransport> network;
    private volatile String failure = "";

    private CertificateRenewal(
            EventLoop loop,
            Path folder,
            NodeTls tls,
            Supplier<List<URI>> masters,
            Function<URI, HttpTransport> network) {
        this.loop = loop;
        this.folder = folder;
        this.tls = tls;
        this.masters = masters;
        this.network = network;
    }

    /**
     * Starts to watch a certificate.
     *
     * @param loop runs it, and writes the file
     * @param masters the front all of the masters, in the order in which to try them
     * @param network connects to them with the current certificate
     */
    public static CertificateRenewal start(
            EventLoop loop,
            Path folder,
            NodeTls tls,
            Supplier<List<URI>> masters,
            Function<URI, HttpTransport> network) {
        CertificateRenewal renewal = new CertificateRenewal(loop, folder, tls, masters, network);
        loop.execute(renewal::check);
        return renewal;
    }

    /** Why the last renewal failed; empty if it did not. For any thread. */
    public String failure() {
        return failure;
    }

    private void check() {
        Duration left = Duration.between(loop.clock().now(), tls.renewal());
        if (left.isNegative() || left.isZero()) {
            renew();
        } else {
            checkAfter(left);
        }
    }

    private void checkAfter(Duration wait) {
        Duration least = wait.compareTo(CHECK_PERIOD_MIN) < 0 ? CHECK_PERIOD_MIN : wait;
        EventLoop.Timer _ =
                loop.schedule(least.compareTo(CHECK_PERIOD_MAX) > 0 ? CHECK_PERIOD_MAX : least, this::check);
    }

    private void renew() {
        String body;
        try {
            String csr = CertificateRequest.renewal(
                            folder,
                            tls.self().cluster(),
                            tls.self().name(),
                            List.of(tls.self().name()))
                    .pem();
            body = Json.object().put("csr", csr).toString();
        } catch (CertificateException | UncheckedIOException e) {
            failed(String.valueOf(e.getMessage()));
            return;
        }
        ask(masters.get(), 0, HttpRequest.json("POST", JoinApi.RENEW, body), "no master is known");
    }

    private void ask(List<URI> all, int index, HttpRequest request, String problem) {
        if (index >= all.size()) {
            failed(problem);
            return;
        }
        URI master = all.get(index);
        network.apply(master)
                .send(request)
                .whenComplete((answer, failure) -> loop.execute(() -> {
                    if (failure != null) {
                        ask(all, index + 1, request, String.valueOf(failure.getMessage()));
                    } else if (answer.status() != 200) {
                        ask(
                                all,
                                index + 1,
                                request,
                                master + " answered " + answer.status() + ": " + AgentJoin.message(answer));
                    } else {
                        install(answer);
                    }
                }));
    }

    private void install(HttpResponse.Full answer) {
        try {
            AgentJoin.install(folder, answer);
        } catch (CertificateException | AgentJoin.UnansweredException e) {
            failed(String.valueOf(e.getMessage()));
            return;
        }
        failure = "";
        LOG.info("the certificate of this agent was renewed");
        checkAfter(CHECK_PERIOD_MIN);
    }

    private void failed(String why) {
        failure = why;
        Instant end = tls.certificate().getNotAfter().toInstant();
        LOG.warn("the certificate of this agent, valid until {}, could not be renewed yet: {}", end, why);
        checkAfter(Duration.between(loop.clock().now(), end).dividedBy(TRIES));
    }
}
