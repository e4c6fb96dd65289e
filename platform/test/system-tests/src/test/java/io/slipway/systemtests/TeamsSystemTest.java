package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.SystemTest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a team on {@code slipway up --auth}: from a path that has data already to its removal. */
@SystemTest
class TeamsSystemTest {
    private static final Duration SOON = Duration.ofSeconds(120);
    private static final String PASSWORD = "a long password of ann";
    private static final String DB =
            "{'cmd':'echo x >> data/starts; echo start $(wc -l < data/starts); sleep 3600','cpus':0.1,'mem':32,"
                    + "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':5}}]}}";
    private static final String LOGIN = "{'id':'/shop/login','cmd':'true','instances':0,"
            + "'labels':{'HAPROXY_0_VHOST':'WWW.bank.localhost','HAPROXY_0_PATH':'/login'}}";

    @TempDir
    Path folder;

    private Slipway admin;
    private String token;

    @Test
    void fromAnExistingPathToALaterTeamOfTheSameName() {
        try (Slipway slipway = Slipway.up(folder.resolve("home"), "--auth")) {
            admin = slipway;
            token = admin.logIn("admin", AuthSystemTest.passwordIn(admin));
            send(admin, 201, "PUT /acs/api/v1/users/ann", "{'password':'" + PASSWORD + "'}");
            Slipway ann = Slipway.at(admin.url());
            ann.logIn("ann", PASSWORD);
            send(admin, 201, "PUT /v2/apps/shop/db", DB);
            awaitStart(1);

            assertThat(send(admin, 409, "PUT /slipway/v1/teams/shop", "{}")).contains("/shop/db", "--force");
            assertThat(team("create shop --developer ann --cpus 1 --mem 1g --force"))
                    .contains("team-shop", "Developers: ann", "with an earlier role: /shop/db");
            send(ann, 200, "PUT /v2/apps/shop/db?force=true", "{'role':'shop'}");
            awaitStart(2);
            assertThat(team("list")).contains("0.1/1", "1 app");

            namesHaveOwners(ann);
            removalLeavesNothing(ann);
        }
    }

    @Test
    @LongTest(guards = {"access"})
    void realDiskUseCountsAndLogsEndWithTheTeam() {
        try (Slipway slipway = Slipway.up(folder.resolve("home"), "--auth")) {
            admin = slipway;
            token = admin.logIn("admin", AuthSystemTest.passwordIn(admin));
            send(admin, 201, "PUT /acs/api/v1/users/ann", "{'password':'" + PASSWORD + "'}");
            Slipway ann = Slipway.at(admin.url());
            ann.logIn("ann", PASSWORD);
            team("create shop --owner ann --disk 20m");
            send(
                    ann,
                    201,
                    "PUT /v2/apps/shop/db",
                    DB.replace("echo x", "head -c 32000000 /dev/urandom > data/big; echo x"));
            awaitStart(1);
            Slipway.await(
                    "the problem",
                    SOON,
                    () -> ann.get("/slipway/v1/problems").body().contains("team-disk-full") ? true : null);
            assertThat(team("show shop")).contains("volumes hold 30 MiB");
            removeDatabase();
            assertThat(send(ann, 403, "PUT /v2/apps/shop/more", DB)).contains("would take 35 MiB");
            send(ann, 201, "PUT /v2/apps/shop/db", DB);
            awaitStart(2);
            String chart = "/slipway/v1/history/services/shop/db";
            Slipway.await("a sample", SOON, () -> ann.json(chart).path("series").isEmpty() ? null : true);
            removeDatabase();
            String logs = "/slipway/v1/logs?group=/shop";
            assertThat(ann.get(logs).body()).contains("start 1", "start 2");
            assertThat(ann.json(chart).path("series")).isNotEmpty();

            assertThat(team("remove shop --wipe --yes --json"))
                    .contains("stays")
                    .doesNotContain("may be left");
            team("create shop --owner ann");
            assertThat(ann.get(logs).body()).doesNotContain("start 1", "start 2");
            assertThat(ann.json(chart).path("series")).isEmpty();
        }
    }

