package io.slipway.topology.network.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AudienceTest {

    private static final Party SHOP = new Party("shop", 70_000, true, true);
    private static final Party PREVIEWS = new Party("shop:previews", 70_001, true, true);
    private static final Party BANK = new Party("bank", 70_002, true, true);
    private static final Tenant.Port PORT = new Tenant.Port(31_000, 80, Set.of(), false, false, false);

    private static List<Integer> senders(String path, Party runsAs, Share... shares) {
        NetworkPlan plan = new NetworkPlan(
                NetworkSettings.OFF,
                List.of(),
                List.of(),
                0,
                List.of(SHOP, PREVIEWS, BANK),
                List.of(shares),
                List.of(),
                List.of());
        return new Audience(plan, new Tenant(path, runsAs.uid(), true, "bridge", List.of(PORT))).senders(PORT);
    }

    private static Share share(String path, Party with) {
        return new Share(path, SHOP.id(), with.name(), with.id(), List.of(), false);
    }

    @Test
    void previewsReachOnlyWhatIsSharedWithThemAndKeepTheSharesOfTheirPath() {
        assertThat(senders("/shop/production/db", SHOP, share("/shop/kafka", PREVIEWS)))
                .containsExactly(SHOP.id());
        assertThat(senders("/shop/kafka", SHOP, share("/shop/kafka", PREVIEWS)))
                .containsExactly(SHOP.id(), PREVIEWS.id());
        assertThat(senders("/shop/pr-7/web", PREVIEWS, share("/shop/pr-7/web", BANK)))
                .containsExactly(PREVIEWS.id(), BANK.id());
    }
}
