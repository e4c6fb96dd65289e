package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.Checkout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Defaults of the pipeline and of edge have changed, but not for those that are installed. */
class KeptDefaultTest {
    private final FakeMarathon marathon = new FakeMarathon();
    private final TestCosmos cosmos =
            new TestCosmos(Checkout.path("universe-packages/packages"), new MemoryDisk(), marathon);

    @AfterEach
    void close() {
        cosmos.close();
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0, {}, false, timeseries",
        "0.2.0, {}, false, timeseries",
        "0.2.0, {}, true, timeseries",
        "0.2.0, {'keyspace':'own'}, false, own",
        "0.3.0, {}, false, ''"
    })
    void updatesKeepTheKeyspace(String version, String cassandra, boolean replace, String keyspace) {
        String options = "'options':{'service':{'name':'second'},'cassandra':" + cassandra + "}";
        String install = "{'packageName':'timeseries','packageVersion':'" + version + "'," + options + "}";
        assertThat(cosmos.post("/package/install", "install", 2, install.replace('\'', '"'))
                        .status())
                .isEqualTo(200);

        String expected = "\"keyspace\":\"" + keyspace + "\"";
        assertThat(update("'packageVersion':'0.3.0','replace':" + replace + "," + options))
                .contains(expected);
        assertThat(update("'replace':false,'options':{'sink':{'instances':2}}")).contains(expected);
    }

    @Test
    void anUpdatedEdgeKeepsItsPlacementAndAddressesAndCanGoBack() {
        String install = "{'packageName':'edge','packageVersion':'0.3.0','options':{'service':{'name':'second'}}}";
        assertThat(cosmos.post("/package/install", "install", 2, install.replace('\'', '"'))
                        .status())
                .isEqualTo(200);

        assertThat(update("'packageVersion':'0.4.0','replace':false"))
                .contains("\"count\":1", "\"address\":\"*\"", "\"reuse-connections\":false");
        assertThat(update("'packageVersion':'0.3.0','replace':false"))
                .contains("\"count\":1")
                .doesNotContain("reuse-connections");
    }

    private String update(String fields) {
        return cosmos.service("update", ("{'appId':'/second'," + fields + "}").replace('\'', '"'))
                .text();
    }
}
