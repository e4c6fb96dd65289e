package io.slipway.access.enforcement;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Role;
import io.slipway.access.policy.PolicyState;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageBudgetTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final PathId SHOP = PathId.parse("/shop");
    private static final PolicyState ONE_MB =
            PolicyState.EMPTY.withSwitches(true, false).with(PathId.ROOT, policy -> policy.withStorage(1));
    private static final Identity ANN = new Identity("ann", Identity.Kind.USER, List.of(Grant.of(Role.DEVELOPER)));

    private final StorageBudget budget = new StorageBudget(ONE_MB, ANN);
    private final Group one = with(Group.empty(PathId.ROOT, NOW), "/shop/a", 1);
    private final Group two = with(one, "/shop/deep/b", 1);

    private static Group with(Group root, String id, int instances) {
        return root.withApp(
                AppDefinition.of(PathId.parse(id))
                        .cmd("x".repeat(600_000))
                        .instances(instances)
                        .build(),
                NOW);
    }

    @Test
    void eachTeamHasItsOwnWhichAnAdminCanRaise() {
        assertThatThrownBy(() -> budget.check(one, two)).hasMessageEndingWith("slipway policy set /shop --storage 2");
        budget.check(one, with(one, "/bank/b", 1));
        new StorageBudget(ONE_MB.with(SHOP, policy -> policy.withStorage(2)), ANN).check(one, two);
        new StorageBudget(ONE_MB.withSwitches(false, false), ANN).check(one, two);
        new StorageBudget(ONE_MB, new Identity("op", Identity.Kind.USER, List.of(Grant.of(Role.OPERATOR))))
                .check(one, two);
    }

    @Test
    void aTeamAboveItScalesAndRemovesButAddsNotEvenAGroup() {
        Group three = with(two, "/shop/c", 1);
        budget.check(three, with(three, "/shop/c", 100));
        budget.check(three, two);
        assertThatThrownBy(() -> budget.check(two, two.withGroup(Group.empty(SHOP.child("new"), NOW), NOW)))
                .hasMessageContaining("budget of 1 MB");
    }
}
