package io.slipway.agent.registration;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.testing.RecordingMaster;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class MasterConnectionTest {
    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedLoop loop = time.newLoop("agent");
    private final Gateway gateway = new Gateway();
    private final Agent agent = new Agent();
    private final MasterConnection connection = new MasterConnection(gateway, loop, new Ids(new Random(1)), agent);

    private static final class Gateway implements AgentGateway {
        final List<Listener> listeners = new ArrayList<>();
        final List<FromAgent> sent = new ArrayList<>();
        int closed;

        @Override
        public Session open(Listener listener) {
            listeners.add(listener);
            return new Session() {
                @Override
                public void send(FromAgent message) {
                    sent.add(message);
                }

                @Override
                public void close() {
                    closed++;
                }
            };
        }

        Listener last() {
            return listeners.get(listeners.size() - 1);
        }
    }

    private static final class Agent implements MasterConnection.Listener {
        final List<String> events = new ArrayList<>();
        boolean ready = true;

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public FromAgent.Register register() {
            return new FromAgent.Register(
                    new AgentInfo(null, "h", 1, Resources.EMPTY, Attributes.NONE, "1"), List.of(), List.of());
        }

        @Override
        public void registered(ToAgent.Registered message) {
            events.add("registered");
        }

        @Override
        public void disconnected(String reason) {
            events.add("disconnected");
        }

        @Override
        public void refused(String reason) {
            events.add("refused " + reason);
        }

        @Override
        public void gone(String reason) {
            events.add("gone " + reason);
        }

        @Override
        public void message(ToAgent message) {
            events.add("message");
        }
    }

    private void register() {
        connection.open();
        gateway.last().onMessage(new ToAgent.Registered(RecordingMaster.AGENT));
        time.settle();
    }

    @Test
    void registersAndAnswersPings() {
        register();
        assertThat(agent.events).containsExactly("registered");
        gateway.last().onMessage(new ToAgent.Ping());
        time.settle();
        assertThat(gateway.sent).hasSize(2);
        assertThat(gateway.sent.get(1)).isInstanceOf(FromAgent.Pong.class);
    }

    @Test
    void retriesWithBackoff() {
        connection.open();
        for (int i = 0; i < 12; i++) {
            gateway.last().onClosed("no leader");
            time.settle();
            int before = gateway.listeners.size();
            long base = Math.min(60_000, 250L << i);
            time.advance(Duration.ofMillis(base / 2 - 1));
            assertThat(gateway.listeners).as("try %d", i).hasSize(before);
            time.advance(Duration.ofMillis(base / 2 + 1));
            assertThat(gateway.listeners).as("try %d", i).hasSize(before + 1);
        }
        assertThat(agent.events).isEmpty();
    }

    @Test
    void reconnectsQuicklyAfterARegistration() {
        register();
        gateway.last().onClosed("failover");
        time.advance(Duration.ofMillis(250));
        assertThat(gateway.listeners).hasSize(2);
        assertThat(agent.events).containsExactly("registered", "disconnected");
        assertThat(gateway.closed).isEqualTo(1);
    }

    @Test
    void spreadsReconnectionsOverTheTimeThatTheMasterHasSent() {
        List<Long> returns = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            register();
            gateway.last().onMessage(new ToAgent.Spread(Duration.ofSeconds(10)));
            time.settle();
            int before = gateway.listeners.size();
            long lost = time.nanoTime();
            gateway.last().onClosed("failover");
            while (gateway.listeners.size() == before) {
                time.advance(Duration.ofMillis(10));
            }
            returns.add((time.nanoTime() - lost) / 1_000_000);
        }
        assertThat(returns).allMatch(millis -> millis <= 10_260);
        assertThat(returns).as("some early").anyMatch(millis -> millis < 2_000);
        assertThat(returns).as("some late").anyMatch(millis -> millis > 8_000);
    }

    @Test
    void passesOnThatItWasDeclaredGoneAndReconnectsSoon() {
        connection.open();
        gateway.last().onMessage(new ToAgent.Gone("declared"));
        time.settle();
        assertThat(agent.events).containsExactly("gone declared");
        time.advance(Duration.ofMillis(250));
        assertThat(gateway.listeners).hasSize(2);
    }

    @Test
    void staysOutWhenItIsRemovedWhileConnected() {
        connection.open();
        gateway.last().onMessage(new ToAgent.Registered(new AgentId("a")));

        gateway.last().onMessage(new ToAgent.Gone("declared"));
        gateway.last().onClosed("declared");
        time.advance(Duration.ofHours(1));

        assertThat(agent.events).endsWith("gone declared");
        assertThat(gateway.listeners).hasSize(1);
        assertThat(connection.describe()).contains("restart it to join");
    }

    @Test
    void waitsUntilTheAgentIsReady() {
        agent.ready = false;
        connection.open();
        time.advance(Duration.ofMinutes(10));
        assertThat(gateway.listeners).isEmpty();
        agent.ready = true;
        time.advance(Duration.ofMillis(250));
        assertThat(gateway.listeners).hasSize(1);
    }

    @Test
    void endsASessionWhenItHasMissedAMessage() throws Exception {
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch over = new CountDownLatch(1);
        try (ThreadEventLoop small = new ThreadEventLoop("small", Clock.system(), 1)) {
            MasterConnection hurried = new MasterConnection(gateway, small, new Ids(new Random(1)), agent);
            small.execute(hurried::open);
            Await.until("opened", () -> gateway.listeners.size() == 1);
            gateway.last().onMessage(new ToAgent.Registered(RecordingMaster.AGENT));
            Await.until("registered", hurried::isRegistered);
            small.execute(() -> {
                busy.countDown();
                awaitUninterrupted(over);
            });
            busy.await();
            gateway.last().onMessage(new ToAgent.Ping());
            gateway.last().onMessage(new ToAgent.Spread(Duration.ZERO));
            over.countDown();
            Await.until("a new session", () -> gateway.listeners.size() == 2);
        }
        assertThat(agent.events).contains("disconnected");
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void ignoresMessagesOfAnOldSession() {
        register();
        AgentGateway.Listener old = gateway.last();
        old.onClosed("failover");
        time.advance(Duration.ofSeconds(1));
        old.onMessage(new ToAgent.Registered(RecordingMaster.AGENT));
        old.onClosed("again");
        time.settle();
        assertThat(agent.events).containsExactly("registered", "disconnected");
        assertThat(gateway.listeners).hasSize(2);
    }

    @Test
    void reconnectsWhenTheMasterDoesNotAnswer() {
        connection.open();
        time.advance(Duration.ofSeconds(31));
        assertThat(gateway.listeners).hasSize(2);
        assertThat(gateway.closed).isEqualTo(1);
    }

    @Test
    void reconnectsWhenPingsStop() {
        register();
        time.advance(Duration.ofHours(1));
        assertThat(agent.events).as("a master that never pings").containsExactly("registered");
        gateway.last().onMessage(new ToAgent.Ping());
        time.advance(Duration.ofSeconds(74));
        assertThat(agent.events).containsExactly("registered");
        time.advance(Duration.ofSeconds(2));
        assertThat(agent.events).containsExactly("registered", "disconnected");
    }

    @Test
    void retriesOnceAMinuteAfterARefusal() {
        connection.open();
        gateway.last().onMessage(new ToAgent.Refused("unknown version"));
        time.settle();
        assertThat(agent.events).containsExactly("refused unknown version");
        time.advance(Duration.ofSeconds(29));
        assertThat(gateway.listeners).hasSize(1);
        time.advance(Duration.ofSeconds(31));
        assertThat(gateway.listeners).hasSize(2);
    }

    @Test
    void staysClosedOnceEnded() {
        register();
        connection.close();
        connection.send(new FromAgent.Pong());
        time.advance(Duration.ofHours(1));
        assertThat(gateway.listeners).hasSize(1);
        assertThat(gateway.sent).hasSize(1);
    }
}
