package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.cassandra.WatchTables;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
@LongTest(guards = "timeseries")
class RestoredKeyspaceTest {
    private static final String NAME = "restored";
    private static final String LATEST = "latest:restored:restored";

    /** Returns how many messages a new sink reads. */
    private static long consume(Pipeline pipeline) {
        try (ProgramProcess sink = pipeline.start().awaitReady()) {
            sink.process().awaitOutput("reading partitions [0", Pipeline.LONG);
            pipeline.send(
                    Checkout.path("pipelines/timeseries/sample/crimes-1000.csv").toString());
            Pipeline.awaitCaughtUp(sink);
            return sink.status().path("messagesRead").asLong();
        }
    }

    @Test
    void theSinkReadsAgainWhatItsKeyspaceLacksUnlessAUserHasSkippedIt(Servers servers, @TempDir Path folder)
            throws Exception {
        try (Pipeline pipeline = new Pipeline(
                                folder,
                                NAME,
                                servers.kafka().address(),
                                servers.cassandra().address())
                        .withTables();
                PointStore store = PointStore.open(pipeline.address());
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", servers.kafka().address()))) {
            WatchTables tables = store.watchTables();
            long sent = consume(pipeline);
            Map<Integer, Long> backup = tables.offsets(LATEST);
            assertThat(consume(pipeline)).as("after a restart").isPositive().isEqualTo(sent);

            tables.saveOffsets(LATEST, backup);
            assertThat(consume(pipeline)).as("from before the backup").isEqualTo(3 * sent);

            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            tables.offsets(LATEST)
                    .forEach((partition, end) ->
                            ends.put(new TopicPartition(NAME, partition), new OffsetAndMetadata(end)));
            tables.saveOffsets(LATEST, backup);
            admin.alterConsumerGroupOffsets(NAME, ends).all().get();
            assertThat(consume(pipeline)).as("after a reset").isEqualTo(sent);
        }
    }
}
