package io.slipway.access.permissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Ann is a developer of /shop; the bank has apps and a secret. */
class ResultReviewTest {
    private static final Instant NOW = Instant.EPOCH;

    private final Group before = root(
            app("/bank/a"),
            app("/bank/ci"),
            app("/shop/a").cmd("run"),
            app("/shop/given").cmd("run").secrets(Map.of("s", "bank/vault")).instances(2),
            app("/shop/web"));

    private static PathId id(String path) {
        return PathId.parse(path);
    }

    private static AppBuilder app(String path) {
        return AppDefinition.of(id(path));
    }

    private static Group root(AppBuilder... apps) {
        Group root = Group.empty(PathId.ROOT, NOW);
        for (AppBuilder app : apps) {
            root = root.withApp(app.build(), NOW);
        }
        return root;
    }

    private static void check(Group before, Group after, Grant... grants) {
        Identity who = new Identity("ann", Identity.Kind.USER, List.of(grants));
        new ResultReview(() -> Optional.of(who)).check(before, after);
    }

    private static Grant developer(String path) {
        return new Grant(Role.DEVELOPER, id(path));
    }

    private void allowed(Group after) {
        assertThatCode(() -> check(before, after, developer("/shop"))).doesNotThrowAnyException();
    }

    private void refused(Group after, String why) {
        assertThatThrownBy(() -> check(before, after, developer("/shop"))).hasMessageContaining(why);
        assertThatCode(() -> check(before, after, Grant.of(Role.OPERATOR))).doesNotThrowAnyException();
    }

    private Group with(AppBuilder app) {
        return before.withApp(app.build(), NOW);
    }

    private Group changed(String app, UnaryOperator<AppBuilder> change) {
        return with(change.apply(before.app(id(app)).orElseThrow().with()));
    }

    private Group changedGroup(String group, UnaryOperator<Group> change) {
        return before.update(id(group), NOW, change);
    }

    @Test
    void onlyTheirOwnAppsAndGroupsAppearChangeAndVanish() {
        allowed(before);
        allowed(with(app("/shop/new/one")));
        allowed(changed("/shop/a", app -> app.cmd("other")));
        allowed(before.withoutGroup(id("/shop"), NOW));
        allowed(changedGroup("/shop", shop -> shop.withDependencies(new TreeSet<>(List.of(id("/bank"))))));

        refused(with(app("/bank/new")), "ann may not change /bank/new, only what is below /shop");
        refused(with(app("/shops/new")), "/shops/new");
        refused(changed("/bank/a", app -> app.instances(5)), "/bank/a");
        refused(changed("/bank/a", app -> app.cmd("x")).withoutApp(id("/bank/ci"), NOW), "/bank/a, /bank/ci");
        refused(before.withoutGroup(id("/bank"), NOW), "/bank, /bank/a, /bank/ci");
        refused(before.withGroup(Group.empty(id("/other"), NOW), NOW), "/other");
        refused(changedGroup("/bank", bank -> bank.withDependencies(new TreeSet<>(List.of(id("/shop"))))), "/bank");
        refused(changedGroup("/", all -> all.withDependencies(new TreeSet<>(List.of(id("/shop"))))), "change /,");
    }

