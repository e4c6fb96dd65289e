package io.slipway.universe.cassandra.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RemediesTest {
    private static Remedies of(boolean repairDue, int nodes, int ofPipeline, int ofShop) {
        return new Remedies(
                "data/db",
                repairDue,
                nodes,
                List.of(replicas("points", ofPipeline), replicas("shop", ofShop)),
                Set.of("points"));
    }

    private static Replicas replicas(String keyspace, int count) {
        return Replicas.of(keyspace, "NetworkTopologyStrategy {dc=" + count + "}")
                .orElseThrow();
    }

    @Test
    void onlyKeyspacesThatFollowTheNodesGrowByThemselves() {
        Json report = of(false, 3, 2, 1).report(true);

        assertThat(report.get("plan").toString())
                .isEqualTo("{\"name\":\"add-replicas\",\"parameters\":{\"keyspace\":\"points\"}}");
        assertThat(report.get("warnings").texts())
                .singleElement()
                .asString()
                .endsWith("'slipway service data/db plan start add-replicas -p keyspace=shop'");
    }

    @Test
    void noPlanStartsWhileNodesChange() {
        assertThat(of(true, 3, 1, 1).report(false).get("plan").isMissing()).isTrue();
    }

    @Test
    void aRepairComesBeforeAFurtherReplica() {
        assertThat(of(true, 3, 2, 3).report(true).at("plan", "name").text()).contains("repair");
    }

    @Test
    void nothingIsNeededWithAsManyReplicasAsFit() {
        for (Remedies enough : List.of(of(false, 1, 1, 1), of(false, 2, 2, 2), of(false, 5, 3, 2))) {
            assertThat(enough.report(true).toString()).isEqualTo("{\"warnings\":[]}");
        }
    }

    @Test
    void aKeyspaceInSeveralDataCentresIsLeftAlone() {
        assertThat(Replicas.of("shop", "NetworkTopologyStrategy {a=1, b=1}")).isEmpty();
    }
}
