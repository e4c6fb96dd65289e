package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Role;
import io.slipway.access.permissions.Verdict;
import io.slipway.http.HttpRequest;
import io.slipway.http.PathParameters;
import io.slipway.http.paths.Match;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.marathonapi.PathId;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What requests need, and who has it. */
class VerdictTest {
    private static final Identity STRANGER = user();
    private static final Identity VIEWER = user(Grant.of(Role.VIEWER));
    private static final Identity DEVELOPER = user(new Grant(Role.DEVELOPER, PathId.parse("/shop")));
    private static final Identity OPERATOR = user(Grant.of(Role.OPERATOR));
    private static final Identity ADMIN = user(Grant.of(Role.ADMIN));

    private static Identity user(Grant... grants) {
        return new Identity("ann", Identity.Kind.USER, List.of(grants));
    }

    private static boolean allows(Identity who, Need need, HttpRequest request) {
        Verdict verdict = verdict(who, need, request);
        assertThat(verdict.allows()).isEqualTo(verdict.equals(Verdict.YES));
        return verdict.allows();
    }

    @Test
    void anAccountWithoutRolesLearnsHowToGetOne() {
        HttpRequest request = HttpRequest.get("/v2/apps");

        assertThat(verdict(STRANGER, Need.VIEW, request).why()).contains("has no role", "slipway auth user grant");
        assertThat(verdict(VIEWER, Need.OPERATE, request).why()).doesNotContain("has no role");
    }

    /** The needs that do not depend on what the request is about. */
    private static Set<Need> allowed(Identity who) {
        return EnumSet.of(
                        Need.OPEN,
                        Need.SERVICE,
                        Need.LOGIN,
                        Need.VIEW,
                        Need.DEVELOP,
                        Need.OPERATE,
                        Need.ADMINISTER,
                        Need.NODE)
                .stream()
                .filter(need -> allows(who, need, HttpRequest.get("/x")))
                .collect(Collectors.toSet());
    }

    @Test
    void eachRoleHasWhatItNeeds() {
        assertThat(allowed(STRANGER)).containsExactlyInAnyOrder(Need.OPEN, Need.SERVICE, Need.LOGIN);
        assertThat(allowed(VIEWER)).containsExactlyInAnyOrder(Need.OPEN, Need.SERVICE, Need.LOGIN, Need.VIEW);
        assertThat(allowed(DEVELOPER))
                .containsExactlyInAnyOrder(Need.OPEN, Need.SERVICE, Need.LOGIN, Need.VIEW, Need.DEVELOP);
        assertThat(allowed(OPERATOR))
                .containsExactlyInAnyOrder(
                        Need.OPEN, Need.SERVICE, Need.LOGIN, Need.VIEW, Need.DEVELOP, Need.OPERATE, Need.NODE);
        assertThat(allowed(ADMIN)).hasSize(8);
        assertThat(allowed(Identity.node("agent")))
                .containsExactlyInAnyOrder(Need.OPEN, Need.SERVICE, Need.VIEW, Need.NODE);
        assertThat(allowed(Identity.task("t"))).containsExactlyInAnyOrder(Need.OPEN, Need.SERVICE, Need.VIEW);
    }

