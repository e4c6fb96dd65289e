package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the owner ann of shop can and cannot do, and what a removed team leaves, on a complete master. */
@SlowTest
class TeamOwnersTest {
    private static final String APP = "{'cmd':'true','instances':0}";
    private static final String RECEIVERS = "/slipway/v1/alerts/receivers/";
    private static PolicyCluster cluster;
    private static String hook;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        cluster = PolicyCluster.start(folder, true);
        hook = "127.0.0.1:" + Ports.free();
        cluster.addDeveloper("ann", "/shop");
        cluster.addDeveloper("bob", "/bank");
        cluster.admin("slipway team create shop --owner ann --account build --receiver-host " + hook);
        cluster.admin("slipway team create bank --account deploy");
        cluster.admin("slipway alert add ops --team shop --to http://" + hook);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String run(String user, String line) {
        PolicyCluster.Output output = cluster.cli(user, "slipway " + line);
        assertThat(output.exitCode()).as(output.text()).isZero();
        return output.text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann   | team update bank --developer ann                  | for its owners
            bob   | team update bank --owner bob                      | owner of the team
            ann   | team create lab                                   | it is for admin
            ann   | team remove shop                                  | it is for admin
            ann   | team update shop --cpus 99                        | are for admins
            ann   | team update shop --disk none                      | are for admins
            ann   | team update shop --pool none                      | are for admins
            ann   | team update shop --no-count-disk                  | are for admins
            ann   | team update shop --host a.example                 | are for admins
            ann   | team update shop --receiver-host a.example        | are for admins
            ann   | team update shop --developer ci:bank:deploy       | only works in its own team
            ann   | team update shop --account x=owner                | cannot be an owner
            ann   | team update shop --account x=admin                | developer or viewer
            ann   | team update shop --account bank:x                 | expected a name
            ann   | auth token create t --for bob                     | for admins
            ann   | auth token create t --for ci:bank:deploy          | for admins
            ann   | audit --team bank                                 | only read the lines
            ann   | alert add shop-a --to http://HOOK                 | only its problems
            ann   | alert add shop-a --to http://HOOK --team shop,bank | only its problems
            ann   | alert add shop-a --to http://HOOK --team shop --fallback | only its problems
            ann   | alert add bank --to http://HOOK --team shop       | named after the team
            ann   | alert add shop-a --to http://hooks.invalid --team shop | --receiver-host hooks.invalid
            ann   | alert update ops --severity critical              | may not manage
            ann   | alert test ops                                    | may not manage
            admin | auth user grant ci:shop:build developer /bank     | within /shop
            admin | auth user grant ci:shop:build owner /shop         | within /shop
            admin | auth user grant bob owner /bank/web               | top-level path
            admin | team update shop --receiver-host https://a.example | without a path
            admin | team update shop --exclusive                      | only a pool
            """)
    void refuses(String user, String line, String why) {
        PolicyCluster.Output output = cluster.cli(user, "slipway " + line.replace("HOOK", hook));
        assertThat(output.exitCode()).as(output.text()).isNotZero();
        assertThat(output.text()).contains(why);
    }

    @Test
    void aCiAccountWorksInItsTeamUntilItsTokenIsRevoked() {
        String uid = "ci:shop:deploy";
        assertThat(run("ann", "team update shop --account deploy")).contains("--for " + uid);
        String token = cluster.useToken("ann", uid);
        cluster.ok(uid, "PUT", "/v2/apps/shop/web", APP);
        cluster.ok("bob", "PUT", "/v2/apps/bank/ledger", APP);
        cluster.ok("admin", "PUT", "/secrets/v1/secret/default/shop/from-admin", "{'value':'v'}");
        assertThat(cluster.refusal(uid, "PUT", "/v2/apps/bank/web", APP)).contains("may not change");
        assertThat(cluster.ok(uid, "GET", "/v2/apps", "")).doesNotContain("ledger");
        assertThat(cluster.send("nobody", "POST", "/acs/api/v1/auth/login", "{'uid':'" + uid + "','password':'x'}")
                        .status())
                .isEqualTo(401);
        assertThat(run("ann", "audit --limit 1000"))
                .contains(uid, "/shop/web", "from-admin")
                .doesNotContain("ledger", "login");
        run("ann", "auth token revoke " + token);
        assertThat(cluster.send(uid, "GET", "/v2/apps", "").status()).isEqualTo(401);
    }

    @Test
    void anOwnerManagesTheReceiversOfTheTeam() {
        run("ann", "alert add shop-chat --team shop --to http://" + hook + "/x");
        assertThat(cluster.send("ann", "POST", RECEIVERS + "shop-chat/test", "").status())
                .isEqualTo(424);
        assertThat(cluster.cli("ann", "slipway alert test").text())
                .contains("shop-chat")
                .doesNotContain("may not");
        assertThat(cluster.refusal("ann", "PATCH", RECEIVERS + "shop-chat", "{'teams':[]}"))
                .isNotEmpty();
        assertThat(cluster.refusal("ann", "DELETE", RECEIVERS + "ops", "")).isNotEmpty();
        cluster.ok("ann", "DELETE", RECEIVERS + "shop-chat", "");
    }

    @Test
    void removingAMemberListsTokensAndSecrets() {
        cluster.addDeveloper("eve", "/other");
        assertThat(run("ann", "team update shop --developer eve")).doesNotContain("could read");
        cluster.useToken("eve", "eve");
        cluster.ok("eve", "PUT", "/secrets/v1/secret/default/shop/db", "{'value':'v'}");
        assertThat(run("ann", "team update shop --owner eve")).doesNotContain("could read");
        String token = cluster.useToken("ann", "ci:shop:build");
        assertThat(run("ann", "team update shop --remove --owner eve"))
                .contains("'pipeline' of eve", "could read these secrets: shop/db", token + " of ci:shop:build");
        cluster.ok("eve", "PUT", "/v2/apps/other/web", APP);
    }

    @Test
    void anAdminWhoTakesRolesAwayIsToldOfTheSecrets() {
        cluster.addDeveloper("lea", "/shop");
        run("admin", "auth user grant lea developer /shop/web");
        run("admin", "auth user grant lea viewer /bank");
        assertThat(run("admin", "auth user revoke lea developer /shop/web")).doesNotContain("could read");
        run("admin", "auth user grant lea developer /lab");
        assertThat(run("admin", "auth user revoke lea developer /lab"))
                .contains("lea could read the secrets below /lab");
        assertThat(run("admin", "auth user remove lea"))
                .contains("lea could read the secrets below /shop")
                .doesNotContain("/bank");
    }

    @Test
    void theNextTeamOfANameFindsNothing() {
        cluster.admin("slipway team create old --account marker");
        cluster.useToken("admin", "ci:old:marker");
        cluster.admin("slipway alert add old-marker --team old --to http://" + hook);
        cluster.admin("slipway alert add both --team old,bank --to http://" + hook);
        cluster.admin("slipway alert silence --path /old/marker --for 1h");
        cluster.ok("admin", "POST", "/slipway/v1/releases", "{'apps':[{'id':'/old/marker','cmd':'true'}]}");
        cluster.agent.await("/old/marker", 1);
        String version = Json.parse(cluster.ok("admin", "GET", "/v2/groups/old", ""))
                .path("version")
                .asText();
        cluster.ok("admin", "DELETE", "/v2/apps/old/marker?force=true", "");
        Await.until(
                "the end of the deployment",
                () -> !cluster.ok("admin", "GET", "/v2/deployments", "").contains("marker"));
        Await.until(
                "the removal",
                () -> cluster.cli("admin", "slipway team remove old").text().contains("until the log is compacted"));
        cluster.addDeveloper("joe", "/old");
        cluster.admin("slipway team create old --owner joe");
        cluster.ok("joe", "PUT", "/v2/apps/old/fresh", APP);

        assertThat(List.of(
                        "/v2/groups/old/versions/" + version,
                        "/v2/groups/versions/" + version,
                        "/slipway/v1/releases",
                        "/slipway/v1/alerts",
                        "/slipway/v1/teams/old",
                        "/system/events?limit=1000",
                        "/slipway/v1/overview/events",
                        "/system/v1/audit",
                        "/mesos/state"))
                .allSatisfy(path ->
                        assertThat(cluster.send("joe", "GET", path, "").text()).doesNotContain("marker"));
        assertThat(run("joe", "audit")).contains("/old/fresh");
        assertThat(cluster.ok("joe", "GET", "/system/events", "")).contains("/old/fresh");
        assertThat(cluster.admin("slipway audit --team old")).contains("/old/marker");
        assertThat(cluster.admin("slipway alert list")).contains("problems of bank");
        assertThat(cluster.send("ci:old:marker", "GET", "/v2/apps", "").status())
                .isEqualTo(401);
    }
}
