package io.slipway.universe.discovery.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.SlipwayClient;
import io.slipway.http.NetworkTransport;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.testing.Ports;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Instance;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The node with index 2 gets SIGTERM. */
class GracefulShutdownTest {
    private final SimulatedTime time = new SimulatedTime();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Deque<Optional<AppState>> states = new ArrayDeque<>();
    private final Deque<String> obstacles = new ArrayDeque<>();
    private final List<Duration> decommissionedAt = new ArrayList<>();

    private static Optional<AppState> app(int wanted, int... present) {
        return Optional.of(new AppState(
                "/db",
                wanted,
                IntStream.of(present)
                        .mapToObj(index -> new Instance(index, "h" + index, Map.of(), true, ""))
                        .toList()));
    }

    private void shutDown() {
        long start = time.nanoTime();
        new GracefulShutdown(
                        2,
                        () -> states.size() > 1 ? states.remove() : states.element(),
                        () -> {
                            decommissionedAt.add(Duration.ofNanos(time.nanoTime() - start));
                            return Optional.ofNullable(obstacles.poll());
                        },
                        time,
                        time::advance,
                        new PrintStream(output))
                .run();
    }

    @Test
    void decommissionsWhenTheAppWasScaledIn() {
        states.add(app(2, 0, 1));
        shutDown();
        assertThat(decommissionedAt).hasSize(1);
        assertThat(output.toString()).contains("the app was scaled in").contains("has left its cluster");
    }

    @Test
    void stopsAtOnceForARestartAndWhenTheAppIsRemovedOrSuspended() {
        for (Optional<AppState> state : List.of(app(3, 0, 1), Optional.<AppState>empty(), app(0, 0, 1))) {
            states.clear();
            states.add(state);
            shutDown();
            assertThat(decommissionedAt).as(state.toString()).isEmpty();
        }
        assertThat(output.toString()).isEmpty();
    }

    @Test
    void waitsUntilTheFrontDoorReportsTheChange() {
        states.add(app(3, 0, 1, 2)); // before the scheduler has published the change
        states.add(app(2, 0, 1, 2));
        states.add(app(2, 0, 1));
        shutDown();
        assertThat(decommissionedAt).containsExactly(GracefulShutdown.POLL_INTERVAL.multipliedBy(2));
    }

    @Test
    void retriesAndStopsDecommissioningWhenTheAppIsScaledOutAgain() {
        states.add(app(2, 0, 1));
        states.add(app(2, 0, 1));
        states.add(app(3, 0, 1));
        obstacles.addAll(List.of("another node is leaving", "another node is leaving"));
        shutDown();
        assertThat(decommissionedAt).containsExactly(Duration.ZERO, GracefulShutdown.RETRY_INTERVAL);
        assertThat(output.toString())
                .containsOnlyOnce("another node is leaving")
                .doesNotContain("has left");
    }

    @Test
    void stopsAsForARestartWhenTheFrontDoorIsUnreachable() throws IOException {
        SlipwayClient unreachable =
                new SlipwayClient(new NetworkTransport(URI.create("http://127.0.0.1:" + Ports.free())));
        new GracefulShutdown(
                        2,
                        () -> unreachable.apps().find("/db").map(AppState::of),
                        () -> {
                            throw new AssertionError("must not be decommissioned");
                        },
                        time,
                        time::advance,
                        new PrintStream(output))
                .run();
        assertThat(output.toString())
                .contains("cannot find out from the API port")
                .contains("as for a restart");
    }
}
