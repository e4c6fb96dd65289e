package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page of the Pekko example, with the ports of its own cluster. */
@Needs(Need.CURL)
@LongTest(guards = "pekko")
@SystemTest
class PekkoSystemTest {
    private static final Path EXAMPLE = Checkout.path("examples/pekko");

    @Test
    void aClusterFormsScalesAndKeepsItsStateInARelease(@TempDir Path folder) throws IOException {
        List<String> steps = Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(EXAMPLE.resolve("README.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertThat(steps).hasSize(3);
        try (Slipway slipway = Slipway.up(folder.resolve("home"))) {
            run(slipway, steps.get(0));
            assertMembers(slipway, 3, 1, "1");

            run(slipway, steps.get(1));
            assertMembers(slipway, 4, 1, "1");

            ConstantLoad load = new ConstantLoad(Map.of("door", slipway.url() + "/service/counter"));
            try (load) {
                run(slipway, steps.get(2));
            }
            assertThat(load.lost()).as("%s", load).isZero();
            assertThat(load.count(".*")).isPositive();
            assertMembers(slipway, 3, 1 + load.count(".*"), "2");
            assertThat(slipway.json("/v2/apps/counter").at("/app/lastTaskFailure"))
                    .isEmpty();
        }
    }

    private static void assertMembers(Slipway slipway, int members, long count, String version) {
        assertThat(slipway.running("counter")).hasSize(members).allSatisfy(task -> {
            String url = "http://" + task.path("host").asText() + ":" + task.at("/ports/0");
            Await.until(
                    members + " members at " + url,
                    () -> slipway.json(url).path("members").asInt() == members);
            JsonNode state = slipway.json(url);
            assertThat(state.path("count").asLong()).isEqualTo(count);
            assertThat(state.path("version").asText()).isEqualTo(version);
        });
    }

    private static void run(Slipway slipway, String step) {
        String commands = step.replace("http://127.0.0.1:7070", slipway.url())
                .replace(
                        "61053",
                        slipway.json("/mesos_dns/v1/config").path("Port").asText())
                .replace("curl ", "curl -sSf ");
        Commands.attempt(
                        List.of("sh", "-ec", "cd \"$0\"\n" + commands, EXAMPLE.toString()),
                        "",
                        Map.of(
                                "SLIPWAY_URL",
                                slipway.url(),
                                "SLIPWAY_TOKEN",
                                "unused",
                                "PATH",
                                Slipway.LAUNCHER.getParent() + ":" + System.getenv("PATH")))
                .orFail();
    }
}
