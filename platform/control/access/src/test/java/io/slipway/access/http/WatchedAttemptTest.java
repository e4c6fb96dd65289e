package io.slipway.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import io.slipway.runtime.testing.SimulatedTime;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchedAttemptTest {
    /** The checks of releases count a hanging request only if the balancer hears that it was sent. */
    @Test
    void passesOnEveryEventOfARequest() {
        List<String> heard = new ArrayList<>();
        Servers.Attempt own = (Servers.Attempt) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Servers.Attempt.class}, (self, method, arguments) -> {
                    heard.add(method.getName());
                    return null;
                });
        HttpResponse relay = new HttpResponse.Relay(
                Headers.NONE, () -> Optional.of(own), 0, Headers.NONE, (name, value) -> Optional.of(value));
        HttpResponse watched = new LongLivedResponses(new SimulatedTime().newLoop("checks")).watched(relay, () -> true);

        Servers.Attempt attempt =
                ((HttpResponse.Relay) watched).servers().next().orElseThrow();
        attempt.begun(() -> {});
        attempt.sent();
        attempt.answered(200);
        attempt.failed();
        attempt.ended();

        assertThat(heard).containsExactly("begun", "sent", "answered", "failed", "ended");
    }
}
