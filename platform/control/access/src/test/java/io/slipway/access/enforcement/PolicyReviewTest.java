package io.slipway.access.enforcement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.disk.DiskQuotas;
import io.slipway.access.names.NameGuard;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.ResultReview;
import io.slipway.access.permissions.Role;
import io.slipway.access.policy.Policy;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.TeamsView;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.metrics.Metrics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PolicyReviewTest {
    @Test
    void hidesNoCheckOfPermissionsBehindADefaultMethod() {
        assertThat(PolicyReview.class.getMethods())
                .noneMatch(method -> method.getDeclaringClass() == ChangeReview.class);
    }

    @Test
    void checksOfAReleaseRunOnlyInTasksThatTheDeveloperCouldHaveDefined() {
        PolicyState enforcing = PolicyState.EMPTY.withSwitches(true, false);
        PolicyState confined = enforcing.with(PathId.absolute("/shop"), Policy::asConfined);

        check(confined, "");
        assertThatThrownBy(() -> check(enforcing, "")).hasMessageEndingWith("/shop/api unconfined");
        assertThatThrownBy(() -> check(confined, ",'user':'root'")).hasMessageEndingWith("/shop/api root");
        assertThatThrownBy(() -> check(confined, ",'user':'root'"))
                .isInstanceOfSatisfying(
                        ApiError.class,
                        error -> assertThat(error.body().toString())
                                .contains(
                                        "\"code\":\"policy-refused\",\"refused\":[{\"id\":\"/shop/api\",\"field\":\"user\",\"wish\":"));
        assertThatThrownBy(() -> check(confined, ",'secrets':{'s':{'source':'bank/key'}},'env':{'S':{'secret':'s'}}"))
                .hasMessageContaining("may not use the secret");
    }

    private static void check(PolicyState policies, String more) {
        Identity ann =
                new Identity("ann", Identity.Kind.USER, List.of(new Grant(Role.DEVELOPER, PathId.absolute("/shop"))));
        Requester requester = new Requester(ann, () -> Optional.of(ann));
        ObjectNode json = (ObjectNode)
                Json.parse(("{'cmd':'work'" + more + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        new PolicyReview(
                        new ResultReview(requester.present()),
                        requester,
                        () -> new Judge(policies, TeamsView.EMPTY),
                        () -> Assumption.NONE,
                        new NameGuard(() -> TeamsView.EMPTY, Set::of, new Metrics()),
                        new DiskQuotas(() -> TeamsView.EMPTY, team -> Optional.empty()),
                        ChangeReview.NONE,
                        kind -> {})
                .checkCommandIn(AppSpecs.apply(new AppUpdate(PathId.absolute("/shop/api"), json), null, false));
    }
}
