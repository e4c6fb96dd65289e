package io.slipway.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsKeysTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.0.2|true",
                "10.0.0.2#5353,fd00::1#53|true",
                "10.0.0.2:53|false",
                "10.0.0.256|false",
                "10.0.0.2#70000|false",
                "dns.example|false",
                "1::2::3|false",
                "10.0.0|false"
            })
    void upstreamServersAreAddresses(String text, boolean right) {
        assertThat(DnsKeys.UPSTREAM.refusal(text).isEmpty()).isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource({"203.0.113.0/24,true", "2001:db8::/48,true", "203.0.113.7,true", "203.0.113.0/33,false", "all,false"})
    void clientsAreNetworks(String text, boolean right) {
        assertThat(DnsKeys.CLIENTS.refusal(text).isEmpty()).isEqualTo(right);
    }
}
