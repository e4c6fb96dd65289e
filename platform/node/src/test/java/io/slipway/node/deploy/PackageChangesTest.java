package io.slipway.node.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Packages;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Waits and updates of packages, against a master in this process. No agent has 5000 CPUs. */
@SlowTest
class PackageChangesTest {
    private static final String ADMIN = PolicyCluster.ADMIN;

    @TempDir
    static Path folder;

    private static PolicyCluster cluster;
    private static SlipwayClient client;
    private static int number;

    private final String id = "/p" + ++number;

    @BeforeAll
    static void start() throws IOException {
        String pair = "universe/packages/P/pair/0/";
        write(pair + "package.json", """
                {"packagingVersion": "4.0", "name": "pair", "version": "1", "maintainer": "a@example.org",
                 "description": "Two apps.", "tags": []}""");
        write(pair + "config.json", """
                {"type": "object", "properties": {"web": {"type": "object", "properties": {
                  "count": {"type": "integer", "default": 1}, "cpus": {"type": "number", "default": 1},
                  "word": {"type": "string", "default": "a", "pattern": "^[a-z0-9-]+$"},
                  "kind": {"type": "string", "default": "a", "immutable": true}}}}}""");
        write(pair + "marathon.json.mustache", """
                {"id": "/pair", "apps": [
                  {"id": "web", "cmd": "serve {{web.word}}", "instances": {{web.count}}, "cpus": {{web.cpus}}},
                  {"id": "/pair/worker", "cmd": "work", "dependencies": ["web"]}]}""");
        cluster = PolicyCluster.start(folder, false);
        client = new SlipwayClient(cluster.as(ADMIN));
        client.packages()
                .addRepository(
                        "own",
                        Checkout.path("universe-packages/packages").toUri().toString(),
                        -1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private String run(int exitCode, String line) {
        return run(exitCode, line, new StringWriter());
    }

    /** An @ stands for the id of this test. */
    private String run(int exitCode, String line, StringWriter text) {
        String limit = line.matches("(apply .*|.* --wait.*)") && !line.contains("--timeout") ? " --timeout 20s" : "";
        assertThat(cluster.cli(ADMIN, "slipway " + line.replace("@", id) + limit, text, text))
                .as("%s: %s", line, text)
                .isEqualTo(exitCode);
        return text.toString().replace(id, "@");
    }

    private void declare(String options) throws IOException {
        write(id.substring(1) + "/folder.yaml", """
                folder: {name: p, path: %1$s}
                packages: {%1$s: {package: pair, options: {web: {%2$s}}}}""".formatted(id, options));
    }

    private int instances(String part) {
        return client.apps().get(id + "/" + part).instances();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | package install pair --app-id @ --set web.cpus=5000 --wait | deployment cancel #          | is gone
        false | package install pair --app-id @ --set web.cpus=5000 --wait | group remove @ --force --yes | is gone
        false | apply ^                                                    | deployment cancel #          | is gone
        true  | package update pair --app-id @ --set web.cpus=5000 --wait  | deployment cancel #          | was cancelled
        true  | app update @/web cpus=5000 --wait                          | deployment cancel #          | was cancelled
        true  | app update @/web cpus=5000 --wait                          | deployment cancel --keep #   | earlier version
        true  | app update @/web cpus=5000 --wait                          | app update @/web cpus=2 --force | replaced
        true  | app scale @/web 3 --wait                                   | deployment cancel #          | was cancelled
        true  | group scale @ 3 --wait                                     | deployment cancel #          | was cancelled
        """)
    void aWaitSaysWhatItWaitsForAndFailsIfItsChangeIsUndone(boolean installed, String line, String other, String said)
            throws IOException {
        declare("cpus: 5000");
        if (installed) {
            run(0, "package install pair --app-id @ --wait --set web.cpus=" + (line.contains("scale") ? 400 : 1));
        }
        StringWriter text = new StringWriter();
        CompletableFuture<String> waiting =
                CompletableFuture.supplyAsync(() -> run(1, line.replace("^", folder + id), text));
        Await.until(
                "the reason",
                () -> waiting.isDone() || text.toString().matches("(?s).* waiting: [^\\n]*the app needs.*"));
        String deployment = client.apps().get(id + "/web").deployments().get(0);

        run(0, other.replace("#", deployment));

        assertThat(waiting.join()).contains("the app needs", said);
        if (installed) {
            run(0, "group remove @ --force --yes --wait");
        }
    }

    @Test
    void theWaitForAPackageSaysWhatAnotherLacksThatItNeeds() {
        run(0, "package install cassandra --set node.disk=99000000");

        assertThat(run(1, "package install timeseries --wait --timeout 4s"))
                .containsPattern("needs /cassandra 0 of 1 instance running.*disk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"package update pair --app-id @ --set web.word=b --wait", "apply ^"})
    void anUpdateKeepsAStopAndAScalingAndShowsWhatItUndoes(String line) throws IOException {
        String update = line.replace("^", folder + id);
        declare("word: c");
        run(0, "apply " + folder + id);
        run(0, "app scale @/web 3 --wait");
        run(0, "app stop @/worker --wait");
        run(0, "app update @/web mem=64 --wait");
        declare("word: b");

        assertThat(run(line.startsWith("apply") ? 6 : 0, update + " --dry-run"))
                .contains("@/web stays scaled to 3", "@/worker stays stopped", "@/web: changes cmd, mem 64 -> 128")
                .doesNotContain("@/worker: changes");
        assertThat(client.apps().get(id + "/web").memMib()).isEqualTo(64);
        assertThat(run(0, update)).contains("web.word", "@/web stays scaled to 3");
        assertThat(instances("web")).isEqualTo(3);
        assertThat(instances("worker")).isZero();

        assertThat(run(0, "package update pair --app-id @ --set web.count=2 --wait"))
                .contains("@/web: instances 3 -> 2", "@/worker stays stopped");
        run(0, "package update pair --app-id @ --reset-instances --wait");
        assertThat(instances("worker")).isOne();
    }

    @Test
    void aSecondInstallationDoesNotGetTheVirtualIpOfTheFirst() {
        run(0, "package install spark-connect --app-id @/a");
        run(0, "package install spark-connect --app-id @/b");

        assertThat(client.apps().get(id + "/a").json().toString()).contains("\"/spark-connect:15002\"");
        assertThat(client.apps().get(id + "/b").json().toString()).contains("\"" + id + "/b:15002\"");
        assertThat(run(1, "package install spark-connect --app-id @/c --set service.name=spark-connect"))
                .contains("is also used by @/a");
        assertThat(client.apps().find(id + "/c")).isEmpty();
        run(0, "group remove @ --force --yes --wait");
    }

    @Test
    void aSecretMayBeOneThatAPackageCreates() {
        run(0, "package install kafka-connect --dry-run --set service.name=" + id.substring(1) + "/connect");
        String agents = "package install jenkins-agents --dry-run --set controller.app=@/ci --set controller.token="
                + id.substring(1) + "/ci/pool-token";
        assertThat(run(1, agents)).contains("no secret");

        run(0, "package install pair --app-id @/ci --set web.cpus=5000");
        run(0, agents);
    }

    @Test
    void strictRefusesAPackageWithAWarning() {
        assertThat(run(2, "package install timeseries --app-id @ --strict"))
                .contains("nothing was changed", "waits for");
        assertThat(client.apps().find(id)).isEmpty();
        run(0, "package install pair --app-id @ --strict --wait");
        run(0, "package update pair --app-id @ --strict --set web.word=b --wait");
    }

    @Test
    void aFolderWithAPackageThatLacksASecretChangesNothing() throws IOException {
        write(id.substring(1) + "/folder.yaml", """
                folder: {name: p, path: %1$s}
                secrets: {%2$s/first: {generate: true}}
                packages: {%1$s: {package: edge, options: {service: {account-token: %2$s/nope}}}}
                """.formatted(id, id.substring(1)));

        assertThat(run(2, "apply " + folder + id)).contains("there is no secret");
        assertThat(client.secrets().list(id.substring(1))).isEmpty();
    }

    @Test
    void besideAHeldReleaseAWaitEndsWithItsOwnChangeAndADryRunIsRefused() throws IOException {
        String app = "{id: %s/web, cmd: %s, instances: 2}";
        String deploy = "deploy -f " + folder + id + ".yaml";
        write(id.substring(1) + ".yaml", app.formatted(id, "one"));
        run(0, deploy);
        write(id.substring(1) + ".yaml", app.formatted(id, "two"));
        run(5, deploy + " --strategy canary --steps 50:manual --until-hold");

        run(0, "app scale @/web 4 --wait");
        assertThat(client.apps().get(id + "/web").tasks()).hasSize(6);
        run(0, "app stop @/web --wait");
        assertThat(client.apps().get(id + "/web").running()).isZero();

        write(id.substring(1) + ".yaml", app.formatted(id, "three"));
        assertThat(run(1, deploy + " --dry-run")).contains("runs two versions");
        run(0, deploy + " --dry-run --force");
    }

    @Test
    void anUpdateKeepsAnAutoscaling() {
        run(0, "package install pair --app-id @ --wait");
        run(0, "app scale @/web 2 --wait"); // else the autoscaler would, at a time of its own
        run(0, "app update @/web autoscale={\"min\":2,\"max\":3,\"cpu\":50} --wait");

        assertThat(run(0, "package update pair --app-id @ --set web.word=b --wait"))
                .doesNotContain("warning");

        assertThat(client.apps().get(id + "/web").json().at("autoscale", "max").number(0))
                .isEqualTo(3);
        assertThat(instances("web")).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        package install pair --app-id @                      | already installed
        package install pair --app-id @/web                  | not by a package
        package install kafka --app-id @                     | already
        package update pair --app-id @ --set web.kind=b      | cannot be changed
        package update pair --app-id @ --set web.cpus=-1     | cpus
        package update pair --app-id @ --set web.word=B      | expected only lower-case letters and digits
        package install timeseries --set retention.rules=1y  | expected rules such as
        package install edge --set service.account-token=edge/nope | no secret
        package install timeseries --set query.heap=4096     | at most 'mem'
        """)
    void aDryRunRefusesWhatTheChangeRefuses(String line, String said) {
        run(0, "package install pair --app-id @ --wait");
        String version = client.apps().get(id + "/web").version();

        assertThat(run(1, line + " --dry-run")).contains(said).isEqualTo(run(1, line));

        assertThat(client.apps().get(id + "/web").version()).isEqualTo(version);
    }

    @ParameterizedTest
    @CsvSource({
        "kafka, true",
        "cassandra, true",
        "postgresql,",
        "jenkins,",
        "monitoring, true",
        "registry,",
        "edge,",
        "spark,",
        "timeseries,"
    })
    void anUnchangedPackageShowsNoChange(String name, Boolean login) {
        String install = "package install " + name + " --set service.name=" + id.substring(1)
                + (login == null ? "" : " --set security.login=true");
        assertThat(run(0, install + " --dry-run"))
                .contains("Would install " + name + " as @.")
                .doesNotContain("/password");
        assertThat(client.packages().list()).noneMatch(one -> one.appId().equals(id));
        assertThat(run(0, "secret list")).doesNotContain(id.substring(1) + "/");
        run(0, install);

        Json plan = client.packages().planUpdate(new Packages.Update(id, "", Json.object(), false), false);

        assertThat(plan.get("changes").texts()).isEmpty();
        assertThat(plan.get("changedOptions").texts()).isEmpty();
    }

    @Test
    void anEditIsRefusedAfterAnotherButNotAfterAScaling() {
        run(0, "package install pair --app-id @ --wait");
        String read = service("describe", "", "*").headers().first("ETag").orElseThrow();
        run(0, "app scale @/web 2 --wait");
        String edit = ",'replace':true,'options':{'web':{'word':'%s'}}";

        assertThat(service("update", edit.formatted("first"), read).status()).isEqualTo(200);

        assertThat(service("plan", edit.formatted("second"), read).status()).isEqualTo(412);
        assertThat(service("update", edit.formatted("second"), read).status()).isEqualTo(412);
        assertThat(client.apps().get(id + "/web").command()).isEqualTo("serve first");
    }

    private HttpResponse.Full service(String verb, String fields, String version) {
        Headers headers = Headers.of("If-Match", version)
                .with("Content-Type", MediaTypes.ofService(verb + "-request", 1))
                .with("Accept", MediaTypes.ofService(verb + "-response", 1));
        String body = ("{'appId':'" + id + "'" + fields + "}").replace('\'', '"');
        return cluster.as(ADMIN)
                .send(HttpRequest.of("POST", "/cosmos/service/" + verb, headers, body.getBytes(StandardCharsets.UTF_8)))
                .join();
    }
}
