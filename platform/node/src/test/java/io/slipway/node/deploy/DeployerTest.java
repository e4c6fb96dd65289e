package io.slipway.node.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.slipway.client.Apps;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.Caller;
import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.Deployer;
import io.slipway.deploy.ReleasePreview;
import io.slipway.deploy.ReleaseResult;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The library and the routes for definitions, against a master in this process. */
@SlowTest
class DeployerTest {
    private static final String ADMIN = PolicyCluster.ADMIN;

    @TempDir
    static Path folder;

    private static PolicyCluster cluster;
    private static Deployer deployer;

    @BeforeAll
    static void start() throws IOException {
        cluster = PolicyCluster.start(folder, false);
        deployer = new Deployer(
                PolicyCluster.unsettled(cluster.as(ADMIN)), cluster.url(), Caller.ofProcess(event -> {}), false);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Path file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private static Json post(String path, Json body) {
        HttpResponse.Full answer = cluster.as(ADMIN)
                .send(HttpRequest.json("POST", path, body.toString()))
                .join();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return Json.parse(answer.text());
    }

    private static Json read(String text, String field, String value) {
        return post(
                "/slipway/v1/definitions/read",
                Json.object().with("text", text).with(field, Json.parse(value.replace('\'', '"'))));
    }

    private static List<String> findings(Json reading) {
        return reading.get("findings").items().stream()
                .map(one -> one.get("line") + " " + one.get("severity").text("") + " "
                        + one.get("code").text("") + " " + one.get("path").text(""))
                .toList();
    }

    @Test
    void onlyThePreviewOfAFolderRunsWithItsLogin() throws IOException {
        file("shown/folder.yaml", """
                folder: {name: shown, path: "/shown/${env}", preview: {cpus: 1, mem: 1Gi, login: {fromSecret: "shown/${env}/login"}}}
                secrets: {"shown/${env}/login": {generate: true}}""");
        file("shown/web.yaml", "id: /shown/${env}/web\ncmd: serve $PORT0\ninstances: 0\nhosts: ${env}.shown.test\n");

        deployer.apply(
                folder.resolve("shown"),
                new DeployOptions().variables(Map.of("env", "pr")).preview(true));
        deployer.apply(folder.resolve("shown"), new DeployOptions().variables(Map.of("env", "production")));

        Apps apps = new SlipwayClient(cluster.as(ADMIN)).apps();
        assertThat(apps.get("/shown/pr/web").labels()).containsEntry("HAPROXY_0_LOGIN", "shown/pr/login");
        assertThat(apps.get("/shown/production/web").labels()).doesNotContainKey("HAPROXY_0_LOGIN");
    }

    @Test
    void theExampleOfThePageRuns() throws Exception {
        String page = Files.readString(Checkout.path("docs/reference/java-client.md"));
        Matcher example =
                Pattern.compile("(?s)```java\n([^`]*class Deploy [^`]*)```").matcher(page);
        assertThat(example.find()).isTrue();
        Path source = file("page/Deploy.java", example.group(1));
        file("page/app.yaml", "id: /page\ncmd: echo ${version}\ninstances: 0\n");
        file(
                "page/cluster/folder.yaml",
                "folder: {name: page, path: /paged}\nsecrets: {paged/key: {generate: true}}\n");
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                source.toString());
        java.environment().put("SLIPWAY_URL", cluster.url());
        Process process = java.directory(source.getParent().toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .containsPattern("/page is at 20\\d\\d-")
                .contains("CREATE secret paged/key");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void mistakesHaveLinesAndCodes() throws IOException {
        Path wrong = file("wrong.yaml", "id: /wrong\ncmd: sleep 1\nmem: -1\n");

        assertThatThrownBy(() -> deployer.deploy(wrong, new DeployOptions()))
                .isInstanceOfSatisfying(DeployException.class, failure -> {
                    assertThat(failure.code()).isEqualTo(DeployException.Code.INVALID);
                    assertThat(failure.findings())
                            .extracting(Finding::line, Finding::code, Finding::path)
                            .containsExactly(tuple(3, Finding.Code.REFUSED, "/mem"));
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            APP   | {id: /app/db, cmd: sleep 9, mem: 32Mi, instances: 0, env: {A: ENV}, volumes: [MOUNT]}
            POD   | {id: /pod/db, scaling: {instances: 0}, environment: {A: ENV}, containers: [{name: c, RUNS, volumeMounts: [MOUNT]}]}
            GROUP | {id: /group, apps: [{id: db, cmd: sleep 9, mem: 32Mi, instances: 0, env: {A: ENV}, volumes: [MOUNT]}]}
            """)
    void noRollbackRunsWithoutAVolumeOrASecret(Kind kind, String written) throws IOException {
        String yaml = written.replace("RUNS", "exec: {command: {shell: sleep 9}}, resources: {cpus: 1, mem: 32}");
        String id = "/" + kind.noun() + (kind == Kind.GROUP ? "" : "/db");
        String route = "/slipway/v1/" + (kind == Kind.GROUP ? "groups" : "workloads") + id + "/rollback";
        SlipwayClient client = new SlipwayClient(cluster.as(ADMIN));
        client.secrets().create(kind.noun() + "/key", "value");
        String first = deployer.deploy(
                        file(
                                kind + ".yaml",
                                yaml.replace("ENV", "{fromSecret: " + kind.noun() + "/key}")
                                        .replace("MOUNT", "")),
                        new DeployOptions())
                .apps()
                .get(0)
                .version();
        deployer.deploy(
                file(kind + ".yaml", yaml.replace("ENV", "plain").replace("MOUNT", "'rows:data'")),
                new DeployOptions());
        client.secrets().remove(kind.noun() + "/key");
        Deployer.Pending anyway = deployer.rollback(kind, id, "", new DeployOptions().withoutData(true));

        assertThatThrownBy(deployer.rollback(kind, id, "", new DeployOptions())::release)
                .hasMessageContaining("without the data in /" + kind.noun() + "/rows");
        assertThat(cluster.send(ADMIN, "POST", route + "?to=" + first, "").status())
                .isEqualTo(409);
        assertThatThrownBy(anyway::release).hasMessageContaining("needs the secret " + kind.noun() + "/key");
        client.secrets().create(kind.noun() + "/key", "value");
        assertThat(anyway.release().apps()).singleElement().matches(ReleaseResult.Workload::changed);
    }

    @Test
    void aRollbackGoesToTheVersionBeforeThePresent() throws IOException {
        for (String command : List.of("one", "two", "three")) {
            deployer.deploy(file("old.yaml", "{id: /old, instances: 0, cmd: " + command + "}"), new DeployOptions());
        }

        assertThat(deployer.rollback(Kind.APP, "old", "", new DeployOptions())
                        .preview()
                        .differences())
                .containsExactly("/old: cmd three -> two");
    }

    @Test
    void theRoutesReadAndCompareAsTheLibraryDoes() throws IOException {
        String yaml =
                "id: /same\ncmd: sleep 9\nmem: 32Mi\ninstances: 0\nfiles: [{path: a, from: a.txt}]\nhealth: /\nrelease: {autoRollback: true}\n";
        file("a.txt", "one\n");
        deployer.deploy(file("same.yaml", yaml), new DeployOptions());
        file("a.txt", "two\n");
        ReleasePreview preview = deployer.files(
                        List.of(file("same.yaml", yaml.replace("32Mi", "1Gi")).toString()), new DeployOptions())
                .preview();

        Json reading = read(yaml.replace("32Mi", "1Gi"), "files", "{'a.txt':'dHdvCg=='}");
        Json plan = post("/slipway/v1/releases?dryRun=true", reading.get("release"));
        Json compared = post("/slipway/v1/definitions/compare", Json.object().with("changes", plan.get("changes")))
                .get("changes")
                .items()
                .get(0);

        assertThat(reading.at("release", "autoRollback").flag(false)).isTrue();
        assertThat(preview.differences())
                .containsExactly(compared.get("summary").text(""))
                .containsExactly("/same: mem 32 -> 1024; files ~a");
        assertThat(compared.get("files").texts()).isEqualTo(preview.files()).contains("-one", "+two");
    }

    @Test
    void theReaderFindsMistakesAtTheirLinesAndOpensNoFile() throws IOException {
        Path secret = file("secret.txt", "of the master");
        Json local = read("id: /a\ncmd: sleep 9\nfiles:\n- {path: a, from: " + secret + "}\n", "files", "{}");

        assertThat(findings(local)).containsExactly("4 error local-file /files(0)/from");
        assertThat(local.get("needs").texts()).containsExactly(secret.toString());
        assertThat(local.toString()).doesNotContain("of the master");
        assertThat(findings(read("\uFEFFid: /a\r\ncmd: sleep 9\r\nmem: lots\r\nnote: x\r\n", "files", "{}")))
                .containsExactly("3 error wrong-type /mem", "4 error unknown-field /note");
        assertThat(findings(read("id: /a\ncmd: sleep 9\nmemory: 64Mi\n", "running", "[{'id':'/a','mem':64}]")))
                .containsExactly("3 error unknown-field /memory");
        assertThat(findings(read(
                        "id: /a\ncmd: sleep 9\nhealth: /\nmem: 1Gi\n",
                        "refused",
                        "[{'path':'/apps(0)/healthChecks(0)/path','text':'no'}]")))
                .containsExactly("3 error refused /health");
        assertThat(findings(read("id: /a\ncmd: [\n", "files", "{}")))
                .singleElement()
                .asString()
                .contains("error other");
        String bomb = IntStream.range(1, 30)
                .mapToObj(i -> "x-%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1))
                .collect(Collectors.joining("", "id: /a\nx-0: &a0 [x]\n", ""));
        assertThat(read(bomb, "files", "{}").get("valid").flag(true)).isFalse();
    }

    @Test
    void aReleaseCanExpectAVersionOrANewId() throws IOException {
        String version = deployer.deploy(file("once.yaml", "{id: /once, cmd: exit, instances: 0}"), new DeployOptions())
                .apps()
                .get(0)
                .version();

        assertThat(List.of(
                        release("If-None-Match", "*"),
                        release("If-Match", "\"1999\""),
                        release("If-Match", "\"" + version + "\"")))
                .containsExactly("412 exists", "412 changed", "201 ");
    }

    private static String release(String header, String value) {
        HttpRequest request = HttpRequest.json(
                "POST", "/slipway/v1/releases", "{\"apps\":[{\"id\":\"/once\",\"cmd\":\"other\",\"instances\":0}]}");
        var answer = cluster.as(ADMIN)
                .send(request.withHeaders(request.headers().with(header, value)))
                .join();
        return answer.status() + " " + Json.parse(answer.text()).get("code").text("");
    }
}
