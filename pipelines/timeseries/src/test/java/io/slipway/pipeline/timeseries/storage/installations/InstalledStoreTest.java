package io.slipway.pipeline.timeseries.storage.installations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.slipway.pipeline.timeseries.storage.cassandra.StoreAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledStoreTest {
    private static final String APP = """
            {"labels": {"SLIPWAY_PACKAGE_GROUP": "%s"}, "cmd": "java Endpoints /db cql --wait",
             "env": {"CASSANDRA_KEYSPACE": "own", "CASSANDRA_DATACENTER": "west"}}""";
    private static final String CASSANDRA = """
            {"app": {"id": "/db", "portDefinitions": [{"name": "storage"}, {"name": "cql"}], "tasks": [
              {"state": "TASK_RUNNING", "host": "a", "ports": [1, 2]},
              {"state": "TASK_UNREACHABLE", "host": "b", "ports": [3, 4]}]}}""";

    private static Placement find(String name, String installed) throws IOException {
        String apps = "{\"apps\":"
                + Stream.of(installed.split(" ")).map(APP::formatted).toList() + "}";
        HttpServer cluster = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        Map.of("/v2/apps", apps, "/v2/apps/db", CASSANDRA)
                .forEach((path, answer) -> cluster.createContext(path, exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                }));
        cluster.start();
        try {
            return InstalledStore.find(
                    name,
                    "secret",
                    Map.of(
                            "SLIPWAY_URL",
                            "http://127.0.0.1:" + cluster.getAddress().getPort()));
        } finally {
            cluster.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', /a, /a", "'', /bank/a /bank/timeseries, /bank/timeseries", "a, /a /timeseries, /a"})
    void findsTheNamedOrTheUsualPipeline(String name, String installed, String expected) throws IOException {
        Placement found = find(name, installed);
        assertThat(found.name()).isEqualTo(expected);
        assertThat(found.store())
                .isEqualTo(
                        new StoreAddress(List.of(InetSocketAddress.createUnresolved("a", 2)), "west", "own", "secret"));
    }

    @Test
    void doesNotGuess() {
        assertThatThrownBy(() -> find("", "/a/timeseries /timeseries"))
                .hasMessageContainingAll("several", "/a/timeseries, /timeseries");
        assertThatThrownBy(() -> find("b", "/a")).hasMessageContaining("no pipeline 'b'");
    }
}
