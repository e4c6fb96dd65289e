package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.postgresql.Founding.Report;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FoundingTest {
    private static List<Integer> founders(boolean acceptLoss, Report... reports) {
        return Stream.of(reports)
                .map(Report::index)
                .filter(self -> Founding.obstacle(self, 3, List.of(reports), acceptLoss, "db")
                        .isEmpty())
                .toList();
    }

    private static Report empty(int index) {
        return new Report(index, "", 0, "");
    }

    private static Report moved(int index, String rank) {
        return new Report(index, "", 3, rank);
    }

    @Test
    void theFirstNodeFoundsANewServiceOnceAllAnswer() {
        assertThat(founders(true, empty(0), empty(1))).isEmpty();
        assertThat(founders(false, empty(2), empty(0), empty(1))).containsExactly(0);
    }

    @Test
    void atNewAddressesTheNewestDataComesFirst() {
        assertThat(founders(false, moved(0, "a"), moved(1, "c"), moved(2, "b"))).containsExactly(1);
    }

    @Test
    void nobodyFoundsBesideAnEtcdThatCanGetAQuorum() {
        assertThat(founders(true, moved(0, "c"), new Report(1, "x", 3, "a"), new Report(2, "x", 3, "a")))
                .isEmpty();
        assertThat(founders(true, empty(0), empty(1), new Report(2, "x", 1, "")))
                .isEmpty();
    }

    @Test
    void lostDataIsOnlyGivenUpByTheUser() {
        Report[] reports = {empty(0), empty(1), new Report(2, "x", 3, "a")};

        assertThat(founders(false, reports)).isEmpty();
        assertThat(Founding.obstacle(0, 3, List.of(reports), false, "db").orElseThrow())
                .endsWith("slipway service db plan start recover -p pod=postgresql-2");
        assertThat(founders(true, reports)).containsExactly(2);
    }

    @Test
    void othersJoinOnlyAfterTheFounderHasBeenThePrimary() {
        assertThat(Founding.isComplete(Set.of(History.KEY, "/service/h/members/postgresql-0")))
                .isFalse();
        assertThat(Founding.isComplete(Set.of(History.KEY, "/service/h/status")))
                .isTrue();
    }

    @Test
    void aJoiningNodeRemovesItsEarlierSeatsAndAbandonedLearnersButNoOtherVoter() {
        Etcd.Members members = new Etcd.Members(
                "x",
                List.of(
                        new Etcd.Member("own name", "n0", "old", false),
                        new Etcd.Member("own address", "n3", "new", false),
                        new Etcd.Member("down", "n1", "down", false),
                        new Etcd.Member("joining", "", "other", true),
                        new Etcd.Member("abandoned", "", "gone", true)));

        assertThat(members.inTheWayOf("n0", "new", List.of("other")))
                .extracting(Etcd.Member::id)
                .containsExactly("own name", "own address", "abandoned");
    }

    @Test
    void theLatestRestoredCopyFoundsButNeverStandsInForLiveData() {
        Founding.Report earlier = new Founding.Report(0, "", 0, Founding.COPY + "2026 A");
        Founding.Report later = new Founding.Report(1, "", 0, Founding.COPY + "2026 B");
        assertThat(Founding.obstacle(1, 3, List.of(earlier, later, new Founding.Report(2, "", 0, "")), false, "db"))
                .isEmpty();
        assertThat(Founding.obstacle(2, 3, List.of(earlier, later, new Founding.Report(2, "c", 3, "2025")), false, "db")
                        .orElseThrow())
                .endsWith("recover -p pod=postgresql-2");
    }
}
