package io.slipway.allocator;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.resources.Value;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Roles below one another, and claims. */
class HierarchyTest {
    private final Allocator allocator = new Allocator(AllocatorConfig.DEFAULT);

    private void agent(String id, Resources resources) {
        allocator.putAgent(id, resources);
        allocator.setAgentActive(id, true);
    }

    private void framework(String id, String role) {
        allocator.putFramework(id, Set.of(role), Set.of(), false);
        allocator.setFrameworkActive(id, true);
    }

    private Map<String, Long> agentsByRole(int agents, String... roles) {
        for (int i = 0; i < agents; i++) {
            agent("a" + i, Resources.parse("cpus:1;mem:100"));
        }
        for (String role : roles) {
            framework(role, role);
        }
        return allocator.allocate(0).stream()
                .collect(Collectors.groupingBy(grant -> grant.holder().role(), Collectors.counting()));
    }

    @Test
    void rolesDivideTheShareOfTheRoleAboveThem() {
        assertThat(agentsByRole(60, "batch", "web/blog", "web/shop", "web/shop/eu"))
                .satisfies(got -> {
                    assertThat(got).containsEntry("batch", 30L).containsEntry("web/blog", 15L);
                    assertThat(got.get("web/shop")).isBetween(7L, 8L);
                });
    }

    @Test
    void weightsApplyOnEachLevel() {
        allocator.setWeights(Map.of("web", 2.0, "web/shop", 3.0));
        assertThat(agentsByRole(60, "batch", "web/blog", "web/shop"))
                .isEqualTo(Map.of("batch", 20L, "web/blog", 10L, "web/shop", 30L));
    }

    @Test
    void reservationsAreOfferedToTheRolesBelow() {
        agent("a", Resources.parse("cpus(web):1;mem(web):100"));
        framework("other", "webs");
        assertThat(allocator.allocate(0)).isEmpty();
        framework("shop", "web/shop");
        assertThat(allocator.allocate(0))
                .extracting(grant -> grant.holder().framework())
                .containsExactly("shop");
    }

    @Test
    void aClaimIsOnlyOfferedToItsFrameworkAndCountsForItsLimit() {
        Resources claimed = Resources.parse("cpus:2;mem:100")
                .map(one -> one.with(Traits.NONE.withClaim(new Traits.Claim("owner", "db", "x"))));
        allocator.setQuotas(Map.of("db", new Quota(Map.of(), Map.of("cpus", Value.Scalar.of(3)))));
        agent("a", claimed.plus(Resources.parse("cpus:4;mem:400")));
        framework("other", "db");
        assertThat(allocator.allocate(0))
                .extracting(Grant::resources)
                .containsExactly(Resources.parse("cpus:1;mem:400"));
        framework("owner", "db");
        assertThat(allocator.allocate(0)).extracting(Grant::resources).containsExactly(claimed);
        assertThat(allocator.isOverLimit("db")).isFalse();
    }
}
