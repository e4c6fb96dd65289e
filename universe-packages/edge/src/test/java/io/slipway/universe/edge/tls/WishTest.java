package io.slipway.universe.edge.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.edge.route.Grants;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WishTest {
    private static final Grants TEAMS = new Grants(
            List.of(),
            Map.of("/shop", List.of("*.shop.example.com", "shop.example.com", "*.shop.other"), "/lab", List.of()),
            "");

    private static List<Wish> of(String app, String host, Grants grants) {
        return Wish.all(Map.of(host, Set.of(app)), grants, List.of("example.com"));
    }

    @Test
    void oneWildcardServesAllHostsDirectlyBelowIt() {
        assertThat(of("/shop/pr-7/web", "pr-7.shop.example.com", TEAMS))
                .containsExactly(new Wish("*.shop.example.com", true, Set.of("/shop")));
    }

    @ParameterizedTest
    @CsvSource({
        "/shop/web, shop.example.com, true",
        "/shop/web, a.b.shop.example.com, true",
        "/shop/web, www.example.com, false",
        "/shop/web, myshop.example.com, false",
        "/shop/web, a.shop.other, false",
        "/lab/web, lab.example.com, false",
        "/lab, lab.example.com, false",
        "/laboratory/web, wiki.example.com, true",
        "/tools/web, *.tools.example.com, true",
        "/tools/web, notexample.com, false"
    })
    void aTeamGetsADnsChallengeOnlyForItsOwnHosts(String app, String host, boolean byDns) {
        assertThat(of(app, host, TEAMS)).contains(new Wish(host, byDns, Set.of(app)));
    }

    @Test
    void aWildcardThatCannotBeOrderedServesNobody() {
        Map<String, Set<String>> hosts = new TreeMap<>(Map.of("*.other", Set.of("/a"), "b.other", Set.of("/b")));

        assertThat(Wish.all(hosts, Grants.NONE, List.of())).map(Wish::name).containsExactly("*.other", "b.other");
    }

    @Test
    void nobodyDoesWhileTeamsAreUnknown() {
        assertThat(of("/shop/web", "www.example.com", new Grants(List.of(), Map.of(), "refused")))
                .noneMatch(Wish::byDns);
    }
}
