package io.slipway.topology.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.server.DnsConfig;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeDnsTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Names failing = name -> CompletableFuture.failedFuture(new IOException("no master answers"));

    private NodeDns start(String address, int port) {
        DnsConfig config =
                new DnsConfig(List.of(address), port, List.of(), List.of(), DnsConfig.Rebinding.LOCAL, List.of());
        return new NodeDns(
                Optional.of(config),
                failing,
                new VipNames(failing, failing),
                time.newLoop("dns").clock());
    }

    @Test
    void isUnhealthyIfItCannotListen() {
        try (NodeDns dns = start("[invalid]", 0)) {
            assertThat(dns.health().healthy()).isFalse();
            assertThat(dns.health().output()).contains("cannot listen at [invalid]");
        }
    }

    @Test
    void isUnhealthyOnlyWhileLookupsKeepFailing() {
        try (NodeDns dns = start("127.0.0.1", 0)) {
            for (int i = 0; i < 3; i++) {
                assertThat(dns.health().healthy()).isTrue();
                dns.server().orElseThrow().resolve("web.marathon.mesos", "A").join();
                time.advance(Duration.ofSeconds(31));
            }
            assertThat(dns.health().healthy()).isFalse();
            assertThat(dns.health().output()).contains("no master answers");

            time.advance(Duration.ofMinutes(1));
            assertThat(dns.health().healthy()).isTrue();
        }
    }
}
