package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code slipway package}: installing, changing and removing. */
class PackageTest {
    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void installsAPackageWithOptions() {
        door.on(
                        "POST /package/install",
                        200,
                        "{\"packageName\":\"kafka\",\"packageVersion\":\"4.3.1\",\"appId\":\"/kafka\",\"postInstallNotes\":\"Enjoy.\"}")
                .on(
                        "GET /v2/apps/kafka",
                        200,
                        "{\"app\":{\"id\":\"/kafka\",\"instances\":1,\"labels\":{\"DCOS_SERVICE_NAME\":\"kafka\","
                                + "\"DCOS_SERVICE_SCHEME\":\"http\",\"DCOS_SERVICE_PORT_INDEX\":\"0\"}}}");
        CommandRun run = CommandRun.of(door, "package", "install", "kafka", "--set", "brokers.count=3", "--set", "a=b");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(door.bodies("POST /package/install"))
                .containsExactly("{\"packageName\":\"kafka\",\"options\":{\"brokers\":{\"count\":3},\"a\":\"b\"}}");
        assertThat(run.out())
                .isEqualTo("Package kafka 4.3.1 is installed as /kafka; follow it with 'slipway app status /kafka'.\n"
                        + "URL: " + door.url() + "/service/kafka/\nEnjoy.\n");
        door.on("GET /v2/apps/kafka", 200, "{\"app\":{\"id\":\"/kafka\",\"instances\":1}}");
        assertThat(CommandRun.of(door, "package", "install", "kafka").out())
                .contains("Hosts and ports: slipway app tasks /kafka\nEnjoy.");
    }

    @Test
    void warnsOfAServiceWhoseNodesWouldGetNoToken() {
        door.on("POST /package/install", 200, "{\"appId\":\"/kafka\"}")
                .on(
                        "GET /v2/apps/kafka",
                        200,
                        "{\"app\":{\"id\":\"/kafka\",\"labels\":{\"SLIPWAY_SERVICE_PLANS\":\"true\"}}}")
                .on("GET /system/v1/about", 200, "{\"features\":{\"auth\":true,\"tls\":false}}");
        CommandRun run = CommandRun.of(door, "package", "install", "kafka");
        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).contains("kafka cannot start on this cluster", "tls-folder");

