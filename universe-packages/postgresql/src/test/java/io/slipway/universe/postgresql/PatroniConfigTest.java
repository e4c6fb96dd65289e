package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.universe.discovery.Instance;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PatroniConfigTest {
    private static NodeSettings node(int leaseSeconds, String parameters) {
        return new NodeSettings(
                "/db",
                new Instance(0, "host", Map.of(), true, ""),
                Path.of("/data"),
                512,
                4096,
                List.of(),
                List.of(),
                true,
                leaseSeconds,
                NodeSettings.Tls.OFF,
                NodeSettings.parameters(parameters));
    }

    private static Json local(String parameters, boolean archive) {
        Path any = Path.of("/any");
        return PatroniConfig.local(
                        node(15, parameters),
                        new History("h", 15),
                        new PatroniConfig.Places(any, any, any),
                        "",
                        archive)
                .at("postgresql", "parameters");
    }

    private static boolean waits(boolean synchronous, int voters, ClusterState state) {
        return PatroniConfig.replication(synchronous, voters, state)
                .get("synchronous_mode_strict")
                .flag(false);
    }

    @Test
    void patroniGivesUpBeforeAnyLeaseEnds() {
        assertThat(IntStream.rangeClosed(10, 600).mapToObj(lease -> PatroniConfig.shared(node(lease, ""))))
                .allMatch(one -> one.get("loop_wait").number(999)
                                + 2 * one.get("retry_timeout").number(999)
                        < one.get("ttl").number(0));
    }

    @Test
    void commitsWaitFromTheFirstSynchronousReplicaUntilTheServiceHasOneNode() {
        assertThat(waits(true, 3, ClusterStateTest.state("", false, 9))).isFalse();
        assertThat(waits(true, 3, ClusterStateTest.state("n1", false, 9, 9))).isTrue();

        ClusterState replicasDown = ClusterStateTest.state("", true, 9);
        assertThat(waits(true, 3, replicasDown)).isTrue();
        assertThat(waits(true, 1, replicasDown)).isFalse();
        assertThat(waits(false, 3, replicasDown)).isFalse();
    }

    @Test
    void parametersGoWherePatroniReadsThem() {
        String lines = "Max_Connections = 200 # more\nlog_line_prefix='it''s # '";

        assertThat(PatroniConfig.shared(node(15, lines))
                        .at("postgresql", "parameters")
                        .fields())
                .containsEntry("max_connections", Json.of("200"))
                .doesNotContainKey("log_line_prefix");
        assertThat(local(lines, false).get("log_line_prefix").text("")).isEqualTo("it's # ");
        assertThatThrownBy(() -> node(15, "work_mem")).hasMessageContaining("expected name=value");
    }

    @Test
    void walFilesAreOnlySwitchedForAnArchive() {
        assertThat(Stream.of(local("", false), local("", true), local("archive_timeout=5", true)))
                .extracting(one -> one.get("archive_timeout").text(""))
                .containsExactly("0", "60", "5");
    }
}