    private static PodDefinition pod(String id, String fields) {
        byte[] json = ("{'id':'" + id + "','containers':[]" + fields + "}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        return PodJson.read(AppRequests.parse(json));
    }

    @Test
    void podsHaveTheRulesOfApps() {
        Group withPods = before.withRunSpec(pod("/bank/pod", ""), NOW).withRunSpec(pod("/shop/pod", ""), NOW);
        Consumer<Group> check = after -> check(withPods, after, developer("/shop"));

        check.accept(withPods.withRunSpec(pod("/shop/pod", ",'user':'x'"), NOW));
        check.accept(
                withPods.withRunSpec(pod("/shop/new", ",'role':'shop','secrets':{'s':{'source':'shop/db'}}"), NOW));
        check.accept(withPods.withoutRunSpec(id("/shop/pod"), NOW));
        for (Group refused : List.of(
                withPods.withRunSpec(pod("/bank/pod", ",'user':'x'"), NOW),
                withPods.withRunSpec(pod("/bank/new", ""), NOW),
                withPods.withoutRunSpec(id("/bank/pod"), NOW),
                withPods.withRunSpec(pod("/shop/pod", ",'role':'bank'"), NOW),
                withPods.withRunSpec(pod("/shop/pod", ",'secrets':{'s':{'source':'bank/vault'}}"), NOW))) {
            assertThatThrownBy(() -> check.accept(refused))
                    .isInstanceOf(ApiError.class)
                    .hasMessageContaining("bank");
        }
    }

    @Test
    void aRoleOrSecretFromBeforeMayStay() {
        Group given = before.withApp(app("/shop/a").role("bank").cmd("run").build(), NOW);
        Group changed = given.withApp(app("/shop/a").role("bank").cmd("other").build(), NOW);
        assertThatCode(() -> check(given, changed, developer("/shop"))).doesNotThrowAnyException();

        assertThatThrownBy(() -> check(before, changed("/shop/given", app -> app.cmd("echo $S")), developer("/shop")))
                .hasMessageContaining("Scaling and restarting the app is possible");
        assertThatThrownBy(() -> check(
                        before, changed("/shop/a", app -> app.secrets(Map.of("s", "bank/vault"))), developer("/shop")))
                .satisfies(error -> assertThat(error.getMessage()).doesNotContain("Scaling"));
    }

    @Test
    void groupsOnTheWayToTheirsComeAndGo() {
        Group deep = before.withApp(app("/team/x/a").build(), NOW);
        assertThatCode(() -> check(before, deep, developer("/team/x"))).doesNotThrowAnyException();
        assertThatCode(() -> check(deep, before, developer("/team/x"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(before, deep, developer("/team/y"))).hasMessageContaining("/team/x/a");
    }

    @Test
    void whoeverChangesWhatRunsWithASecretMustBeAllowedToUseIt() {
        String secret = "ann may not use the secret 'bank/vault'";
        allowed(changed("/shop/a", app -> app.secrets(Map.of("s", "shop/db", "t", "/shop/x"))));
        allowed(changed("/shop/given", app -> app.instances(7)));
        allowed(changed("/shop/given", app -> app.version(NOW.plusSeconds(5))));
        allowed(changed("/shop/given", app -> app.secrets(Map.of()).cmd("other")));
        allowed(before.withoutApp(id("/shop/given"), NOW));

        refused(changed("/shop/given", app -> app.cmd("echo $S")), secret);
        refused(changed("/shop/a", app -> app.secrets(Map.of("s", "bank/vault"))), secret);
        refused(with(app("/shop/moved").secrets(Map.of("s", "bank/vault"))), secret);
        for (String odd : List.of("/bank/vault", "//bank//vault", "shop/../bank/vault", "shops/x", "", "/")) {
            refused(changed("/shop/a", app -> app.secrets(Map.of("s", odd))), "may not use the secret");
        }
    }

    @Test
    void appsTakeTheRolesOfTheirOwnGroup() {
        allowed(changed("/shop/a", app -> app.role("shop")));
        allowed(changed("/shop/a", app -> app.role("slave_public")));
        refused(changed("/shop/a", app -> app.role("bank")), "may not give /shop/a the role 'bank'");

        Group enforced = changedGroup("/shop", shop -> shop.withEnforceRole(true));
        Group escaped = enforced.withApp(app("/shop/a").role("slave_public").build(), NOW);
        assertThatThrownBy(() -> check(enforced, escaped, developer("/shop"))).hasMessageContaining("slave_public");
    }

    @Test
    void whatAGroupEnforcesStays() {
        refused(changedGroup("/shop", shop -> shop.withEnforceRole(true)), "may not change enforceRole of /shop");
        refused(changedGroup("/shop/sub", sub -> sub.withEnforceRole(true)), "enforceRole of /shop/sub");
        allowed(changedGroup("/shop", shop -> shop.withEnforceRole(false)));

        Group enforced = changedGroup("/shop", shop -> shop.withEnforceRole(true));
        for (Group after : List.of(
                enforced.update(id("/shop"), NOW, shop -> shop.withEnforceRole(false)),
                enforced.update(id("/shop"), NOW, shop -> shop.withEnforceRole(null)),
                enforced.withoutGroup(id("/shop"), NOW))) {
            assertThatThrownBy(() -> check(enforced, after, developer("/shop"))).hasMessageContaining("enforceRole");
        }
    }

    @Test
    void publicAgentsAreNoWayAroundAnEnforcedRole() {
        AppBuilder open = app("/shop/pub").role("shop").acceptedResourceRoles(List.of("*", "slave_public"));
        PodDefinition pod = pod(
                "/shop/pod", ",'role':'shop','scheduling':{'placement':{'acceptedResourceRoles':['slave_public']}}");
        allowed(with(open));
        Group enforced = changedGroup("/shop", shop -> shop.withEnforceRole(true));
        Group given = enforced.withApp(open.build(), NOW);

        for (Group after : List.of(given, enforced.withRunSpec(pod, NOW))) {
            assertThatThrownBy(() -> check(enforced, after, developer("/shop")))
                    .hasMessageContaining("acceptedResourceRoles 'slave_public'");
        }
        check(enforced, given, Grant.of(Role.OPERATOR));
        check(given, given.withApp(open.cmd("next").build(), NOW), developer("/shop"));
    }
}
