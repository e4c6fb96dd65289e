package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SlowTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SlowTest
class ElectionTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    @TempDir
    private Path temp;

    @Test
    void aLongerOneKeepsASilentLeaderLongerButLeavesTheHeartbeats() {
        try (RaftCluster cluster = new RaftCluster(temp, 3)) {
            cluster.configure(config -> config.withElectionTimeout(TIMEOUT));
            cluster.startAll();
            String leader = cluster.awaitLeader();
            RaftLog log = cluster.get(leader).log();

            // Ratis alone would let an idle leader go without contact for half of the time-out, and reads would wait.
            AtomicLong lastLapse = new AtomicLong(System.nanoTime());
            cluster.await(() -> {
                if (log.majorityContactMs() > 2_000) {
                    lastLapse.set(System.nanoTime());
                }
                return System.nanoTime() - lastLapse.get() > TIMEOUT.toNanos() * 2 / 3;
            });

            long begin = System.nanoTime();
            cluster.append(leader, "last");
            cluster.cutOff(leader);
            cluster.awaitLeader(leader);

            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(TIMEOUT);
        }
    }
}
