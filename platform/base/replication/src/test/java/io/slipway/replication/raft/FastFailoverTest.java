package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.SlowTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link RaftClusterTest} tests a leader whose process has ended. */
@SlowTest
class FastFailoverTest {
    private static final String LEADER = "2";
    private static final String ASKED = "1";
    private static final String CUT = "3";

    @TempDir
    private Path temp;

    /** One member cannot connect to the leader, as behind a firewall; the other one can. */
    @Test
    void doesNotReplaceALeaderThatOnlyOneMemberLost() {
        try (RaftCluster cluster = new RaftCluster(temp, 1)) {
            cluster.startAll();
            cluster.awaitLeader();
            RaftLogConfig.Member closed = RaftCluster.newMember(LEADER);
            RaftLogConfig.Member own = RaftCluster.newMember(CUT);
            View view = new View(List.of(closed, cluster.member(ASKED), own));
            RaftLogConfig config = RaftLogConfig.joining(temp.resolve(CUT), "test", own);
            try (FastFailover failover = new FastFailover(config, view)) {
                failover.leads(LEADER);
                cluster.await(() -> failover.considersDead(LEADER));
                cluster.await(() -> view.questions.get() > 5);

                assertThat(view.stood.get()).isZero();
                failover.leads(ASKED);
                cluster.await(() -> !failover.considersDead(LEADER));
            }
        }
    }

    private static final class View implements FastFailover.Members {
        private final List<RaftLogConfig.Member> all;
        private final AtomicInteger questions = new AtomicInteger();
        private final AtomicInteger stood = new AtomicInteger();

        View(List<RaftLogConfig.Member> all) {
            this.all = all;
        }

        @Override
        public List<RaftLogConfig.Member> all() {
            return all;
        }

        @Override
        public Optional<String> leader() {
            questions.incrementAndGet();
            return Optional.of(LEADER);
        }

        @Override
        public boolean startElection(String gone) {
            stood.incrementAndGet();
            return true;
        }
    }
}
