package io.slipway.http.jetty;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import io.slipway.runtime.loop.Blocking;
import io.slipway.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The service gets the address of a proxied request as the client sent it. */
class RelayedAddressTest {
    private ServerSocket service;
    private HttpServer proxy;

    @BeforeEach
    void open() throws IOException {
        service = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        URI target = URI.create("http://127.0.0.1:" + service.getLocalPort());
        proxy = HttpServer.start(
                HttpServerConfig.loopback(0).withRelayed(path -> true),
                request -> CompletableFuture.completedStage(new HttpResponse.Relay(
                        Headers.NONE,
                        Servers.only(target),
                        1,
                        request.headers(),
                        (name, value) -> Optional.of(value))));
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
        service.close();
    }

    @ValueSource(
            strings = {
                "/a?q=b",
                "/a?q=a|b",
                "/a?target=sumSeries(a.{b,c}.*)&x=[1]",
                "/a?q={\"from\":\"<now-1h>\"}",
                "/a?q=^x`y`\\z",
                "/a?q=%7B%22a%22%7D+b%20c",
                "/a?",
                "/a;v=1/b@c:d,e!f$g&h'i(j)*k+l=m~n?q=1",
                "/a%20b%7Cc/%C3%A4?q=1",
                "//a//b?q=|",
                "/a|b",
                "/a[1]",
                "/a^b",
                "//example.org/b?q=1"
            })
    @ParameterizedTest
    void passesAddressesOnUnchanged(String address) throws Exception {
        assertPassedOn(address, address);
    }

    @CsvSource({
        "/größe/a|b, /gr%C3%B6%C3%9Fe/a|b",
        "/a?q=größe, /a?q=gr%C3%B6%C3%9Fe",
        "/a?q=|\uD83D\uDE00, /a?q=|%F0%9F%98%80",
        "/a?q=100%&x=%zz|%4, /a?q=100%25&x=%25zz|%254"
    })
    @ParameterizedTest
    void escapesAmbiguousCharacters(String address, String passed) throws Exception {
        assertPassedOn(address, passed);
    }

    private void assertPassedOn(String address, String passed) throws Exception {
        CompletableFuture<String> seen = CompletableFuture.supplyAsync(this::answerOne, Blocking.THREADS);
        String answer;
        try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), proxy.port())) {
            caller.setSoTimeout(20_000);
            caller.getOutputStream()
                    .write(("GET /s" + address + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            answer = new String(caller.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
        assertThat(answer).startsWith("HTTP/1.1 204");
        assertThat(seen.get(Await.seconds(), TimeUnit.SECONDS)).isEqualTo("GET " + passed + " HTTP/1.1");
    }

    private String answerOne() {
        try (Socket socket = service.accept()) {
            BufferedReader head =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            String first = head.readLine();
            while (!head.readLine().isEmpty()) {
                continue;
            }
            socket.getOutputStream()
                    .write("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return first;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
