package io.slipway.universe.sparkmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceAddressesTest {
    @Test
    void findsTheServiceBehindEachMaster() {
        assertThat(ServiceAddresses.of("spark+slipway://m1:7070,m2:7071"))
                .containsExactly(
                        URI.create("http://m1:7070/service/spark"), URI.create("http://m2:7071/service/spark"));
        assertThat(ServiceAddresses.of("slipway://m1:7070/service/team-spark/"))
                .containsExactly(URI.create("http://m1:7070/service/team-spark"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"slipway://", "slipway:///a", "slipway://a b:1", "slipway://h:x"})
    void namesAnInvalidMaster(String master) {
        assertThatThrownBy(() -> ServiceAddresses.of(master))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + master + "'")
                .hasMessageContaining("slipway://host:7070");
    }

    @Test
    void leavesOtherMastersToSpark() {
        assertThat(new SlipwayClusterManager().canCreate("spark+slipway://h:1")).isTrue();
        assertThat(new SlipwayClusterManager().canCreate("spark://h:1")).isFalse();
        assertThat(new SlipwayClusterManager().canCreate("local[2]")).isFalse();
    }
}
