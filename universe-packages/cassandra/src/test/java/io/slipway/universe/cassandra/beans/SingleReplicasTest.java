package io.slipway.universe.cassandra.beans;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SingleReplicasTest {
    @Test
    void findsKeyspacesThatWouldBeLostWithANode() {
        assertThat(SingleReplicas.obstacles(Map.of(
                        "shop", "NetworkTopologyStrategy{datacenter1=3}",
                        "both", "NetworkTopologyStrategy{east=1, west2=1}",
                        "system_auth", "SimpleStrategy{replication_factor=1}",
                        "cache", "SimpleStrategy{replication_factor=1}")))
                .containsExactly(
                        "the keyspace cache has only one replica, until the plan 'add-replicas' has run for it");
    }
}
