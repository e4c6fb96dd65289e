package io.slipway.routing;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.EndpointPublisher;
import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Apps and endpoints as a test publishes them. */
final class TestFeed {
    final EndpointPublisher publisher = new EndpointPublisher();

    /** Adds or changes an app. */
    TestFeed put(AppDefinition app, Endpoint... endpoints) {
        publisher.publish(publisher.apps().with(app.id(), new AppEndpoints(app, () -> List.of(endpoints))));
        return this;
    }

    TestFeed remove(String app) {
        publisher.publish(publisher.apps().without(PathId.absolute(app)));
        return this;
    }

    /** An app that serves at its second port. */
    static AppDefinition app(String id, String name, UnaryOperator<AppBuilder> more) {
        return more.apply(AppDefinition.of(PathId.absolute(id)).labels(labels(name)))
                .build();
    }

    static AppDefinition app(String id, String name) {
        return app(id, name, same -> same);
    }

    static Map<String, String> labels(String name, String... more) {
        Map<String, String> labels = new HashMap<>(
                Map.of(ServiceLabels.NAME, name, ServiceLabels.SCHEME, "http", ServiceLabels.PORT_INDEX, "1"));
        for (int i = 0; i < more.length; i += 2) {
            labels.put(more[i], more[i + 1]);
        }
        return labels;
    }

    /** A task with the host ports 1000 and 2000, and between them one of its container. */
    static Endpoint endpoint(String host, Endpoint.State state) {
        return new Endpoint(host, host, List.of(1000, -1, 2000), state);
    }

    static Endpoint ready(String host) {
        return endpoint(host, Endpoint.State.READY);
    }
}
