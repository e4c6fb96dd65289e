package io.slipway.allocator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuotaTest {
    private static final long SECOND = 1_000_000_000L;

    private final Allocator allocator = new Allocator(AllocatorConfig.DEFAULT);

    @Test
    void offersARoleOnlyTheRestOfItsLimit() {
        allocator.setQuotas(Map.of("ci", limit("cpus:5")));
        agent("a1", "cpus:4;mem:4096;ports:[1-9]");
        agent("a2", "cpus:4;mem:4096");
        framework("ci");
        assertThat(offers(0)).containsExactly("ci a1 cpus:4;mem:4096;ports:[1-9]", "ci a2 cpus:1;mem:4096");
        framework("apps");
        assertThat(offers(0)).as("the rest goes to other roles").containsExactly("apps a2 cpus:3");
        allocator.release(new Holder("ci", "ci"), "a1", Resources.parse("cpus:2"));
        assertThat(offers(SECOND)).as("the smaller share comes first").containsExactly("apps a1 cpus:2");
    }

    @Test
    void aRoleCanUseReleasedResourcesOnOtherAgents() {
        allocator.setQuotas(Map.of("ci", limit("cpus:1")));
        framework("ci");
        for (int i = 0; i < 10; i++) {
            agent("a" + i, "cpus:4;mem:4096");
        }
        List<String> seen = new ArrayList<>();
        long now = 0;
        while (seen.size() < 10) {
            List<Grant> grants = allocator.allocate(now);
            now = grants.isEmpty() ? allocator.nextExpiry().orElseThrow() : now;
            for (Grant grant : grants) {
                seen.add(grant.agent());
                allocator.release(grant.holder(), grant.agent(), grant.resources());
                allocator.refuse(grant.holder(), grant.agent(), grant.resources(), now + 5 * SECOND);
            }
        }
        assertThat(seen).as("each agent once").doesNotHaveDuplicates();
        assertThat(now).as("soon, but throttled").isBetween(SECOND / 200, SECOND / 50);
        assertThat(allocator.allocate(now)).as("until a filter ends").isEmpty();
        assertThat(allocator.allocate(5 * SECOND)).hasSize(1);
    }

    @Test
    void theQuotaIncludesRolesBelow() {
        allocator.setQuotas(Map.of("ci", limit("cpus:5")));
        agent("a1", "cpus:3;mem:4096");
        framework("ci/mobile");
        assertThat(offers(0)).containsExactly("ci/mobile a1 cpus:3;mem:4096");
        allocator.suppress("ci/mobile", Set.of());
        agent("a2", "cpus:3;mem:4096");
        framework("ci");
        assertThat(offers(0)).containsExactly("ci a2 cpus:2;mem:4096");
        assertThat(allocator.charged("ci")).containsEntry("cpus", new Value.Scalar(5_000));
        assertThat(allocator.isOverLimit("ci")).isFalse();
    }

    @Test
    void unusedReservationsDoNotCountForLimits() {
        allocator.setQuotas(Map.of("slave_public", limit("cpus:5")));
        agent("public", "cpus(slave_public):4;mem(slave_public):4096");
        assertThat(allocator.charged("slave_public")).isEmpty();
        agent("a1", "cpus:4;mem:4096");
        framework("slave_public");
        assertThat(offers(0))
                .containsExactly(
                        "slave_public a1 cpus:4;mem:4096",
                        "slave_public public cpus(slave_public):1;mem(slave_public):4096");
    }

    @Test
    void offersReservedResourcesFirst() {
        allocator.setQuotas(Map.of("ci", limit("cpus:5")));
        agent("a1", "cpus:8;mem:4096;cpus(ci):2;mem(ci):100");
        framework("ci");
        assertThat(offers(0)).containsExactly("ci a1 cpus:3;cpus(ci):2;mem:4096;mem(ci):100");
    }

    @Test
    void aGuaranteeIsOnlyTheReasonToWaitWhileSomethingIsFree() {
        agent("a1", "cpus:4;mem:4096");
        framework("apps");
        assertThat(offers(0)).containsExactly("apps a1 cpus:4;mem:4096");
        allocator.setQuotas(Map.of("ci", new Quota(amounts("cpus:3"), Map.of())));
        assertThat(allocator.quotaReasons("apps")).as("the cluster is full").isEmpty();

        allocator.release(new Holder("apps", "apps"), "a1", Resources.parse("cpus:2;mem:1024"));
        assertThat(allocator.quotaReasons("apps")).containsExactly("cpus:3 is kept for the guarantees of other roles");
    }

    @Test
    void reservationsCountForTheGuarantee() {
        allocator.setQuotas(Map.of("ci", new Quota(amounts("cpus:3"), Map.of())));
        agent("a1", "cpus:4;mem:4096;cpus(ci):2;mem(ci):100");
        framework("apps");
        assertThat(offers(0)).containsExactly("apps a1 cpus:3;mem:4096");
    }

    @Test
    void keepsGuaranteedResourcesForTheRole() {
        allocator.setQuotas(Map.of("ci", new Quota(amounts("cpus:5"), Map.of())));
        agent("a1", "cpus:4;mem:4096");
        agent("a2", "cpus:4;mem:4096");
        framework("apps");
        assertThat(offers(0)).containsExactly("apps a1 cpus:3;mem:4096");
        assertThat(allocator.isShortOfGuarantees()).isFalse();
        allocator.setAgentActive("a2", false);
        assertThat(allocator.isShortOfGuarantees()).isTrue();
        allocator.setAgentActive("a2", true);
        assertThat(offers(1)).isEmpty();
        framework("ci");
        assertThat(offers(2)).containsExactly("ci a2 cpus:4;mem:4096", "ci a1 cpus:1");
        allocator.release(new Holder("ci", "ci"), "a1", Resources.parse("cpus:1"));
        allocator.removeFramework("ci");
        assertThat(offers(SECOND)).as("kept for a role without frameworks").isEmpty();
        allocator.setQuotas(Map.of());
        assertThat(offers(SECOND)).as("without guarantees").containsExactly("apps a1 cpus:1");
    }

    @Test
    void agentsWithUnknownTasksCountInFull() {
        allocator.setQuotas(Map.of("ci", limit("cpus:5")));
        allocator.expectAgent("a2", Resources.parse("cpus:4;mem:4096"));
        allocator.expectAgent("a3", Resources.parse("cpus:4;mem:4096"));
        framework("ci");
        agent("a1", "cpus:4;mem:4096");
        assertThat(offers(0)).isEmpty();
        assertThat(allocator.explain(0)).singleElement().satisfies(why -> {
            assertThat(why.reason()).isEqualTo(Rejection.Reason.QUOTA);
            assertThat(why.words())
                    .isEqualTo("role ci is limited to cpus:5 and uses 0; 2 agents have not reported their tasks yet");
        });
        agent("a2", "cpus:4;mem:4096");
        allocator.charge(new Holder("ci", "ci"), "a2", Resources.parse("cpus:3;mem:10"));
        assertThat(offers(SECOND)).isEmpty();
        allocator.stopExpecting("a3");
        assertThat(offers(2 * SECOND)).containsExactly("ci a1 cpus:2;mem:4096");
    }

    @Test
    void aRoleAboveANewLimitGetsNoOffers() {
        agent("a1", "cpus:4;mem:4096");
        framework("ci");
        allocator.charge(new Holder("ci", "ci"), "a1", Resources.parse("cpus:2;mem:100"));
        allocator.setQuotas(Map.of("ci", limit("cpus:1")));
        assertThat(allocator.isOverLimit("ci")).isTrue();
        assertThat(offers(0)).isEmpty();
    }

    @Test
    void offersWholeGpusOnly() {
        allocator.setQuotas(Map.of("ci", limit("gpus:1.5")));
        agent("a1", "cpus:4;mem:4096;gpus:4");
        allocator.putFramework("ci", Set.of("ci"), Set.of(), true);
        allocator.setFrameworkActive("ci", true);
        assertThat(offers(0)).containsExactly("ci a1 cpus:4;gpus:1;mem:4096");
    }

    @Test
    void refusesInvalidAmounts() {
        assertThatThrownBy(() -> new Quota(amounts("cpus:5"), amounts("cpus:4")))
                .hasMessage("guarantees.cpus: 5 is above the limit, 4");
        assertThatThrownBy(() -> new Quota(Map.of(), Map.of("cpus", new Value.Scalar(-1))))
                .hasMessageContaining("limits.cpus: -0.001");
    }

    private static Quota limit(String resources) {
        return new Quota(Map.of(), amounts(resources));
    }

    private static Map<String, Value.Scalar> amounts(String resources) {
        Map<String, Value.Scalar> amounts = new TreeMap<>();
        Resources.parse(resources).forEach(one -> amounts.put(one.name(), (Value.Scalar) one.value()));
        return amounts;
    }

    private List<String> offers(long now) {
        return allocator.allocate(now).stream()
                .map(grant -> grant.holder().role() + " " + grant.agent() + " " + grant.resources())
                .toList();
    }

    private void agent(String id, String resources) {
        allocator.putAgent(id, Resources.parse(resources));
        allocator.setAgentActive(id, true);
    }

    private void framework(String role) {
        allocator.putFramework(role, Set.of(role), Set.of(), false);
        allocator.setFrameworkActive(role, true);
    }
}
