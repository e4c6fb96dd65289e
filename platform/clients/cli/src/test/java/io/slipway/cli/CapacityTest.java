package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CapacityTest {
    private static final String LOAD = """
            "tasks":2,"cpus":{"total":10,"booked":6,"used":2.004,"lent":1},
            "mem":{"total":1000,"booked":500,"used":100.4,"lent":64}""";
    private static final String MISFIT = """
            {"fits":false,"summary":"/web does not fit","reasons":["too large"]}""";

    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void showsBarsSuggestionsAndWhatDoesNotFit() {
        door.on("GET /slipway/v1/capacity", 200, """
                {"cluster":{LOAD},"teams":[],
                 "nodes":[{"id":"m-S0","host":"a","status":"active",LOAD},
                          {"id":"m-S1","host":"a","status":"unreachable"}],
                 "oversized":[{"id":"/web","instances":2,"observedSeconds":7200,
                   "cpus":{"booked":3,"peak":1.1,"suggested":1.4},"mem":{"booked":250,"peak":200,"suggested":250}}],
                 "without":{"id":"m-S0","host":"a","fits":false,"moves":[MISFIT],"tied":["/db"]}}
                """.replace("LOAD", LOAD).replace("MISFIT", MISFIT));

        assertThat(CommandRun.of(door, "capacity").out().replaceAll(" +", " "))
                .contains(
                        "2 (20 %) used, 6 (60 %) booked of 10, 1 lent", "a S1, unreachable - - - - - - -",
                        "a S0 ##====.... 2 6/10 #====..... 100 MiB", "/web 2 3 -> 1.4 1.1 250 MiB 200 MiB 2",
                        "Without the largest node, a S0, not everything fits:\n /web does not fit\n too large",
                                "Tied to it by volumes: /db");
    }

    @Test
    void failsIfAFileDoesNotFit(@TempDir Path folder) throws IOException {
        door.on("POST /slipway/v1/capacity/fit", 200, "{\"fits\":false,\"workloads\":[" + MISFIT + "]}");

        CommandRun run = CommandRun.of(
                door,
                "capacity",
                "-f",
                Files.writeString(folder.resolve("web.json"), "{}").toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEqualTo("/web does not fit\n  too large\n");
    }

    @Test
    void rebalancingFailsForABlockedAppButItsDryRunDoesNot() {
        String blocked = """
                {"apps":[{"id":"/web","nodes":{"a":2},"state":"BLOCKED","detail":"it needs a budget"}]}""";
        door.on("GET /slipway/v1/capacity/spread", 200, blocked);
        assertThat(CommandRun.of(door, "app", "rebalance", "--dry-run").out().replaceAll(" +", " "))
                .contains("/web a (2) blocked it needs a budget", "Automatic rebalancing is off.");

        door.on("POST /slipway/v1/capacity/spread", 200, blocked);
        assertThat(CommandRun.of(door, "app", "rebalance").err()).contains("/web was not spread: it needs a budget");
    }
}