    /** Of stranger, viewer, developer of /shop, operator and admin those who may. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CALL | POST /mesos/api/v1 {\"type\":\"GET_STATE\"}  | viewer developer operator admin",
                "CALL | POST /mesos/api/v1 {\"type\":\"SUBSCRIBE\"}  | viewer developer operator admin",
                "CALL | POST /agent/a/api/v1 {\"type\":\"GET_TASKS\"} | viewer developer operator admin",
                "CALL | POST /agent/a/api/v1 {\"type\":\"LIST_FILES\"} | operator admin",
                "EXEC | POST /agent/a/exec?task=shop_web.instance-1._app.1 | developer operator admin",
                "EXEC | POST /agent/a/exec?task=bank.instance-1._app.1 | operator admin",
                "EXEC | GET /agent/a/exec/1?task=foreign | operator admin",
                "CALL | POST /mesos/api/v1 {\"type\":\"TEARDOWN\"}   | operator admin",
                "CALL | POST /mesos/api/v1 {                         | operator admin",
                "CALL | POST /mesos/api/v1                           | operator admin",
                "CHANGE | PUT /v2/apps/shop/web {}                   | developer operator admin",
                "CHANGE | PUT /v2/apps/bank {}                       | operator admin",
                "CHANGE | PUT /v2/apps [{\"id\":\"/shop/a\"},{\"id\":\"/bank\"}] | operator admin",
                "CHANGE | DELETE /v2/deployments/d                   | developer operator admin",
                "CHANGE | PUT /v2/pods/shop/cart {}                  | developer operator admin",
                "CHANGE | DELETE /v2/pods/shop/cart::instances/1     | developer operator admin",
                "CHANGE | POST /v2/pods {\"id\":\"/bank/pod\"}       | operator admin",
                "FILES | GET /agent/a/files/read?path=/framework/f/executor/shop_a.instance-1/latest "
                        + "| viewer developer operator admin",
                "FILES | GET /agent/a/files/read?path=/framework/f/executor/bank_a.instance-1/latest "
                        + "| viewer operator admin",
                "FILES | GET /agent/a/files/read?path=/var/log/x     | viewer operator admin",
                "FILES | GET /slipway/v1/logs?app=/shop/a | viewer developer operator admin",
                "FILES | POST /slipway/v1/logs?job=shop.report | viewer developer operator admin",
                "FILES | GET /slipway/v1/logs?task=shop_a.instance-1._app.1&agent=S0 | viewer developer operator admin",
                "FILES | POST /slipway/v1/logs?app=/b | viewer operator admin",
                "FILES | GET /slipway/v1/logs?app=/shop/../b | viewer operator admin",
                "FILES | GET /slipway/v1/logs?job=b | viewer operator admin",
                "FILES | GET /slipway/v1/logs?app=b&task=shop_a.instance-1 | viewer operator admin",
                "FILES | GET /slipway/v1/logs?agent=S0 | viewer operator admin",
                "FILES | GET /agent/a/files/read?path=/w/frameworks/F/executors/shop_a.instance-1/runs/r/o | viewer developer operator admin",
                "FILES | GET /agent/a/files/read?path=/w/frameworks/F/executors/shop_a.instance-1/runs/r/o/../../../b/o | viewer operator admin",
                "FILES | GET /agent/a/files/read?path=/w/frameworks/F/executors/b.instance-1/runs/r/frameworks/F/executors/shop_a.instance-1/o | viewer operator admin",
                "ADMINISTER | POST /agent/a/logs/search | admin",
                "SECRET | GET /secrets/v1/secret/default/shop/db     | developer operator admin",
                "SECRET | GET /secrets/v1/secret/default/bank/db     | operator admin",
                "SECRET | GET /secrets/v1/secret/default?list=true   | viewer developer operator admin",
                "SECRET | PUT /secrets/v1/secret/default/a?list=true | operator admin"
            })
    void whatARequestIsAboutDecides(Need need, String line, String expected) {
        String[] parts = line.strip().split(" ", 3);
        HttpRequest request = HttpRequest.json(parts[0], parts[1], parts.length == 3 ? parts[2] : "");
        assertThat(Components.PATHS.need(request)).isEqualTo(need);
        List<Identity> all = List.of(STRANGER, VIEWER, DEVELOPER, OPERATOR, ADMIN);
        List<String> names = List.of("stranger", "viewer", "developer", "operator", "admin");

        assertThat(names.stream().filter(name -> allows(all.get(names.indexOf(name)), need, request)))
                .containsExactlyElementsOf(Arrays.asList(expected.split(" ")));
    }

    @Test
    void aRefusalSaysWhoMayInstead() {
        Verdict operate = verdict(VIEWER, Need.OPERATE, HttpRequest.get("/x"));
        Verdict change =
                Verdict.change(DEVELOPER, List.of(PathId.parse("/shop/a"), PathId.parse("/b"), PathId.parse("/b")));
        Verdict unreadable = verdict(DEVELOPER, Need.CHANGE, HttpRequest.json("PUT", "/v2/apps", "{"));

        assertThat(operate.status()).isEqualTo(403);
        assertThat(operate.why()).startsWith("ann ").contains(Need.OPERATE.who());
        assertThat(change.why()).contains("/b", "/shop").doesNotContain("/shop/a", "/b, /b");
        assertThat(unreadable.status()).as("no JSON").isEqualTo(400);
    }

    @Test
    void onlyLoadBalancersReportTraffic() {
        HttpRequest report = HttpRequest.json("POST", "/net/v1/traffic/balancer", "{}");

        assertThat(Stream.of("edge", "edge_inner", "edgeless", "shop_edge")
                        .filter(app -> verdict(Identity.task(app + ".instance-1._app.1"), Need.BALANCER, report)
                                .allows()))
                .containsExactly("edge", "edge_inner");
    }

    /** Without a route of that permission, the request gets one that has no target. */
    private static Verdict verdict(Identity who, Need need, HttpRequest request) {
        Match match = Components.PATHS.match(request);
        return Verdict.of(
                who,
                match.need() == need
                        ? match
                        : new Match(Route.passed("", "/**", need, "").build(), PathParameters.NONE, request));
    }
}
