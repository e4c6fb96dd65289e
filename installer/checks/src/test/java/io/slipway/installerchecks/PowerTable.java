package io.slipway.installerchecks;

import static io.slipway.installerchecks.TwoTeams.app;
import static io.slipway.installerchecks.TwoTeams.must;
import static io.slipway.installerchecks.TwoTeams.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.assertj.core.api.SoftAssertions;

/** Every way in which shop's developer starts a command, against every power and every one of the {@link Markers}. */
final class PowerTable {
    private static final String USER = "team-shop";
    private static final String STAYS = "; exec sleep 3600";
    private static final String RELEASES = "/slipway/v1/releases";
    private static final String IN_IMAGE = "'container':{'type':'DOCKER','docker':{'image':'" + TwoTeams.IMAGE + "'}}";

    private final TwoTeams teams;
    private final UserDoor shop;
    private final Markers markers;
    private final List<AskedPower> powers;
    private final SoftAssertions table = new SoftAssertions();

    PowerTable(TwoTeams teams, Markers markers) {
        this.teams = teams;
        this.shop = teams.shop();
        this.markers = markers;
        this.powers = AskedPower.all(teams.machine().scratch());
    }

    void check() throws IOException {
        must(teams.admin(), "POST", "/system/v1/policies", "{'path':'/shop','deny':['" + AskedPower.REGISTRY + "']}");
        addPackages();
        frameworks();
        for (int number = 0; number < powers.size(); number++) {
            definitionsNeedAnAdmin(powers.get(number), number);
        }
        commandsReachNoMarker();
        rootReachesAllAndCannotBeEnteredOnceItIsWithdrawn();
        table.assertAll();
    }

    private static String idle(String id, AskedPower power) {
        return app(id, "'cmd':'true','instances':0," + power.app());
    }

    private void definitionsNeedAnAdmin(AskedPower power, int number) {
        cell("/shop/app" + number, power, id -> send(shop, "POST", "/v2/apps", idle(id, power)));
        cell(
                "/shop/group" + number + "/a",
                power,
                id -> send(
                        shop,
                        "POST",
                        "/v2/groups",
                        "{'id':'/shop/group" + number + "','apps':[" + idle(id, power) + "]}"));
        cell("/shop/release" + number, power, id -> send(shop, "POST", RELEASES, "{'apps':[" + idle(id, power) + "]}"));
        cell("/shop/package" + number, power, id -> install("package" + number));
        if (!power.pod().isEmpty()) {
            cell("/shop/pod" + number, power, id -> send(shop, "POST", "/v2/pods", pod(id, 0, "true", power.pod())));
        }
        if (!power.job().isEmpty()) {
            cell(
                    "/shop/job" + number,
                    power,
                    id -> send(shop, "POST", "/v1/jobs", job("shop.job" + number, "'cmd':'true'," + power.job())));
        }
    }

    /** The request is refused, and accepted after what the refusal tells an admin to do. */
    private void cell(String path, AskedPower power, Function<String, HttpResponse<String>> request) {
        refused(path, power.word(), request.apply(path));
        teams.allow(path, power.word());
        HttpResponse<String> allowed = request.apply(path);
        table.assertThat(allowed.statusCode())
                .as("%s with %s: %s", path, power.word(), allowed.body())
                .isBetween(200, 201);
    }

    private void refused(String path, String power, HttpResponse<String> response) {
        table.assertThat(response.statusCode() + " " + response.body())
                .as(path)
                .startsWith("403")
                .contains("slipway policy allow " + path + " " + power);
    }

    private void frameworks() throws IOException {
        try (TeamFramework framework = new TeamFramework(shop)) {
            for (AskedPower power : powers) {
                table.assertThat(
                                framework.status(framework.launch(power.task())).toString())
                        .contains("TASK_ERROR", "slipway policy allow " + TeamFramework.PATH + " " + power.word());
            }
            String stamp = "'labels':{'labels':[{'key':'SLIPWAY_RUNS_AS','value':'team-bank:70001'}]}";
            framework.launch("'command':{'value':'%s'},%s".formatted(markers.probe("framework") + STAYS, stamp));
            framework.launch("'executor':{'executor_id':{'value':'e'},'command':{'value':'%s'},%s}"
                    .formatted(markers.probe("executor"), stamp));
            reachNothing(USER, "framework", "executor");
        }
    }

