package io.slipway.master.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.BearerToken;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.http.RecordIoDecoder;
import io.slipway.master.Master;
import io.slipway.master.MasterConfig;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Agents in other processes, which use only HTTP and JSON. */
class AgentSessionsTest {
    private static final BearerToken TOKEN = new BearerToken("0123456789abcdef");
    private static final String REGISTER = "{\"type\":\"REGISTER\",\"register\":{\"agent_info\":{"
            + "\"hostname\":\"far\",\"port\":5051,\"resources\":[{\"name\":\"cpus\",\"type\":\"SCALAR\","
            + "\"scalar\":{\"value\":4}}],\"attributes\":[],\"version\":\"1.0.0\"},\"tasks\":[],\"frameworks\":[]}}";

    private final ThreadEventLoop loop = new ThreadEventLoop("master", Clock.system(), 1000);
    private final MemoryLog log = MemoryLog.single(new MemoryDisk());
    private final Master master = Master.start(
            MasterConfig.of("test", "localhost", 7070, "0.1.0"),
            new ComponentContext(loop, Ids.secure(), new Metrics()),
            log);
    private final HttpTransport transport = new LoopbackTransport(new AgentSessions(
            master,
            master.agentGateway(),
            new AgentProof.SharedToken(TOKEN),
            host -> CompletableFuture.completedFuture(Optional.of(new AgentTerms(Attributes.parse("pool:ci"), false))
                    .filter(terms -> host.equals("spot"))),
            (registering, from) -> {},
            Ids.secure(),
            new Metrics(),
            master.handler()));

    @AfterEach
    void stop() {
        master.close();
        loop.close();
    }

    /** The agent's side of a session. */
    private final class Far implements HttpTransport.StreamListener {
        final RecordIoDecoder decoder = new RecordIoDecoder(1 << 20);
        final BlockingQueue<String> records = new LinkedBlockingQueue<>();
        final CompletableFuture<Integer> status = new CompletableFuture<>();
        final CompletableFuture<String> end = new CompletableFuture<>();
        final HttpTransport.StreamHandle handle;
        volatile String id = "";

        Far() {
            this(REGISTER);
        }

        Far(String register) {
            handle = transport.stream(request(TOKEN.addTo(json()), register), this);
        }

        String next() throws InterruptedException {
            String record = records.poll(Await.seconds(), TimeUnit.SECONDS);
            assertThat(record).as("a record within 10 s").isNotNull();
            return record;
        }

        int send(int sequence, String messages) {
            return AgentSessionsTest.this
                    .send(
                            TOKEN.addTo(json()).with("Mesos-Stream-Id", id),
                            "{\"type\":\"MESSAGES\",\"sequence\":" + sequence + ",\"messages\":[" + messages + "]}")
                    .status();
        }

        @Override
        public void onHeaders(int newStatus, Headers headers) {
            id = headers.first("Mesos-Stream-Id").orElse("");
            status.complete(newStatus);
        }

        @Override
        public void onBytes(byte[] piece) {
            decoder.feed(piece).forEach(record -> records.add(new String(record, StandardCharsets.UTF_8)));
        }

        @Override
        public void onEnd(String failure) {
            end.complete(failure);
        }
    }

    private static String register(AgentId id, String host, String attributes) {
        AgentInfo info =
                new AgentInfo(id, host, 5051, Resources.parse("cpus(bank):4"), Attributes.parse(attributes), "1.0.0");
        return MesosJson.fromAgent(new FromAgent.Register(info, List.of(), List.of()))
                .toString();
    }

    private AgentInfo onlyAgent() {
        assertThat(master.roster().join().agents()).hasSize(1);
        return master.roster().join().agents().get(0).info();
    }

    @Test
    void anAgentWithTermsOnlyDescribesWhatItHasDetected() throws InterruptedException {
        log.start();
        Far spot = new Far(register(null, "spot", "pool:bank;secure:yes;jdk:{17}"));
        assertThat(spot.next()).contains("REGISTERED");
        AgentInfo registered = onlyAgent();

        assertThat(registered.attributes()).isEqualTo(Attributes.parse("pool:ci;jdk:{17}"));
        assertThat(registered.resources()).isEqualTo(Resources.parse("cpus:4"));
        assertThat(spot.send(1, register(registered.id(), "other", "pool:bank")))
                .isEqualTo(202);
        assertThat(onlyAgent()).isEqualTo(registered);
    }

