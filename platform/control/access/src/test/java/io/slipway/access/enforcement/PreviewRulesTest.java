package io.slipway.access.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.access.disk.DiskQuotas;
import io.slipway.access.names.NameGuard;
import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Owners;
import io.slipway.access.permissions.Requester;
import io.slipway.access.permissions.ResultReview;
import io.slipway.access.permissions.Role;
import io.slipway.access.policy.Permit;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Rule;
import io.slipway.access.teams.Team;
import io.slipway.access.teams.TeamsView;
import io.slipway.access.teams.UnixUser;
import io.slipway.access.visibility.Sights;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.metrics.Metrics;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreviewRulesTest {

    private static final PathId SHOP = PathId.absolute("/shop");
    private static final PathId PREVIEW = PathId.absolute("/shop/pr-7");
    private static final Identity TEAM =
            new Identity("ci", Identity.Kind.SERVICE, List.of(new Grant(Role.DEVELOPER, SHOP)));
    private static final String HOST = "'labels':{'HAPROXY_GROUP':'external','HAPROXY_0_VHOST':'%s.shop.test'}";

    private final TeamsView teams = new TeamsView(
                    TeamsView.EMPTY.teams().with("shop", new Team("shop", "", List.of(), List.of())),
                    TeamsView.EMPTY
                            .users()
                            .with("shop", new UnixUser("team-shop", 70_000))
                            .with("shop:previews", new UnixUser("team-shop-previews", 70_001)))
            .withPreviews(Set.of(PREVIEW));
    private PolicyState policies = PolicyState.EMPTY.withSwitches(true, true);

    private void allow(String permit) {
        policies = policies.with(SHOP, policy -> policy.with(new Rule(true, Permit.parse(permit))));
    }

    private static Group with(Group root, String id, String fields) {
        ObjectNode json = (ObjectNode) Json.parse(("{'cmd':'work'," + fields + "}").replace('\'', '"'));
        return root.withApp(AppSpecs.apply(new AppUpdate(PathId.absolute(id), json), null, false), Instant.EPOCH);
    }

    /** Returns the refusal of a new app beside production. */
    private String deploy(Identity who, String id, String fields) {
        Requester requester = new Requester(who, () -> Optional.of(who));
        Group before = with(Group.empty(PathId.ROOT, Instant.EPOCH), "/shop/production/web", HOST.formatted("www"));
        before = with(before, "/shop/production/tenants", HOST.formatted("*.tenants"));
        before = with(before, "/shop/pr-7/first", HOST.formatted("new"));
        try {
            new PolicyReview(
                            new ResultReview(requester.present()),
                            requester,
                            () -> new Judge(policies, teams),
                            () -> Assumption.NONE,
                            new NameGuard(() -> teams, Set::of, new Metrics()),
                            new DiskQuotas(() -> teams, team -> Optional.empty()),
                            ChangeReview.NONE,
                            kind -> {})
                    .checkUndo(before, with(before, id, fields));
            return "";
        } catch (ApiError e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String secret(String path) {
        return "'secrets':{'s':{'source':'" + path + "'}},'env':{'S':{'secret':'s'}}";
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aPreviewGetsOnlyWhatIsItsOwnOrSharedWhoeverDeploysIt(boolean limited) {
        Identity who = limited ? TEAM.inPreview(PREVIEW) : TEAM;
        allow("root");

        assertThat(deploy(who, "/shop/pr-7/web", secret("shop/pr-7/key"))).isEmpty();
        assertThat(deploy(who, "/shop/pr-7/web", secret("shop/shared/key")))
                .endsWith("slipway policy allow /shop preview-secret=shop/shared/key");
        assertThat(deploy(who, "/shop/pr-7/web", "'user':'root'")).endsWith("allow /shop preview-powers");
        assertThat(deploy(who, "/shop/pr-7/web", HOST.formatted("pr-7"))).isEmpty();
        assertThat(deploy(who, "/shop/pr-7/web", HOST.formatted("www"))).contains("in use by /shop/production/web");
        assertThat(deploy(who, "/shop/pr-7/web", HOST.formatted("acme.tenants")))
                .contains("outside '*.tenants.");
        assertThat(deploy(TEAM, "/shop/production/acme", HOST.formatted("acme.tenants")))
                .isEmpty();
        assertThat(deploy(TEAM, "/shop/production/new", HOST.formatted("new"))).endsWith("preview remove /shop/pr-7'");

        allow("preview-secret=shop/shared");
        allow("preview-powers");
        assertThat(deploy(who, "/shop/pr-7/web", secret("shop/shared/key") + ",'user':'root'"))
                .isEmpty();
        assertThat(Stream.of("shop/shared/../key", "shop/shared-not", "shop/pr-7/../key", "shop/pr-8/key"))
                .noneMatch(path -> deploy(who, "/shop/pr-7/web", secret(path)).isEmpty());
    }

    @Test
    void theTokenOfAPreviewDeploysNothingThatWouldRunAsItsTeam() {
        assertThat(deploy(TEAM.inPreview(PathId.absolute("/shop/pr-8")), "/shop/pr-8/web", "'mem':32"))
                .contains("is in none");
        assertThat(deploy(TEAM, "/shop/pr-8/web", secret("shop/key"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "shop_pr-7_web.instance-1._app.1, /shop/pr-7/db, shop/pr-7/web/key, true",
        "shop_pr-7_web.instance-1._app.1, /shop/production/web, shop/key, false",
        "shop_agents@slipway-images--pr-12345678, /shop/agents, shop/agents/key, false",
        "shop_agents@slipway-images-12345678, /shop/production/web, shop/agents/key, true"
    })
    void theTasksOfPreviewsAndPullRequestsReadNothingOfTheirTeam(String task, String app, String secret, boolean may) {
        Identity who = new Sights(() -> teams, () -> policies).task(task);

        assertThat(who.mayReadFiles(PathId.absolute(app))).isEqualTo(may);
        assertThat(who.mayUseSecret(Owners.ofSecret(secret))).isEqualTo(may);
    }
}
