package io.slipway.vips.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.FeedFollower;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.vips.TestTables;
import io.slipway.vips.VipsApi;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class VipCopyTest {
    private static Supplier<HttpTransport> master(VipChanges changes) {
        return () -> new LoopbackTransport(new VipsApi(changes, Optional::empty, all -> all));
    }

    @Test
    void followsChangesAndTheNextLeader() throws InterruptedException {
        VipChanges first = new VipChanges("a");
        VipChanges second = new VipChanges("b");
        BlockingQueue<VipTable> received = new LinkedBlockingQueue<>();
        FeedFollower copy = VipCopy.start(() -> List.of(master(first), master(second)), received::add);
        try (copy) {
            for (VipTable table :
                    List.of(TestTables.of("tcp", 80, 1), TestTables.of("tcp", 80, 2), TestTables.of("udp", 80, 2))) {
                first.publish(table);
                assertThat(received.take()).isEqualTo(table);
            }
            first.withdraw();
            second.publish(TestTables.of("tcp", 81, 3));
            assertThat(received.take()).isEqualTo(TestTables.of("tcp", 81, 3));
        }
    }
}
