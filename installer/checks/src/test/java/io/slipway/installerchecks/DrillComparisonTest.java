package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DrillComparisonTest {
    private static final String WEB = "app-failing:/web";

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    private static Pager.Alert critical(int second, String id, String cause) {
        return new Pager.Alert(at(second), true, true, id, cause, "");
    }

    /** Every other request fails for so long from second 100 on, and a node is in danger for 10 s. */
    private static List<String> compare(int seconds, Pager.Alert... alerts) {
        List<DrillObserver.Request> requests = IntStream.range(0, 400)
                .mapToObj(
                        i -> new DrillObserver.Request(at(i), i >= 100 && i < 100 + seconds && i % 2 == 0 ? "503" : ""))
                .toList();
        return new DrillComparison(
                        "/web",
                        DrillComparison.errors(requests),
                        List.of(new DrillComparison.Danger("node-down:n1", at(100), at(110))))
                .mismatches(List.of(alerts));
    }

    @Test
    void anOutageNeedsATimelyCriticalAlertThatNamesTheApp() {
        assertThat(compare(10)).isEmpty();
        assertThat(compare(88, critical(130, WEB, ""))).isEmpty();
        assertThat(compare(88, critical(130, "node-down:n1", "effects: " + WEB + " (critical, since")))
                .isEmpty();
        for (Pager.Alert poor : List.of(
                critical(130, "node-down:n1", "effects: " + WEB),
                critical(170, WEB, ""),
                new Pager.Alert(at(130), true, false, WEB, "", ""))) {
            assertThat(compare(88, poor)).singleElement().asString().startsWith("an outage without");
        }
        assertThat(compare(88, critical(10, WEB, ""), new Pager.Alert(at(20), false, true, WEB, "", "")))
                .anyMatch(one -> one.startsWith("an outage without"));
    }

    @Test
    void aCriticalAlertNeedsAnOutageOrItsOwnDanger() {
        assertThat(compare(0, critical(130, "node-down:n1", ""))).isEmpty();
        for (Pager.Alert wrong : List.of(
                critical(130, WEB, ""),
                critical(130, "node-down:n11", ""),
                critical(300, "node-down:n1", ""),
                critical(130, "node-down:n1", WEB + " (critical"))) {
            assertThat(compare(0, wrong)).singleElement().asString().startsWith("a critical alert without");
        }
    }

    @Test
    void errorsWithAPauseBetweenThemAreSeparate() {
        assertThat(DrillComparison.errors(Stream.of(1, 2, 9)
                        .map(i -> new DrillObserver.Request(at(i), "503"))
                        .toList()))
                .extracting(one -> one.length().toMillis())
                .containsExactly(1250L, 250L);
    }
}
