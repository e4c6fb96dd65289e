package io.slipway.universe.edge.floating;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.edge.floating.Election.Entry;
import io.slipway.universe.edge.floating.Greeting.Phase;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ElectionTest {
    private static final String FOUR = "10.0.0.200";
    private static final String SIX = "2001:db8::200";
    private static final String HERE = "10.0.0.2";

    private final Election election = new Election(List.of(FOUR), HERE);

    private static List<Greeting> one(String host, Phase phase, String... peers) {
        return List.of(new Greeting(List.of(FOUR), List.of(host), phase, List.of(peers), List.of()));
    }

    @Test
    void anAddressThatNoInstanceHasMustBeFree() {
        assertThat(election.entry(false, one("10.0.0.1", Phase.STANDBY, HERE)))
                .isEqualTo(new Entry(List.of(FOUR), true, true));
        assertThat(new Election(List.of(FOUR, SIX), HERE).entry(false, one("10.0.0.1", Phase.HOLDING, HERE)))
                .isEqualTo(new Entry(List.of(SIX), true, true));
    }

    @Test
    void joinsOnlyWhenTheHolderSendsToIt() {
        assertThat(election.entry(false, one("10.0.0.1", Phase.HOLDING)).joins())
                .isFalse();
        assertThat(election.entry(false, one("10.0.0.1", Phase.HOLDING, HERE)))
                .isEqualTo(new Entry(List.of(), true, true));
    }

    @Test
    void waitsForItsPredecessorAndThenTakesOverWithoutAProbe() {
        assertThat(election.entry(true, List.of()))
                .as("the predecessor is slow")
                .isEqualTo(new Entry(List.of(), false, false));
        assertThat(election.entry(true, one(HERE, Phase.HOLDING))).isEqualTo(new Entry(List.of(), false, true));
        assertThat(election.entry(true, List.of())).isEqualTo(new Entry(List.of(), false, true));
        assertThat(election.entry(false, List.of())).isEqualTo(new Entry(List.of(), true, true));
        assertThat(election.entry(false, List.of()).probed()).as("later").containsExactly(FOUR);
    }

    @Test
    void ofTwoHoldersThatDoNotHearEachOtherOneStaysOut() {
        List<Greeting> lower = one("10.0.0.1", Phase.HOLDING, HERE);
        assertThat(rounds(true, one("10.0.0.3", Phase.HOLDING, HERE))).containsOnly(false);
        assertThat(election.yields(true, true, List.of())).isFalse();
        assertThat(rounds(true, lower)).containsExactly(false, false, true);

        assertThat(election.problem()).get().asString().contains("10.0.0.1", "IP protocol 112");
        assertThat(election.entry(false, lower).joins()).isFalse();
        assertThat(election.entry(false, List.of())).isEqualTo(new Entry(List.of(FOUR), true, true));
    }

    @Test
    void aSilentHaproxyGivesUpTheAddressOnlyToAnother() {
        assertThat(rounds(false, one("10.0.0.1", Phase.STANDBY))).containsExactly(false, false, true);
        assertThat(rounds(false, one("10.0.0.1", Phase.OUTSIDE))).containsOnly(false);
    }

    private List<Boolean> rounds(boolean serves, List<Greeting> others) {
        return Stream.generate(() -> election.yields(true, serves, others))
                .limit(3)
                .toList();
    }

    @Test
    void aGreetingHasOnlyAddresses() {
        Greeting good = one(HERE, Phase.FINISHING).get(0);

        assertThat(Greeting.read(good.text())).contains(good);
        assertThat(Stream.of(
                        good.text().replace(HERE, HERE + "; flush ruleset"),
                        good.text().replace(HERE, "::1"),
                        "{}",
                        "text"))
                .allMatch(text -> Greeting.read(text).isEmpty());
    }
}
