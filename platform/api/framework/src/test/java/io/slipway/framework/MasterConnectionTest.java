package io.slipway.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MasterConnectionTest {
    private static final FrameworkInfo INFO =
            new FrameworkInfo(null, "test", "", List.of("a", "b"), Duration.ZERO, true, "", "", "", Set.of(), Map.of());
    private static final Event.Subscribed SUBSCRIBED =
            new Event.Subscribed(new FrameworkId("f1"), Duration.ofSeconds(15), "m1");

    private final SimulatedTime time = new SimulatedTime();
    private final List<SchedulerGateway.Listener> subscriptions = new ArrayList<>();
    private final List<Set<String>> suppressed = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final List<String> handled = new ArrayList<>();
    private boolean unreachable;
    private final MasterConnection connection =
            new MasterConnection(time.newLoop("framework"), this::subscribe, new Ids(new Random(1)), new Recorder());

    private SchedulerGateway.Subscription subscribe(
            FrameworkInfo framework, Set<String> roles, SchedulerGateway.Listener listener) {
        if (unreachable) {
            throw new IllegalStateException("no route");
        }
        subscriptions.add(listener);
        suppressed.add(roles);
        return new SchedulerGateway.Subscription() {
            @Override
            public void call(Call call) {
                calls.add(call);
            }

            @Override
            public void close() {}
        };
    }

    /** Records the calls of the handler. */
    private final class Recorder implements MasterConnection.Handler {
        @Override
        public void onEvents(List<Event> events) {
            events.forEach(event -> handled.add(event.getClass().getSimpleName()));
        }

        @Override
        public void onDisconnected(String reason) {
            handled.add("disconnected: " + reason);
        }

        @Override
        public void onRefused(Event.Refused refusal) {
            handled.add("refused: " + refusal.message());
        }
    }

    private void open() {
        connection.open(() -> new MasterConnection.Registration(INFO, Set.of("b")));
    }

    private SchedulerGateway.Listener subscription(int number) {
        return subscriptions.get(number);
    }

    @Test
    void sendsCallsOnceTheFrameworkIsSubscribed() {
        open();
        connection.call(new Call.Revive(Set.of()));
        assertThat(calls).isEmpty();
        assertThat(suppressed).containsExactly(Set.of("b"));

        subscription(0).onEvent(SUBSCRIBED);
        time.settle();
        connection.call(new Call.Revive(Set.of()));
        assertThat(handled).containsExactly("Subscribed");
        assertThat(calls).hasSize(1);
    }

    @Test
    void subscribesAgainWithABackoffAndIgnoresTheOldSubscription() {
        open();
        subscription(0).onEvent(SUBSCRIBED);
        subscription(0).onClosed("reset");
        time.settle();
        assertThat(handled).containsExactly("Subscribed", "disconnected: reset");
        assertThat(connection.isSubscribed()).isFalse();

        time.advance(Duration.ofMillis(100));
        assertThat(subscriptions).hasSize(2);
        subscription(0).onEvent(new Event.Heartbeat());
        subscription(1).onClosed("still down");
        time.advance(Duration.ofMillis(99));
        assertThat(subscriptions).as("the second pause is at least 100 ms").hasSize(2);
        time.advance(Duration.ofMillis(101));
        assertThat(subscriptions).hasSize(3);
        assertThat(handled).hasSize(2);
    }

    @Test
    void retriesAnUnreachableMaster() {
        unreachable = true;
        open();
        unreachable = false;
        time.advance(Duration.ofMillis(100));
        assertThat(subscriptions).hasSize(1);
    }

    @Test
    void reportsAnErrorBeforeTheFirstEventAsARefusal() {
        open();
        subscription(0).onEvent(Event.Refused.REMOVED);
        time.advance(Duration.ofMillis(100));
        assertThat(handled).containsExactly("refused: Framework has been removed");

        subscription(1).onEvent(SUBSCRIBED);
        subscription(1).onEvent(new Event.Refused("another subscription took over"));
        time.settle();
        assertThat(handled).last().isEqualTo("disconnected: another subscription took over");
    }

    @Test
    void aClosedConnectionStaysClosed() {
        open();
        subscription(0).onEvent(SUBSCRIBED);
        connection.close();
        subscription(0).onClosed("reset");
        time.advance(Duration.ofMinutes(1));
        assertThat(subscriptions).hasSize(1);
        assertThat(handled).isEmpty();
    }
}
