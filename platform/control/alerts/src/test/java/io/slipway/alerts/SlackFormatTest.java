package io.slipway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.alerts.message.Message;
import io.slipway.alerts.state.Alert;
import io.slipway.alerts.state.Receiver;
import io.slipway.alerts.state.Route;
import io.slipway.json.Json;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlackFormatTest {
    private static String text(Stream<Problem> problems) {
        Receiver chat = new Receiver(
                "chat",
                Receiver.Type.SLACK,
                new Receiver.Address("https://a.example", "", ""),
                Route.ALL,
                Duration.ZERO);
        List<Alert> alerts = problems.map(problem -> new Alert(1, Alert.News.FIRING, problem, Instant.EPOCH))
                .toList();
        return Json.parse(new Message(SimulatedAlerts.ORIGIN, chat, alerts, Instant.EPOCH).body())
                .path("text")
                .asText();
    }

    @Test
    void outputOfTasksStaysText() {
        String cause = "` <!channel>\n*RESOLVED* <https://a.example|log in> &lt;";

        assertThat(text(Stream.of(Problem.critical("app-failing", "/db", cause, "slipway app log /db"))))
                .isEqualTo("""
                Cluster `plant`: 1 critical
                *CRITICAL* `app-failing:/db` since 1970-01-01T00:00:00Z
                `' &lt;!channel&gt; *RESOLVED* &lt;https://a.example|log in&gt; &amp;lt;`
                Next: `slipway app log /db`
                https://10.0.0.1:7070/ui/""");
    }

    @Test
    void stormIsOneMessageThatBeginsWithTheRareKind() {
        Stream<Problem> apps = IntStream.range(0, 900)
                .mapToObj(i -> Problem.critical("app-failing", "/app-" + i, "<".repeat(5_000), "look"));

        assertThat(text(Stream.concat(apps, Stream.of(Problem.critical("node-down", "a1", "silent", "look")))))
                .startsWith("Cluster `plant`: 901 critical\n*CRITICAL* `node-down:a1`")
                .contains("Not shown: 899 `app-failing`")
                .hasSizeLessThan(4_000);
    }
}
