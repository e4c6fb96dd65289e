package io.slipway.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.health.Problem;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One cause gives each receiver one alert. */
class EffectsTest {
    private final SimulatedAlerts cluster = new SimulatedAlerts(1);

    @BeforeEach
    void addReceivers() {
        cluster.add("all", "");
        cluster.add("shop", ",'teams':['shop']");
    }

    private void effect(String path, boolean critical, Problem cause) {
        cluster.causes.put(cluster.begin(path, critical).id(), cause);
    }

    @Test
    void aTeamThatDoesNotGetTheCauseGetsItsOwnEffect() {
        Problem node = cluster.begin("node", true);
        effect("/bank/api", false, node);
        effect("/shop/web", true, node);
        cluster.pass(30);
        cluster.problems.remove("node");
        cluster.pass(30);
        cluster.problems.clear();
        cluster.pass(30);
        assertThat(cluster.heard("all")).containsExactly("FIRING node", "RESOLVED node");
        assertThat(cluster.got("all").get(0).problem().cause())
                .contains("effects: down:/shop/web (critical", ", down:/bank/api");
        assertThat(cluster.heard("shop")).containsExactly("FIRING /shop/web", "RESOLVED /shop/web");
    }

    @Test
    void aLaterOutageRenewsTheAlertOnceAndGetsItsOwnIfItOutlastsTheCause() {
        Problem node = cluster.begin("node", true);
        cluster.pass(30);
        effect("/shop/web", false, node);
        cluster.pass(30);
        assertThat(cluster.heard("all")).hasSize(1);
        effect("/shop/web", true, node);
        cluster.pass(30);
        cluster.crash();
        cluster.pass(30);
        cluster.problems.remove("node");
        cluster.causes.clear();
        cluster.pass(30);
        assertThat(cluster.heard("all"))
                .containsExactly("FIRING node", "FIRING node", "RESOLVED node", "FIRING /shop/web");
    }

    @Test
    void anAlertmanagerCanRouteAnOutageToItsTeam() {
        cluster.add("manager", ",'type':'alertmanager'");
        Problem node = cluster.begin("node", true);
        effect("/bank/api", false, node);
        effect("/shop/web", true, node);
        cluster.pass(30);
        assertThat(cluster.heard("manager")).containsOnly("FIRING node", "FIRING /shop/web");
    }

    @Test
    void aSilencedOrMilderCauseHidesNothing() {
        cluster.call(200, "PUT", "/silences/s", "{'seconds':600,'subject':'silenced'}");
        effect("/a", true, cluster.begin("silenced", true));
        effect("/b", true, cluster.begin("mild", false));
        cluster.pass(30);
        assertThat(cluster.heard("all")).containsExactlyInAnyOrder("FIRING /a", "FIRING /b", "FIRING mild");
    }

    @Test
    void aChainEndsAtItsRootAndManyEffectsAreCounted() {
        effect("closed", true, cluster.begin("disk", true));
        IntStream.range(0, 500).forEach(i -> effect("/app" + i, true, cluster.problems.get("closed")));
        cluster.pass(60);
        assertThat(cluster.heard("all")).containsExactly("FIRING disk");
        assertThat(cluster.got("all").get(0).problem().cause()).endsWith("and 491 more");
    }
}
