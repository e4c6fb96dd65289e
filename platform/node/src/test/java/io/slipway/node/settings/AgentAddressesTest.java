package io.slipway.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import org.junit.jupiter.api.Test;

class AgentAddressesTest {
    @Test
    void namesTheCommandForEachMissingAddress() {
        assertThat(AgentAddresses.warning(4, "127.0.0.3"::equals, "Mac OS X").orElseThrow())
                .endsWith(":\n  sudo ifconfig lo0 alias 127.0.0.2 up\n  sudo ifconfig lo0 alias 127.0.0.4 up");
    }

    @Test
    @Needs(Need.LOOPBACK_ADDRESSES)
    void isSilentIfTheMachineHasThem() {
        assertThat(AgentAddresses.warning(3)).isEmpty();
    }
}
