package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

class FollowerContactsTest {
    private static final RaftPeerId SELF = RaftPeerId.valueOf("1");

    private final FollowerContacts contacts = new FollowerContacts();

    /** A follower that has just answered a request sent some time ago. */
    private static FollowerInfo answered(String id, long sentMsAgo) {
        return (FollowerInfo) Proxy.newProxyInstance(
                FollowerContactsTest.class.getClassLoader(),
                new Class<?>[] {FollowerInfo.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getId" -> RaftPeerId.valueOf(id);
                    case "getLastRpcResponseTime" -> Timestamp.currentTime();
                    case "getLastRespondedAppendEntriesSendTime" ->
                        Timestamp.currentTime().addTimeMs(-sentMsAgo);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private long byMajority(String... members) {
        return contacts.majorityContactMs(
                SELF, List.of(members).stream().map(RaftPeerId::valueOf).toList());
    }

    @Test
    void usesTheSendTimeOfRequests() {
        contacts.sendsTo(answered("2", 60_000));
        contacts.sendsTo(answered("3", 90_000));

        assertThat(byMajority("1", "2", "3")).isBetween(60_000L, 89_000L);
    }

    @Test
    void aMajorityIsEnough() {
        assertThat(byMajority("1")).isZero();
        assertThat(byMajority("1", "2")).isEqualTo(Long.MAX_VALUE);
        contacts.sendsTo(answered("2", 0));
        assertThat(byMajority("1", "2", "3")).isLessThan(30_000);
        assertThat(byMajority("1", "2", "3", "4")).isEqualTo(Long.MAX_VALUE);
        contacts.sendsTo(answered("3", 60_000));
        assertThat(byMajority("1", "2", "3", "4", "5")).isGreaterThanOrEqualTo(60_000);
    }
}