    private void removeDatabase() {
        send(admin, 200, "DELETE /v2/apps/shop/db?force=true", "");
        Slipway.await(
                "the end of the database",
                SOON,
                () -> admin.json("/v2/deployments").isEmpty() ? true : null);
    }

    private void namesHaveOwners(Slipway ann) {
        send(ann, 403, "PUT /slipway/v1/teams/bank", "{}");
        send(admin, 201, "PUT /slipway/v1/teams/bank", "{'names':[{'name':'host:*.bank.localhost'}]}");
        String share = "share bank --with shop --host www.bank.localhost";
        assertThat(send(ann, 403, "POST /v2/apps", LOGIN)).contains("slipway team " + share);
        assertThat(send(ann, 403, "POST /slipway/v1/releases", "{'apps':[" + LOGIN + "]}"))
                .contains(share);
        assertThat(
                        send(
                                ann,
                                403,
                                "POST /v1/jobs",
                                "{'id':'shop.j','labels':{'vip_PORT0':'tcp://203.0.113.7:80'},'run':{'cmd':'true','cpus':0.1,'mem':32,'disk':0}}"))
                .contains("not reserved for /shop");
        String type = "application/vnd.dcos.package.install-%s+json;charset=utf-8;version=v1";
        String install = "{'packageName':'jenkins','appId':'/shop/ci','options':{'service':{'name':'bank'}}}";
        assertThat(ann.cosmos(
                                "/package/install",
                                install.replace('\'', '"'),
                                type.formatted("request"),
                                type.formatted("response"))
                        .body())
                .contains("is named after /bank");
        team(share);
        send(ann, 201, "POST /v2/apps", LOGIN);
        assertThat(team("update bank --remove --host www.bank.localhost"))
                .contains("Conflict: the host 'www.bank.localhost' of /shop/login");
        assertThat(admin.json("/system/v1/policies/report").path("names")).hasSize(1);
        assertThat(send(admin, 201, "POST /v2/apps", LOGIN.replace("/shop/", "/ops/")))
                .contains("is reserved for /bank");
    }

    private void removalLeavesNothing(Slipway ann) {
        assertThat(send(admin, 409, "DELETE /slipway/v1/teams/shop", "")).contains("the app /shop/db");
        send(ann, 200, "PUT /v2/groups/shop?force=true", "{'apps':[]}");
        Slipway.await(
                "only the volume is left",
                SOON,
                () -> send(admin, 409, "DELETE /slipway/v1/teams/shop", "").contains("the volumes of /shop/db")
                                && admin.json("/v2/deployments").isEmpty()
                        ? true
                        : null);
        team("remove shop --wipe --yes");
        assertThat(send(admin, 201, "PUT /slipway/v1/teams/shop", "{}")).contains("team-shop_", "\"limit\":{}");
        send(ann, 403, "PUT /v2/apps/shop/db", DB);
        send(admin, 201, "PUT /v2/apps/shop/db", DB);
        awaitStart(1);
    }

    private void awaitStart(int number) {
        Slipway.await(
                "start " + number + " on the volume",
                SOON,
                () -> admin.running("/shop/db").stream()
                        .map(task -> admin.get("/system/v1/logs/v2/task/"
                                        + task.path("id").asText() + "/file/stdout")
                                .body())
                        .filter(log -> log.contains("start " + number))
                        .findFirst()
                        .orElse(null));
    }

    /** The body and the warnings. */
    private static String send(Slipway as, int status, String request, String body) {
        String[] parts = request.split(" ", 2);
        HttpResponse<String> answer = as.send(parts[0], parts[1], body.replace('\'', '"'));
        assertThat(answer.statusCode()).as("%s: %s", request, answer.body()).isEqualTo(status);
        return answer.body() + answer.headers().allValues("X-Slipway-Warning");
    }

    private String team(String arguments) {
        Slipway.Outcome outcome = Slipway.run(
                Map.of("SLIPWAY_URL", admin.url(), "SLIPWAY_TOKEN", token), SOON, ("team " + arguments).split(" "));
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }
}
