package io.slipway.universe.edge.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.edge.route.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HangsTest {
    private final Hangs hangs = new Hangs();
    private final Map<String, Route.Server> servers = new TreeMap<>();

    /** Three servers have begun so many requests, and have answered none. */
    private List<Route.Server> stuck(int requests, int second) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (int slot = 1; slot <= 3; slot++) {
            servers.put("web/s" + slot, new Route.Server("t" + slot, "127.0.0.1", slot, 100, Duration.ZERO));
            rows.add(Map.of(
                    "pxname",
                    "web",
                    "svname",
                    "s" + slot,
                    "status",
                    "UP",
                    "scur",
                    "" + requests,
                    "stot",
                    "" + requests));
        }
        return hangs.suspects(rows, servers, Duration.ofSeconds(second).toNanos());
    }

    @Test
    void aSlowRequestCostsOneProbe() {
        assertThat(stuck(0, 0)).isEmpty();
        assertThat(stuck(0, 10)).isEmpty();
        assertThat(stuck(1, 11)).hasSize(3);
        servers.values().forEach(server -> hangs.probed(server, true, 0));
        assertThat(stuck(1, 60)).isEmpty();
        assertThat(hangs.commands()).isEmpty();
        assertThat(stuck(2, 61)).hasSize(3);
    }

    @Test
    void anOverloadedAppKeepsHalfOfItsServers() {
        stuck(1, 0);
        stuck(1, 1).forEach(server -> hangs.probed(server, server.port() == 3, 0));
        assertThat(hangs.commands()).containsExactly("disable health web/s1", "set server web/s1 health down");
        hangs.probed(servers.get("web/s3"), false, 0);
        assertThat(hangs.commands()).containsExactly("enable health web/s1");
    }
}
