package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.client.Balancers;
import io.slipway.client.json.Json;
import io.slipway.testing.Await;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.Responses;
import io.slipway.universe.edge.route.App;
import io.slipway.universe.edge.route.Grants;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** What a real HAProxy does, and what edge reports, when tasks or their hosts are lost. */
@Needs(Need.HAPROXY)
class LostBackendsTest extends EdgeFixture {
    LostBackendsTest() throws IOException {}

    @Test
    void reportsTheAppsWithoutAWorkingBackend() throws IOException, InterruptedException {
        int dead = Ports.free();
        int port = Ports.free();
        route(
                app("/dead", "VHOST=dead", dead),
                app("/half", "VHOST=half", Ports.free(), backend("half")),
                app("/none", "PORT=" + port),
                app("/unrouted", "PORT=0"));
        Await.until("the check to fail", () -> !edge.outages().get("/dead").isEmpty());
        assertThat(edge.outages())
                .isEqualTo(Map.of(
                        "/dead",
                        "has no working backend for dead: it gets no answer from 127.0.0.1:" + dead,
                        "/half",
                        "",
                        "/none",
                        "has no working backend for the port " + port));
    }

    @Test
    void countsWhatTheTasksOfEachRouteAnswerSinceTheLastReport() throws IOException, InterruptedException {
        configure(Map.of("EDGE_TRUSTED_PROXIES", "127.0.0.9")); // which may have the certificate
        route(
                app("/web", "VHOST=a", backend("web")),
                app("/stuck", "VHOST=b", frozen().getAddress().getPort()),
                app("/tls", "VHOST=c;REDIRECT_TO_HTTPS=true", backend("tls")));
        List.of(get(http, "a", "/"), get(http, "a", "/fail"), get(http, "a", "/fail"), get(http, "c", "/"))
                .forEach(answer -> assertThat(answer).startsWith("HTTP/1.1"));
        Map<String, List<Long>> sums = new HashMap<>();
        Callable<Map<String, List<Long>>> report = () -> {
            edge.answers()
                    .forEach(one -> sums.merge(
                            one.route(),
                            List.of(
                                    one.answers().good(),
                                    one.answers().failed(),
                                    one.answers().open()),
                            (sum, more) -> List.of(sum.get(0) + more.get(0), sum.get(1) + more.get(1), more.get(2))));
            return sums;
        };
        Socket client = request("b");
        Await.until(
                "an open request",
                () -> List.of(0L, 0L, 1L).equals(report.call().get("b")));
        client.close();
        Await.until(
                "the abandoned request",
                () -> List.of(0L, 1L, 0L).equals(report.call().get("b")));

        assertThat(sums).containsOnlyKeys("a", "b");
        assertThat(sums.get("a")).startsWith(1L, 2L);
    }

    private void routeUnreachable(int port, String replacement) throws InterruptedException {
        edge.takeApps(
                App.versions(Json.parse(Responses.complete(
                                """
                {"id":"/db","labels":{"HAPROXY_GROUP":"external","HAPROXY_0_VHOST":"a"},"servicePorts":[0],
                 "responseSeconds":10,
                 "unreachable":[{"task":"old","host":"127.0.0.1","ports":[%d],"weight":100,"state":"READY"}],
                 "endpoints":[{"task":"new","host":"127.0.0.1","ports":[%d],"weight":100,"state":"%s"}]}""".formatted(port, servers.get(0).getAddress().getPort(), replacement),
                                Balancers.App.class))
                        .as(Balancers.App.class)),
                Grants.NONE);
    }

    @Test
    void keepsAnUnreachableTaskUntilAnotherServes() throws IOException, InterruptedException {
        backend("new");
        int old = backend("old");
        routeUnreachable(old, "UNCHECKED");
        assertThat(get(http, "a", "/")).endsWith("old / [http]");
        assertThat(edge.outages()).containsEntry("/db", "");
        routeUnreachable(old, "READY");
        assertThat(List.of(get(http, "a", "/"), get(http, "a", "/")))
                .allMatch(answer -> answer.endsWith("new / [http]"));
    }

    /** Until it is started, the kernel accepts its connections and nothing reads them. */
    private HttpServer frozen() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 1000);
        servers.add(server);
        return server;
    }

    private Socket request(String host) throws IOException {
        Socket client = new Socket(LOOPBACK, http);
        client.getOutputStream()
                .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    private void probeUntil(String what, Callable<Boolean> condition) {
        HangProbes probes = new HangProbes(edge);
        Await.until(what, () -> probes.round() > 0 && condition.call());
    }

    private String firstState() throws IOException {
        return status().get("backends").items().get(0).get("state").text("");
    }

    @Test
    void aFrozenTaskIsOutUntilItAnswersAndTheOnlyOneIsReported() throws IOException, InterruptedException {
        HttpServer one = frozen();
        HttpServer only = frozen();
        route(
                app("/a", "VHOST=a;BALANCE=first", one.getAddress().getPort(), backend("well")),
                app("/b", "VHOST=b", only.getAddress().getPort()));
        long start = System.nanoTime();
        Socket first = request("a");
        Socket second = request("b");
        try (first;
                second) {
            probeUntil("the frozen task to be out", () -> firstState().equals("unreachable"));
            System.out.println("a frozen task was out after " + Duration.ofNanos(System.nanoTime() - start));
            probeUntil("the report", () -> !edge.outages().get("/b").isEmpty());
            assertThat(get(http, "a", "/")).endsWith("well / [http]");
            assertThat(edge.outages()).containsEntry("/a", "");
            assertThat(haproxy.statistics())
                    .filteredOn(row -> row.get("svname").equals("BACKEND"))
                    .allMatch(row -> row.get("status").equals("UP"));
        } finally {
            one.start();
            only.start();
        }
        probeUntil(
                "both to be back",
                () -> firstState().equals("up") && edge.outages().get("/b").isEmpty());
    }
}
