package io.slipway.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EndpointPublisherTest {
    private final EndpointPublisher publisher = new EndpointPublisher();
    private final List<String> changes = new ArrayList<>();

    private static AppEndpoints app(String id, String... hosts) {
        return new AppEndpoints(
                AppDefinition.of(PathId.absolute(id)).build(),
                () -> List.of(hosts).stream()
                        .map(host -> new Endpoint(host, host, List.of(), Endpoint.State.READY))
                        .toList());
    }

    private void put(AppEndpoints app) {
        publisher.publish(publisher.apps().with(app.app().id(), app));
    }

    private void listen() {
        publisher.subscribe((before, after) -> {
            List<String> changed = new ArrayList<>();
            before.changesTo(after, (id, old, now) -> changed.add(id + (now == null ? " gone" : "")));
            changes.add(String.join(",", changed));
        });
    }

    @Test
    void aListenerGetsAllAppsFirstAndThenEachChange() {
        put(app("/a", "h"));
        put(app("/b"));
        listen();
        put(app("/b", "h"));
        publisher.publish(publisher.apps().without(PathId.absolute("/a")));

        assertThat(changes).containsExactly("/a,/b", "/b", "/a gone");
        assertThat(publisher.apps()).containsOnlyKeys(PathId.absolute("/b"));
    }

    @Test
    void endpointsAreComputedOnceAndOnlyWhenNeeded() {
        AtomicInteger computed = new AtomicInteger();
        Endpoint endpoint = new Endpoint("t", "h", List.of(80), Endpoint.State.READY);
        AppEndpoints app =
                new AppEndpoints(AppDefinition.of(PathId.absolute("/a")).build(), () -> {
                    computed.incrementAndGet();
                    return List.of(endpoint);
                });

        assertThat(computed).hasValue(0);
        assertThat(app.endpoints()).containsExactly(endpoint);
        assertThat(app.endpoints()).containsExactly(endpoint);
        assertThat(computed).hasValue(1);
    }

    @Test
    void nothingIsPublishedWithoutAChange() {
        listen();
        publisher.publish(publisher.apps());
        assertThat(changes).containsExactly("");
    }
}
