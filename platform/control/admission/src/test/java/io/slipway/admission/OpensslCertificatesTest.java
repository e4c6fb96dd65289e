package io.slipway.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.certificates.CertificateRequest;
import io.slipway.certificates.MasterRenewal;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.http.Peer;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.ServerTls;
import io.slipway.http.tls.TlsContexts;
import io.slipway.http.tls.TlsFolder;
import io.slipway.json.Json;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent joins over TLS with the certificates that the commands in security.md create, and with variants of them. */
@Needs(Need.OPENSSL)
@SlowTest
class OpensslCertificatesTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final SimulatedTime time = new SimulatedTime();
    private final Closers closers = new Closers();

    @TempDir
    private Path folder;

    private Admission admission;

    @AfterEach
    void stop() {
        closers.close();
    }

    @ParameterizedTest
    @CsvSource({
        "/O=$cluster, /O=$cluster",
        "/O=$cluster, ''",
        "/O=$cluster, /O=Example Ltd",
        "ec -pkeyopt ec_paramgen_curve:P-256, rsa:2048"
    })
    void anAgentJoinsAndTheMasterRenews(String onPage, String instead) throws IOException {
        Path master = issue("ours", onPage, instead);
        URI url = serve(master);
        NodeTls unjoined = fetchAuthorities(url, master);
        Path token = Files.writeString(
                folder.resolve("token"),
                done(() -> admission.make(Optional.empty(), Duration.ofHours(1)))
                        .text());

        new AgentJoin(folder.resolve("agent"), List.of(url)).join(token, "a1", unjoined, any -> asAgent(unjoined, url));

        NodeTls joined = open(folder.resolve("agent"), Peer.Role.AGENT);
        assertThat(joined.self().address()).isEqualTo("slipway://slipway/agent/a1");
        String csr = CertificateRequest.renewal(folder.resolve("agent"), "slipway", "a1", List.of("a1"))
                .pem();
        HttpRequest renew = HttpRequest.json(
                "POST", JoinApi.RENEW, Json.object().put("csr", csr).toString());
        assertThat(asAgent(joined, url).send(renew).join().status()).isEqualTo(200);
        SimulatedTime later = new SimulatedTime();
        later.advance(Duration.between(later.now(), Clock.system().now()).plusDays(300));
        assertThat(MasterRenewal.renewIfDue(master, later)).isTrue();
    }

    @Test
    void aRootWithoutTheClusterDoesNotMakeOtherMastersTrusted() throws IOException {
        Path master = issue("ours", "/O=$cluster", "");
        NodeTls agent = fetchAuthorities(serve(master), master);
        URI other = serve(issue("theirs", "/O=$cluster", ""));

        assertThatThrownBy(() -> asAgent(agent, other)
                        .send(HttpRequest.get(JoinApi.JOIN))
                        .join())
                .hasMessageContaining("is not trusted");
    }

    @Test
    void aRootThatNamesAnotherClusterIsExplained() throws IOException {
        Path master = issue("ours", "/O=$cluster", "/O=prod");
        URI url = serve(master);
        NodeTls agent = fetchAuthorities(url, master);

        assertThatThrownBy(() ->
                        asAgent(agent, url).send(HttpRequest.get(JoinApi.JOIN)).join())
                .hasMessageContainingAll("ca.pem has O=prod", "a root with O=slipway or without O");
    }

    /** Returns the master's folder. */
    private Path issue(String name, String onPage, String instead) throws IOException {
        String script = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(Checkout.path("docs/cluster/security.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains("openssl x509 -req"))
                .collect(Collectors.joining());
        assertThat(script).contains(onPage);
        Path work = Files.createDirectory(folder.resolve(name));
        Commands.run("sh", "-ec", "cd \"$0\"\n" + script.replace(onPage, instead), work.toString());
        return work.resolve("m1");
    }

    private URI serve(Path master) {
        MemoryLog log = new MemoryLog(new MemoryDisk(), time.newLoop("log"), () -> Duration.ofMillis(10));
        ComponentContext context =
                new ComponentContext(time.newLoop("admission"), new Ids(new Random(1)), new Metrics());
        admission = Admission.start(context, log);
        log.start();
        time.advance(Duration.ofSeconds(1));
        NodeTls tls = open(master, Peer.Role.MASTER);
        Machines machines = new Machines(context, admission, new MachinesTest.FakeCluster());
        JoinApi api = new JoinApi(machines, tls, master, Duration.ofDays(90), Clock.system());
        HttpServer server = HttpServer.start(
                HttpServerConfig.loopback(0)
                        .withTls(Optional.of(new ServerTls(tls.frontDoor(), ServerTls.Clients.ANYBODY))),
                request -> CompletableFuture.completedFuture(done(() -> api.handle(request))));
        return URI.create("https://127.0.0.1:" + closers.add("master", server).port());
    }

    private synchronized <T> T done(Supplier<CompletionStage<T>> request) {
        CompletionStage<T> answer = request.get();
        time.advance(Duration.ofSeconds(1));
        return answer.toCompletableFuture().join();
    }

    private NodeTls fetchAuthorities(URI url, Path master) {
        new AgentJoin(folder.resolve("agent"), List.of(url))
                .fetchAuthorities(
                        Pem.fingerprint(open(master, Peer.Role.MASTER).root()),
                        any -> new NetworkTransport(url, LIMIT, LIMIT, Optional.of(TlsContexts.unverified())));
        return open(folder.resolve("agent"), Peer.Role.AGENT);
    }

    private static NodeTls open(Path files, Peer.Role role) {
        return NodeTls.open(
                files,
                new TlsFolder.Wanted(role, role == Peer.Role.AGENT, Optional.empty(), List.of()),
                Optional.empty(),
                Clock.system());
    }

    private static HttpTransport asAgent(NodeTls agent, URI url) {
        return new NetworkTransport(url, LIMIT, LIMIT, Optional.of(agent.context(Set.of(Peer.Role.MASTER))));
    }
}
