package io.slipway.access.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.template.TaskTemplate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SpecWishesTest {
    @Test
    void aProcessAsksForItsNetworkAsAContainerDoes() {
        AppDefinition app = AppDefinition.of(PathId.absolute("/shop/a"))
                .networks(List.of(new Network(Network.Mode.CONTAINER, "vault", Map.of())))
                .build();

        assertThat(SpecWishes.of(TaskTemplate.of(app)))
                .extracting(wish -> wish.permit().toString())
                .contains("network=vault")
                .doesNotContain("host-namespace=network");
    }
}
