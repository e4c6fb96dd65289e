package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipRulesTest {
    private static final Etcd.Members MEMBERS = new Etcd.Members(
            "c",
            IntStream.range(0, 4)
                    .mapToObj(index -> new Etcd.Member("", NodeSettings.nameOf(index), "u" + index, index == 3))
                    .toList());

    @ParameterizedTest
    @CsvSource({"u1, c, WAIT", "u3, c, PROMOTE", "u1, '', JOIN", "u1, other, JOIN", "moved, c, JOIN"})
    void aSeatNeedsItsAddressAndItsData(String url, String seatedIn, MembershipRules.Step step) {
        assertThat(MembershipRules.towards(MEMBERS, url, seatedIn, true)).isEqualTo(step);
    }

    @Test
    void onlyVotersThatAreUnwantedAndGoneAreRemoved() {
        assertThat(MembershipRules.surplus(MEMBERS, 1, Set.of("postgresql-1")))
                .extracting(Etcd.Member::name)
                .containsExactly("postgresql-2");
        assertThat(MembershipRules.surplus(MEMBERS, 0, Set.of())).isEmpty();
    }
}
