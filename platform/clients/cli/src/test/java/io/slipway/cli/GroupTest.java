package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GroupTest {
    private static final String SHOP = """
        {"id":"/shop","apps":[{"id":"/shop/web","instances":2,"cpus":0.5,"mem":256}],"groups":[
         {"id":"/shop/back","pods":[{"id":"/shop/back/cart","scaling":{"instances":3},
          "containers":[{"resources":{"cpus":1,"mem":512}}]}]}]}""";
    private static final String CHANGE = "{\"deploymentId\":\"d1\",\"version\":\"v\"}";

    private final FakeDoor door = new FakeDoor();
    private int updates;

    @BeforeEach
    void script() {
        door.on("GET /v2/groups", 200, "{\"id\":\"/\",\"groups\":[" + SHOP + "]}")
                .on("GET /v2/groups/shop", 200, SHOP)
                .on("DELETE /v2/groups/shop", 200, CHANGE)
                .on("PUT /v2/groups/shop", http -> {
                    if (http.query().first("dryRun").isPresent()) {
                        return HttpResponse.json(200, """
                            {"steps":[{"actions":[{"action":"StopApplication","app":"/shop/web"}]}]}""");
                    }
                    updates++;
                    return HttpResponse.json(200, CHANGE);
                });
    }

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void addsUpWhatIsBelowEachGroup() {
        assertThat(CommandRun.of(door, "group", "list").out())
                .containsPattern("/shop +1 +1 +5 +4 +2 GiB")
                .containsPattern("/shop/back +0 +1 +3 +3 +1.5 GiB");
        assertThat(CommandRun.of(door, "group", "show", "shp").err()).contains("Did you mean '/shop'?");
    }

    @Test
    void scalesByAFactor() {
        assertThat(CommandRun.of(door, "group", "scale", "shop", "1.5").out())
                .isEqualTo("Scaled group /shop by 1.5, deployment d1.\n");
        assertThat(door.bodies("PUT /v2/groups/shop")).containsExactly("{\"scaleBy\":1.5}");
    }

    @Test
    void removesTheJobsOfItsReleasesAndNamesWhatStays() {
        String secrets = "/secrets/v1/secret/default/shop";
        door.on("GET /v1/jobs", 200, """
                [{"id":"shop.migrate","labels":{"SLIPWAY_RELEASE_JOB":"true"}}, {"id":"shop.report"},
                 {"id":"shopping.migrate","labels":{"SLIPWAY_RELEASE_JOB":"true"}}]""")
                .on("DELETE /v1/jobs/shop.migrate", 200, "{}")
                .on("GET " + secrets, 200, "{\"array\":[\"a\",\"b\"]}")
                .on("DELETE " + secrets + "/a", 409, "{\"message\":\"a job uses it\"}")
                .on("DELETE " + secrets + "/b", 200, "{}");

        assertThat(CommandRun.of(door, "group", "remove", "shop", "--wipe", "--yes")
                        .err())
                .contains("Deleted the job shop.migrate", "secrets stay: shop/a, shop/b", "jobs stay: shop.report.")
                .doesNotContain("shopping");
        assertThat(door.bodies("DELETE " + secrets + "/b")).isEmpty();
        assertThat(CommandRun.of(door, "group", "remove", "shop", "--secrets", "--yes")
                        .err())
                .contains("Kept the secret shop/a: a job uses it", "Deleted the secret shop/b");
    }

    @Test
    void deletesNothingWithoutConsent() {
        door.on("GET /secrets/v1/secret/default/shop", 200, "{}");
        assertThat(CommandRun.of(door, "group", "remove", "shop").exitCode()).isNotZero();
        assertThat(CommandRun.of(door, "group", "remove", "/", "--yes").err()).contains("is the root");
        assertThat(door.bodies("DELETE /v2/groups/shop")).isEmpty();
        assertThat(CommandRun.of(door, "group", "remove", "shop", "--yes").out())
                .startsWith("Deleted group /shop");

        CommandRun update = CommandRun.withInput(door, "{\"apps\":[]}", "group", "update", "shop", "-");
        assertThat(update.err()).contains("This stops and deletes /shop/web", "nothing was changed");
        assertThat(updates).isZero();
        assertThat(CommandRun.withInput(door, "{\"apps\":[]}", "group", "update", "shop", "-", "--yes")
                        .exitCode())
                .isZero();
        assertThat(updates).isOne();
    }

    @Test
    void warnsIfMoreInstancesDoNotFit() {
        door.on(
                "POST /slipway/v1/capacity/fit",
                200,
                "{\"workloads\":[{\"summary\":\"too big\",\"reasons\":[\"the quota\"]}]}");
        assertThat(CommandRun.of(door, "group", "scale", "shop", "0.5").err()).isEmpty();
        assertThat(CommandRun.of(door, "group", "scale", "shop", "10").err()).contains("warning: too big", "the quota");
        assertThat(door.bodies("POST /slipway/v1/capacity/fit"))
                .singleElement()
                .asString()
                .contains("\"instances\":20", "\"instances\":30");
    }

    @Test
    void theLogOfAGroupNamesTheAppOfEachLine() {
        door.on(
                "GET /slipway/v1/logs",
                200,
                "{\"tasks\":1,\"lines\":[{\"task\":\"shop_web.instance-abcd._app.1\",\"stream\":\"stdout\",\"text\":\"hi\"}]}");
        assertThat(CommandRun.of(door, "group", "log", "shop").out()).contains(" web abcd.1 stdout | hi");
        assertThat(CommandRun.of(door, "app", "log", "shop", "--grep", "hi").out())
                .contains(" web abcd.1 ");
    }
}
