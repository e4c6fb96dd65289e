package io.slipway.services.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointPublisher;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.services.plan.ServiceSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServicePathsTest {
    private final EndpointPublisher feed = new EndpointPublisher();
    private final ServicePaths paths = new ServicePaths(feed);

    private void app(String id, String service, boolean plans) {
        Map<String, String> labels = new HashMap<>();
        if (!service.isEmpty()) {
            labels.putAll(
                    Map.of(ServiceLabels.NAME, service, ServiceLabels.SCHEME, "http", ServiceLabels.PORT_INDEX, "0"));
        }
        if (plans) {
            labels.put(ServiceSpec.LABEL, "{}");
        }
        AppDefinition app = AppDefinition.of(PathId.absolute(id)).labels(labels).build();
        feed.publish(feed.apps().with(app.id(), new AppEndpoints(app, List::of)));
    }

    @Test
    void answersForAppsButNotForSchedulersWithTheirOwnApi() {
        app("/data/kafka", "", false);
        assertThat(paths.find("/service/data/kafka/v1/plans/restart"))
                .hasValue("/services/data/kafka/v1/plans/restart");
        assertThat(paths.find("/service/data/kafka/v1/pod")).isPresent();
        assertThat(paths.find("/service/data/kafka/v2/debug/offers")).hasValue("/services/data/kafka/v2/debug/offers");
        assertThat(paths.find("/service/data/kafka/v1/other")).isEmpty();
        assertThat(paths.find("/service/other/v1/plans")).isEmpty();
        app("/data/kafka", "data/kafka", false);
        assertThat(paths.find("/service/data/kafka/v1/plans"))
                .as("it serves the path itself")
                .isEmpty();
        app("/data/kafka", "data/kafka", true);
        assertThat(paths.find("/service/data/kafka/v1/plans")).isPresent();
    }

    @Test
    void aServiceKeepsWhatIsBelowItsName() {
        app("/web/v1", "", false);
        app("/proxy", "web", false);
        assertThat(paths.find("/service/web/v1/v1/plans")).isEmpty();
        feed.publish(feed.apps().without(PathId.absolute("/proxy")));
        assertThat(paths.find("/service/web/v1/v1/plans")).hasValue("/services/web/v1/v1/plans");
    }

    @Test
    void aStatefulAppKeepsItsPathsAgainstTheNamesOfOthers() {
        app("/shop/a", "bank/db", false);
        app("/shop/b", "bank", false);
        app("/bank/db", "", true);

        assertThat(paths.find("/service/bank/db/v1/plans")).hasValue("/services/bank/db/v1/plans");
    }
}
