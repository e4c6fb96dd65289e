package io.slipway.universe.cassandra.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.cassandra.beans.FakeCassandra;
import io.slipway.universe.cassandra.beans.StorageService;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartOperationsTest {
    @Test
    void aNodeMayBeReplacedOnlyIfEachKeyspaceHasASecondReplicaThatIsFilled(@TempDir Path data) throws Exception {
        FakeCassandra cassandra = new FakeCassandra(data);
        NodeOperation question = new RestartOperations(
                        new StorageService(cassandra.beans()), new Peers(0, Optional::empty), "a", data.toFile())
                .all()
                .get("may-replace");
        NodeOperation.Progress none = (done, total, unit) -> {};

        cassandra.replicas = 1;
        assertThatThrownBy(() -> question.run(Map.of(), none)).hasMessageContaining("shop has only one replica");

        cassandra.replicas = 2;
        RepairMark.in(data).add(List.of("shop"));
        assertThatThrownBy(() -> question.run(Map.of(), none)).hasMessageContaining("keyspace shop are empty");

        RepairMark.in(data).repaired(List.of("shop"));
        assertThat(question.run(Map.of(), none)).isEqualTo("all keyspaces have several replicas");
    }
}