        door.on("GET /system/v1/about", 200, "{\"features\":{\"auth\":true,\"tls\":true}}");
        assertThat(CommandRun.of(door, "package", "install", "kafka", "--set", "security.login=true")
                        .err())
                .isEmpty();
    }

    @Test
    void warnsOfAnyPackageThatTakesATokenAndHasNone() {
        String config = "{\"package\":{\"config\":{\"properties\":{\"service\":{\"properties\":{\"%s\":{}}}}}}}";
        door.on("POST /package/install", 200, "{\"appId\":\"/edge\"}")
                .on("POST /package/describe", 200, config.formatted("account-token"))
                .on("GET /v2/apps/edge", 200, "{\"app\":{\"id\":\"/edge\"}}")
                .on("GET /system/v1/about", 200, "{\"features\":{\"auth\":true,\"tls\":false}}");
        CommandRun run = CommandRun.of(door, "package", "install", "edge");
        assertThat(run.exitCode()).isZero();
        assertThat(run.err()).contains("edge gets no token", "service.account-token");

        door.on("POST /package/describe", 200, config.formatted("name"));
        assertThat(CommandRun.of(door, "package", "install", "edge").err()).isEmpty();

        door.on("POST /package/describe", 200, config.formatted("account-token"))
                .on("GET /v2/apps/edge", 200, "{\"app\":{\"id\":\"/edge\",\"env\":{\"SLIPWAY_ACCOUNT_TOKEN\":{}}}}");
        assertThat(CommandRun.of(door, "package", "install", "edge").err()).isEmpty();
    }

    @Test
    void reinstallsAPackageAfterItsRemoval() {
        String removed = "{\"id\":\"d\",\"affectedApps\":[\"/kafka/broker\"]}";
        AtomicInteger looks = new AtomicInteger();
        door.on(
                        "GET /v2/deployments",
                        http -> HttpResponse.json(200, looks.incrementAndGet() < 3 ? "[" + removed + "]" : "[]"))
                .on(
                        "POST /package/install",
                        http -> looks.get() < 3
                                ? HttpResponse.json(
                                        409, "{\"type\":\"PackageAlreadyInstalled\",\"data\":{\"appId\":\"/kafka\"}}")
                                : HttpResponse.json(200, "{\"appId\":\"/kafka\"}"));
        CommandRun run = CommandRun.of(door, "package", "install", "kafka");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).contains("waiting for the tasks of /kafka to stop");

        door.on("GET /v2/apps/kafka", 200, "{\"app\":{\"id\":\"/kafka\"}}");
        looks.set(0);
        assertThat(CommandRun.of(door, "package", "install", "kafka").err()).contains("is already installed as /kafka");
    }

    @Test
    void changesTheOptionsOfAnInstalledPackage() {
        String kafka = "\"packageInformation\":{\"packageDefinition\":{\"name\":\"kafka\",\"version\":\"4\"}}";
        door.on("POST /package/list", 200, "{\"packages\":[{\"appId\":\"/kafka\"," + kafka + "}]}")
                .on(
                        "POST /cosmos/service/update",
                        200,
                        "{\"package\":{\"version\":\"4\"},\"marathonDeploymentId\":\"d\",\"resolvedOptions\":{}}");
        door.on("GET /v2/apps/kafka", 200, "{\"app\":{\"id\":\"/kafka\",\"tasksRunning\":1}}");
        door.on("GET /v2/deployments", 200, "[]");
        CommandRun run = CommandRun.of(door, "package", "update", "kafka", "--set", "brokers.count=3", "--wait");
        assertThat(run.out()).as(run.err()).isEqualTo("Package kafka 4 (/kafka) is updated.\n");
        assertThat(door.bodies("POST /cosmos/service/update"))
                .containsExactly("{\"appId\":\"/kafka\",\"options\":{\"brokers\":{\"count\":3}},\"replace\":false}");

        assertThat(CommandRun.of(door, "package", "update", "kafca", "--set", "a=1")
                        .err())
                .contains("package 'kafca' is not installed. Installed packages: kafka as /kafka.");
        door.on(
                "POST /package/list",
                200,
                "{\"packages\":[{\"appId\":\"/a\"," + kafka + "},{\"appId\":\"/b\"," + kafka + "}]}");
        assertThat(CommandRun.of(door, "package", "update", "kafka", "--set", "a=1")
                        .err())
                .contains("/a, /b", "--app-id");
    }

    @Test
    void updatesToTheNewestDefinitionButNotToAnOlderOne() {
        door.on("POST /package/list", 200, """
                {"packages":[{"appId":"/kafka","packageInformation":
                  {"packageDefinition":{"name":"kafka","version":"4"}}}]}
                """)
                .on("POST /cosmos/service/describe", 200, "{\"package\":{\"releaseVersion\":4}}")
                .on("POST /cosmos/service/update", 200, "{}")
                .on("POST /package/describe", 200, "{\"package\":{\"version\":\"3\",\"releaseVersion\":3}}");
        assertThat(CommandRun.of(door, "package", "update", "kafka").err())
                .contains("kafka 3, which is older than the installed 4", "--package-version 3");

        door.on("POST /package/describe", 200, "{\"package\":{\"version\":\"5\",\"releaseVersion\":5}}");
        assertThat(CommandRun.of(door, "package", "update", "kafka").exitCode()).isZero();
        assertThat(door.bodies("POST /cosmos/service/update"))
                .singleElement()
                .asString()
                .contains("\"packageVersion\":\"5\"", "\"replace\":false");
    }

    @Test
    void waitsForTheTasksOfARemovedPackageToEnd() {
        AtomicInteger looks = new AtomicInteger();
        door.on("POST /package/uninstall", 200, "{\"results\":[{\"appId\":\"/kafka\"}]}")
                .on(
                        "GET /v2/deployments",
                        http -> HttpResponse.json(
                                200,
                                looks.incrementAndGet() < 3 ? "[{\"id\":\"d\",\"affectedApps\":[\"/kafka\"]}]" : "[]"));
        CommandRun run = CommandRun.of(door, "package", "uninstall", "kafka", "--wait");
        assertThat(run.out()).as(run.err()).contains("Package kafka is removed (/kafka)");
        assertThat(looks).hasValue(3);
    }

    @Test
    void showsEveryInvalidOption() {
        door.on(
                "POST /package/install",
                400,
                "{\"type\":\"JsonSchemaMismatch\",\"message\":\"Options JSON failed"
                        + " validation\",\"data\":{\"errors\":[{\"instance\":{\"pointer\":\"/brokers\"},\"message\":\"unknown"
                        + " option 'brokers.cuont'\"}]}}");
        CommandRun run = CommandRun.of(door, "package", "install", "kafka", "--set", "brokers.cuont=3");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .isEqualTo("slipway: Options JSON failed validation\n  /brokers: unknown option 'brokers.cuont'\n");
    }

    @Test
    void reportsTheDeploymentThatLocksAPackage() {
        door.on("GET /package/list", 200, "{}")
                .on(
                        "POST /package/install",
                        400,
                        "{\"type\":\"MarathonBadResponse\",\"message\":\"App is locked by one or more deployments."
                                + " Override with the option"
                                + " '?force=true'.\",\"data\":{\"marathonError\":{\"deployments\":"
                                + "[{\"id\":\"dep-1\"}]}}}");
        assertThat(CommandRun.of(door, "package", "install", "kafka").err()).isEqualTo("""
            slipway: App is locked by one or more deployments.
            Show it with 'slipway deployment show dep-1', cancel it with 'slipway deployment cancel dep-1'.
            """);
    }

    @Test
    void suggestsSimilarPackages() {
        door.on(
                        "POST /package/describe",
                        400,
                        "{\"type\":\"PackageNotFound\",\"message\":\"Package [kafak] not found\"}")
                .on("POST /package/search", 200, "{\"packages\":[{\"name\":\"kafka\"},{\"name\":\"cassandra\"}]}");
        CommandRun run = CommandRun.of(door, "package", "describe", "kafak");
        assertThat(run.err()).isEqualTo("slipway: there is no package 'kafak'. Did you mean 'kafka'?\n");
    }

    @Test
    void listNamesTheCommandThatTakesAnUpdate() {
        door.on("POST /package/list", 200, """
            {"packages":[{"appId":"/log","updateVersion":"2",
              "packageInformation":{"packageDefinition":{"name":"kafka","version":"1"}}}]}""");
        CommandRun run = CommandRun.of(door, "package", "list");
        assertThat(run.out()).containsPattern("kafka +1 +/log +.update available");
        assertThat(run.err()).contains("updated to 2: slipway package update kafka --app-id /log");
    }

    @Test
    void installsBelowThePathOfADeveloper() {
        String bank = "{\"role\":\"developer\",\"path\":\"/bank\"}";
        door.on("GET /acs/api/v1/auth/whoami", 200, "{\"grants\":[" + bank + "]}")
                .on(
                        "POST /package/describe",
                        200,
                        "{'package':{'config':{'properties':{'service':{'properties':{'name':{'default':'kafka'}}}}}}}"
                                .replace('\'', '"'))
                .on("POST /package/install", 200, "{}");
        CommandRun.of(door, "package", "install", "kafka");
        CommandRun.of(door, "package", "install", "kafka", "--set", "service.name=own");
        assertThat(door.bodies("POST /package/install"))
                .satisfiesExactly(
                        body -> assertThat(body).contains("\"bank/kafka\""),
                        body -> assertThat(body).contains("\"own\""));
        door.on("GET /acs/api/v1/auth/whoami", 200, "{\"grants\":[" + bank + "," + bank.replace("bank", "shop") + "]}");
        assertThat(CommandRun.of(door, "package", "install", "kafka").err())
                .contains("/bank and /shop", "--set service.name=bank/kafka");
    }
}
