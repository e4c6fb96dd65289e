package io.slipway.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class CidrTest {
    @Test
    void onlyParseNeedsTheFirstAddress() {
        assertThatThrownBy(() -> Cidr.parse("10.1.2.3/16")).hasMessageEndingWith("write 10.1.0.0/16");
        assertThat(Cidr.read("10.1.2.3/16").orElseThrow().contains("10.1.0.1")).isTrue();
    }

    @Test
    void wrongFormsAreRefused() {
        for (String text :
                new String[] {"", "10.0.0", "10.0.0.256", "010.0.0.1", "10.0.0.0/33", "10.0.0.0/08", "10.0.0.0/", "::1"
                }) {
            assertThat(Cidr.read(text)).as(text).isEmpty();
        }
    }

    @Test
    void networksOverlapIfOneHasTheOther() {
        Cidr network = Cidr.parse("192.168.0.0/23");

        assertThat(network.contains("192.168.1.255")).isTrue();
        assertThat(network.contains("192.168.2.0")).isFalse();
        assertThat(network.overlaps(Cidr.parse("0.0.0.0/0"))).isTrue();
        assertThat(Cidr.of("127.0.0.0/8").overlaps(Cidr.of("127.000.000.001"))).isTrue();
    }

    @Test
    void anAddressAbove127SurvivesAnInt() {
        assertThat(Cidr.text((int) Cidr.of("203.0.113.7").first())).isEqualTo("203.0.113.7");
    }
}
