package io.slipway.topology.network.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UpkeepTest {
    @Test
    void hostsThatAreAwayOneAfterTheOtherDoNotBreakTheNetwork() {
        Map<String, List<String>> before =
                Map.of("a", List.of("b is silent"), "b", List.of("d is silent"), "c", List.of("nft 1"));
        Map<String, List<String>> found = Map.of(
                "a",
                List.of("c is silent"),
                "b",
                List.of("c is silent", "d is silent"),
                "c",
                List.of("nft 2"),
                "d",
                List.of("nft 3"));

        assertThat(Upkeep.confirmed(before, found, Set.of("c is silent", "d is silent")))
                .isEqualTo(Map.of("b", "d is silent", "c", "nft 2"));
    }
}
