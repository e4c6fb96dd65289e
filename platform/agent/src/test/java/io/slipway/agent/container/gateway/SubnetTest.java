package io.slipway.agent.container.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.text.Cidr;
import org.junit.jupiter.api.Test;

class SubnetTest {
    /** Podman refuses a fixed address outside of that range. */
    @Test
    void theGatewayIsInTheRangeOfTheContainers() {
        Subnet subnet = Subnet.parse("10.9.0.0/24");

        assertThat(subnet.containers()).isEqualTo(Cidr.parse("10.9.0.64/26"));
        assertThat(subnet.gateway()).isEqualTo("10.9.0.126");
    }
}