    private void commandsReachNoMarker() {
        String health = ",'healthChecks':[{'protocol':'COMMAND','delaySeconds':0,'command':{'value':'%s'}}]";
        must(shop, "POST", "/v2/pods", pod("/shop/pod", 1, markers.probe("pod") + STAYS, "|'labels':{}"));
        must(shop, "POST", "/v1/jobs", job("shop.job", "'cmd':'" + markers.probe("job") + "'"));
        must(shop, "POST", "/v1/jobs/shop.job/runs", "");
        assertThat(install("package").statusCode()).isEqualTo(200);
        exec(teams.run(shop, "/shop/app", command("app") + health.formatted(markers.probe("health-check"))), "exec");
        exec(teams.run(shop, "/shop/image", command("image") + "," + IN_IMAGE), "exec-in-image");
        must(shop, "POST", RELEASES, checkedRelease("/shop/app", "'cmd':'sleep 3600'"));

        reachNothing(USER, "app", "health-check", "pod", "job", "package", "release-check", "exec");
        reachNothing("root", "image", "exec-in-image");
    }

    private void exec(JsonNode task, String way) {
        must(shop, "POST", TwoTeams.exec(task, "exec"), "{'command':['sh','-c','" + markers.probe(way) + "']}");
        table.assertThat(send(shop, "POST", TwoTeams.exec(task, "exec-as"), "{'command':['id'],'user':'root'}")
                        .statusCode())
                .isEqualTo(403);
    }

    /** This also shows that the probe finds each marker that is open to it. */
    private void rootReachesAllAndCannotBeEnteredOnceItIsWithdrawn() {
        String path = "/shop/trusted";
        String fields = command("root") + ",'user':'root'";
        teams.cli(teams.admin(), "policy allow " + path + " root");
        JsonNode task = teams.run(shop, path, fields);
        table.assertThat(markers.seen("root")).isEqualTo(markers.all());

        teams.allow(path);
        refused(path, "root", send(shop, "POST", TwoTeams.exec(task, "exec"), "{'command':['id']}"));
        refused(path, "root", send(shop, "POST", RELEASES, checkedRelease(path, "'cmd':'sleep 3600','user':'root'")));
    }

    private void reachNothing(String user, String... ways) {
        for (String way : ways) {
            table.assertThat(markers.seen(way))
                    .as("the user and the markers of " + way)
                    .isEqualTo(user);
        }
    }

    private String command(String way) {
        return "'cmd':'" + markers.probe(way) + STAYS + "'";
    }

    private String checkedRelease(String id, String fields) {
        return "{'apps':[%s],'strategy':'blue-green','minRunningSeconds':0,'checks':[{'type':'command','command':'%s'}]}"
                .formatted(app(id, fields), markers.probe("release-check"));
    }

    private static String pod(String id, int instances, String command, String fields) {
        String[] parts = fields.split("\\|", 2);
        return """
                {'id':'%s','scaling':{'kind':'fixed','instances':%d},%s'containers':[
                  {'name':'c','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'%s'}},%s}]}""".formatted(id, instances, parts[0], command, parts[1]);
    }

    private static String job(String id, String fields) {
        return "{'id':'%s','run':{'cpus':0.1,'mem':32,'disk':0,%s}}".formatted(id, fields);
    }

    /** One for each power, and one with the probe. */
    private void addPackages() {
        List<String> packages = new ArrayList<>(List.of(packaged("package", app("/shop/package", command("package")))));
        for (int number = 0; number < powers.size(); number++) {
            packages.add(packaged("package" + number, idle("/shop/package" + number, powers.get(number))));
        }
        teams.root("echo '{\"packages\":" + packages + "}' >packages.json");
        teams.cli(
                teams.admin(), "package repo add ours file://" + teams.machine().scratch() + "/packages.json");
    }

    private static String packaged(String name, String app) {
        byte[] template = app.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return """
                {"packagingVersion":"4.0","name":"%s","version":"1","releaseVersion":0,"maintainer":"shop",
                 "description":"A test","tags":[],"marathon":{"v2AppMustacheTemplate":"%s"}}""".formatted(name, Base64.getEncoder().encodeToString(template));
    }

    private HttpResponse<String> install(String name) {
        String type = "application/vnd.dcos.package.install-%s+json;charset=utf-8;version=v%d";
        return shop.ask(
                "POST",
                "/package/install",
                "{\"packageName\":\"" + name + "\"}",
                Map.of("Content-Type", type.formatted("request", 1), "Accept", type.formatted("response", 2)),
                HttpResponse.BodyHandlers.ofString());
    }
}
