package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentTransportsTest {
    @Test
    void keepsTheMostRecentlyUsed() {
        List<String> made = new ArrayList<>();
        RecentTransports transports = new RecentTransports(
                address -> {
                    made.add(address.getHost());
                    return new LoopbackTransport(request -> null);
                },
                2);
        for (String host : List.of("a", "b", "a", "c", "a", "b")) {
            assertThat(transports.to(URI.create("http://" + host))).isNotNull();
        }
        assertThat(made).containsExactly("a", "b", "c", "b");
    }
}
