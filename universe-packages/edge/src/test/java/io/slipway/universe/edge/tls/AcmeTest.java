package io.slipway.universe.edge.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.runtime.codes.FaultCode;
import io.slipway.universe.edge.MemorySecrets;
import io.slipway.universe.edge.route.Fault;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When certificates are ordered. The server refuses every order; EdgeSystemTest has a real one. */
class AcmeTest {
    private static final String HOST = "shop.example";
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private Acme acme;
    private boolean first = true;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        server.start();
        String directory = "http://localhost:" + server.getAddress().getPort() + "/dir";
        MemorySecrets secrets = new MemorySecrets(0);
        Lego none = new Lego(new Lego.Settings("", List.of(), List.of(), true, ""), Path.of("/"), secrets);
        acme = new Acme(new Acme.Settings(directory, ""), secrets, none, () -> first);
        assertThat(acme.thumbprint()).isNotEmpty();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void itsOwnIsRenewedInItsLastThirdAndAFailureIsRepeatedAfterAPause() throws InterruptedException {
        String own = "acme-" + HOST;
        assertThat(orders(own, Duration.ofDays(59))).isFalse();
        assertThat(orders(own, Duration.ofDays(61))).isTrue();
        assertThat(acme.faults().keySet())
                .singleElement()
                .asString()
                .contains(HOST, "next try at 2026-03-03T00:15:00Z");
        assertThat(orders(own, Duration.ofDays(61).plusMinutes(14))).isFalse();
        assertThat(orders(own, Duration.ofDays(61).plusMinutes(16))).isTrue();
    }

    @Test
    void aHostThatKeepsFailingIsTriedOnceADay() throws InterruptedException {
        List<Integer> hours = new ArrayList<>();
        for (int hour = 0; hour < 100; hour++) {
            if (orders("bought", Duration.ofDays(91).plusHours(hour).plusSeconds(hour))) {
                hours.add(hour);
            }
        }
        assertThat(hours).containsExactly(0, 1, 2, 3, 5, 9, 17, 33, 57, 81);
    }

    @Test
    void waitsAsLongAsARateLimitSays() throws InterruptedException {
        server.createContext("/dir", exchange -> {
            requests.incrementAndGet();
            byte[] problem = "{\"type\":\"urn:ietf:params:acme:error:rateLimited\"}".getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/problem+json");
            exchange.getResponseHeaders().add("Retry-After", "Sun, 05 Apr 2026 00:00:00 GMT");
            exchange.sendResponseHeaders(429, problem.length);
            exchange.getResponseBody().write(problem);
            exchange.close();
        });
        assertThat(orders("bought", Duration.ofDays(91))).isTrue();
        assertThat(orders("bought", Duration.ofDays(93))).isFalse();
        assertThat(orders("bought", Duration.ofDays(95))).isTrue();
    }

    @Test
    void thatOfAUserIsOnlyReplacedWhenItHasExpired() throws InterruptedException {
        assertThat(orders("bought", Duration.ofDays(89))).isFalse();
        assertThat(orders("bought", Duration.ofDays(91))).isTrue();
    }

    @Test
    void onlyOneInstanceOrdersAndAFailureIsAFaultOfTheApp() throws InterruptedException {
        assertThat(orders("bought", Duration.ofDays(91))).isTrue();
        assertThat(acme.faults().values()).containsExactly(new Fault(FaultCode.CERTIFICATE_FAILING, "/shop/web"));

        first = false;
        assertThat(orders("bought", Duration.ofDays(92))).isFalse();
        assertThat(acme.faults()).isEmpty();
    }

    private static List<Wish> wishes(String... hosts) {
        return Stream.of(hosts)
                .map(host -> new Wish(host, false, Set.of("/shop/web")))
                .toList();
    }

    /** Whether it asks the server when a certificate for 90 days has this age. */
    private boolean orders(String secret, Duration age) throws InterruptedException {
        int before = requests.get();
        Certificate present = new Certificate(secret, "a.pem", List.of(HOST), BEGIN, BEGIN.plus(Duration.ofDays(90)));
        acme.renew(wishes(HOST), List.of(present), BEGIN.plus(age));
        return requests.get() > before;
    }

    @Test
    void aWildcardIsNotOrderedButAsksForACertificate() throws InterruptedException {
        acme.renew(wishes("*.example"), List.of(), BEGIN);
        assertThat(acme.faults().keySet()).singleElement().asString().startsWith("*.example has no certificate");

        Certificate bought = new Certificate("bought", "a.pem", List.of("*.example"), BEGIN, BEGIN.plusSeconds(9));
        acme.renew(wishes("*.example", HOST), List.of(bought), BEGIN);
        assertThat(acme.faults().keySet()).isEmpty();
        assertThat(requests).hasValue(0);
    }
}
