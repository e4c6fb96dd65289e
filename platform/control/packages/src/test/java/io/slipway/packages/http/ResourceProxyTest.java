package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceProxyTest {
    @CsvSource({
        "https://example.org/a/b.png?c=1%26d, https://example.org/a/b.png?c=1%26d",
        "https://example.org/My Icon.png, https://example.org/My%20Icon.png",
        "https://example.org/größe?a={b}|c, https://example.org/gr%C3%B6%C3%9Fe?a=%7Bb%7D%7Cc"
    })
    @ParameterizedTest
    void takesAddressesAsBrowsersDo(String named, String asked) {
        assertThat(ResourceProxy.address(named)).hasToString(asked);
    }
}