    @Test
    void anAgentWithTermsCannotHaveTheIdOfAnother() throws InterruptedException {
        log.start();
        Far far = new Far();
        assertThat(far.next()).contains("REGISTERED");
        AgentInfo owner = onlyAgent();
        far.handle.close();

        HttpResponse.Full answer = send(TOKEN.addTo(json()), register(owner.id(), "spot", ""));

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.text()).contains("belongs to 'far'");
        assertThat(onlyAgent()).isEqualTo(owner);
        assertThat(master.forget(owner.id()).join()).as("it is not unreachable").isFalse();
    }

    private static Headers json() {
        return Headers.of("Content-Type", "application/json");
    }

    private static HttpRequest request(Headers headers, String body) {
        return HttpRequest.of("POST", "/api/v1/agent", headers, body.getBytes(StandardCharsets.UTF_8));
    }

    private HttpResponse.Full send(Headers headers, String body) {
        return transport
                .send(request(headers, body))
                .orTimeout(Await.seconds(), TimeUnit.SECONDS)
                .join();
    }

    private boolean isConnected() {
        return master.view().orTimeout(Await.seconds(), TimeUnit.SECONDS).join().agents().stream()
                .anyMatch(agent -> agent.info().hostname().equals("far") && agent.connected());
    }

    private void awaitConnected(boolean wanted) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (isConnected() != wanted) {
            assertThat(System.nanoTime()).as("connected: " + wanted).isLessThan(end);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void anAgentWithTheTokenRegistersSendsMessagesAndUnregisters() throws Exception {
        log.start();
        Far agent = new Far();

        assertThat(agent.status.get(Await.seconds(), TimeUnit.SECONDS)).isEqualTo(200);
        assertThat(agent.next()).contains("\"type\":\"REGISTERED\"", "agent_id");
        assertThat(isConnected()).isTrue();
        assertThat(agent.send(1, "{\"type\":\"PONG\"},{\"type\":\"OF_A_LATER_RELEASE\",\"more\":{}}"))
                .as("agents may have a later version")
                .isEqualTo(202);
        assertThat(agent.send(2, "{\"type\":\"PONG\"},{\"type\":\"UNREGISTER\"}"))
                .isEqualTo(202);
        assertThat(agent.end.get(Await.seconds(), TimeUnit.SECONDS)).isEmpty();
        awaitConnected(false);
        assertThat(agent.send(3, "{\"type\":\"PONG\"}")).isEqualTo(404);
    }

    @Test
    void disconnectsAnAgentWhenItsStreamEnds() throws Exception {
        log.start();
        Far agent = new Far();
        assertThat(agent.next()).contains("REGISTERED");

        agent.handle.close();

        awaitConnected(false);
    }

    @Test
    void disconnectsAnAgentThatEndsItsSession() throws Exception {
        log.start();
        Far agent = new Far();
        assertThat(agent.next()).contains("REGISTERED");

        HttpResponse.Full answer = AgentSessionsTest.this.send(
                TOKEN.addTo(json()).with("Mesos-Stream-Id", agent.id),
                "{\"type\":\"MESSAGES\",\"sequence\":1,\"over\":true}");

        assertThat(answer.status()).isEqualTo(202);
        assertThat(agent.end.get(Await.seconds(), TimeUnit.SECONDS)).isEmpty();
        awaitConnected(false);
    }

    @Test
    void aRepeatedOrReorderedMessageEndsTheSession() throws Exception {
        log.start();
        Far agent = new Far();
        assertThat(agent.next()).contains("REGISTERED");
        assertThat(agent.send(1, "{\"type\":\"PONG\"}")).isEqualTo(202);

        assertThat(agent.send(1, "{\"type\":\"PONG\"}")).isEqualTo(409);

        assertThat(agent.end.get(Await.seconds(), TimeUnit.SECONDS)).isEmpty();
        awaitConnected(false);
    }

    @Test
    void refusesRequestsWithoutTheToken() {
        log.start();
        HttpResponse.Full none = send(json(), REGISTER);
        assertThat(none.status()).isEqualTo(401);
        assertThat(none.headers().first("WWW-Authenticate")).isPresent();
        assertThat(none.text()).contains("no join token", "join-token");

        HttpResponse.Full wrong = send(new BearerToken("another-token-of-16").addTo(json()), REGISTER);
        assertThat(wrong.status()).isEqualTo(401);
        assertThat(wrong.text()).contains("not this cluster's").doesNotContain("0123456789abcdef");
        assertThat(isConnected()).isFalse();
    }

    @Test
    void answers503WithoutLeadership() {
        HttpResponse.Full answer = send(TOKEN.addTo(json()), REGISTER);

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.text()).contains("leading");
    }

    @Test
    void reportsLeadershipToAgentsWithTheToken() {
        HttpRequest question = HttpRequest.of("GET", "/api/v1/agent", TOKEN.addTo(json()), new byte[0]);
        assertThat(status(question)).isEqualTo(503);
        log.start();

        assertThat(status(question)).isEqualTo(204);
        assertThat(status(HttpRequest.get("/api/v1/agent"))).isEqualTo(401);
    }

    private int status(HttpRequest request) {
        return transport
                .send(request)
                .orTimeout(Await.seconds(), TimeUnit.SECONDS)
                .join()
                .status();
    }

    @Test
    void explainsInvalidMessages() {
        log.start();
        assertThat(send(TOKEN.addTo(json()), "{\"type\":\"PONG\"}").text()).contains("REGISTER");
        assertThat(send(TOKEN.addTo(json()), "{\"type\":\"REGISTER\",\"register\":{}}"))
                .satisfies(answer -> {
                    assertThat(answer.status()).isEqualTo(400);
                    assertThat(answer.text()).contains("agent_info");
                });
    }

    @Test
    void passesOtherPathsOn() {
        log.start();
        assertThat(transport
                        .send(HttpRequest.get("/health"))
                        .orTimeout(Await.seconds(), TimeUnit.SECONDS)
                        .join()
                        .status())
                .isEqualTo(200);
    }
}
