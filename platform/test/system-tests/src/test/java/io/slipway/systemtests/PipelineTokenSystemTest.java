package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A developer follows the manual on a cluster with logins but without TLS, where tasks have no token. */
@Needs(Need.CURL)
@SystemTest(part = Part.SERVICES)
@LongTest(guards = "timeseries")
class PipelineTokenSystemTest {
    @Test
    void aMessageReachesTheQuery(@TempDir Path folder) throws IOException {
        String section = Checkout.section("docs/data/data-services.md", "Clusters without TLS");
        String commands = section.split("```(shell)?")[1];
        try (Slipway cluster = Slipway.withTeam(folder.resolve("home"), "--resources", "cpus:4;mem:10240;disk:30000")) {
            TypedCommands ann = cluster.developer("ann", "/shop").shell(folder);
            assertThat(ann.run(commands)).doesNotContain("cannot start");

            ann.run("""
                    echo '{"name":"sent","timestamp":1767225600000,"value":815,"tags":{"a":"b"}}' |
                        slipway service shop/kafka topic produce timeseries-points
                    slipway service shop/cassandra plan start repair --wait
                    """);
            ann.await("""
                    curl -s --noproxy '*' -H "Authorization: token=$SLIPWAY_TOKEN" \
                        "$SLIPWAY_URL/service/shop/timeseries/api/v1/export?metric=sent"
                    """.strip(), "815");
        }
    }
}
