package io.slipway.universe.kafkaconnect;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EndpointWatchTest {
    private static final Json CONNECTORS = Json.parse("""
            {"own": {"info": {"config": {"url": "${endpoint:db/sql:host}"}}, "status": {"connector": {"worker_id": "w"}}},
             "other": {"info": {"config": {"url": "${endpoint:db/sql:host}"}}, "status": {"connector": {"worker_id": "x"}}},
             "plain": {"info": {"config": {"url": "db"}}, "status": {"connector": {"worker_id": "w"}}}}
            """);

    private String address = "";

    @Test
    void restartsItsOwnConnectorsOnceForEachNewAddress() {
        List<String> restarts = new ArrayList<>();
        EndpointWatch watch = new EndpointWatch(path -> address, name -> restarts.add(name + " " + address));
        for (String next : List.of("a", "a", "b", "b", "", "c")) {
            address = next;
            watch.round(CONNECTORS, "w");
        }
        assertThat(restarts).containsExactly("own b", "own c");
    }
}
