package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** YAML and Compose files at the command line. No engine is found, because the environment has no PATH. */
class ComposeTest {
    private static final String WEB = "name: store\nservices:\n  web:\n    image: nginx\n";

    private final FakeDoor door = new FakeDoor().on("GET /v2/pods", 200, "[]");

    @AfterEach
    void close() {
        door.close();
    }

    private void answer(String request, int status, String json) {
        door.on(request, any -> HttpResponse.json(status, json.replace('\'', '"')));
    }

    @Test
    void aRefusedYamlDefinitionHasItsLine(@TempDir Path folder) throws IOException {
        answer("POST /v2/apps", 422, "{'message':'no','details':[{'path':'/mem','errors':['too small']}]}");
        Path file = Files.writeString(
                folder.resolve("a.yml"), "id: a\r\nenv: {V: 1.10}\r\nmem: 1\r\n", StandardCharsets.UTF_16);

        assertThat(CommandRun.of(door, "app", "add", file.toString()).err()).contains("a.yml:3: /mem: too small");
        assertThat(door.bodies("POST /v2/apps")).containsExactly("{\"id\":\"a\",\"env\":{\"V\":\"1.10\"},\"mem\":1}");
    }

    @Test
    void aClusterWithoutLoginsHasNoPoliciesAndTakesTheFile() {
        answer("GET /system/v1/policies/effective", 409, "{'message':'this cluster has no logins'}");

        CommandRun.withInput(door, WEB, "deploy", "-f", "-", "--dry-run");

        assertThat(door.asked).anyMatch(request -> request.path().equals("/system/v1/policies/effective"));
        assertThat(door.bodies("POST /slipway/v1/releases")).hasSize(1);
    }

    @Test
    void aVariableCannotChangeTheStructureOfYaml() {
        CommandRun.withInput(
                door,
                "id: a # ${unset}\ncmd: ${c}\nmem: ${m}",
                "deploy",
                "-f",
                "-",
                "--var",
                "c=x\nuser: root",
                "--var",
                "m=64",
                "--dry-run");

        assertThat(door.asked).anyMatch(request -> request.text().contains("\"cmd\":\"x\\nuser: root\",\"mem\":64"));
    }

    @Test
    void aDevelopersGroupIsBelowTheirPathAndARefusalOfThePolicyHasItsLine() {
        door.on("GET /acs/api/v1/auth/whoami", 200, "{\"grants\":[{\"role\":\"developer\",\"path\":\"/shop\"}]}");
        answer(
                "POST /slipway/v1/releases",
                403,
                "{'refused':[{'id':'/shop/store/web','field':'container.docker.parameters[0]','wish':'NET_ADMIN'}]}");

        assertThat(CommandRun.withInput(door, WEB + "    cap_add: [NET_ADMIN]", "deploy", "-f", "-")
                        .err())
                .contains("standard input:5: wants NET_ADMIN");
    }

    private void edgeServes(String app, String labels) {
        answer("GET /v2/apps/edge", 200, "{'app':{'id':'/edge','tasks':[{'host':'node-1'}]}}");
        answer("GET /v2/apps", 200, "{'apps':[{'id':'" + app + "','labels':{" + labels + "}}]}");
    }

    @Test
    void aPortOfEdgeIsNotPublishedTwice() {
        String file = WEB + "    ports: ['8080:80']";
        edgeServes("/blog/web", "'HAPROXY_0_PORT':'8080'");
        assertThat(CommandRun.withInput(door, file, "deploy", "-f", "-").err())
                .contains("input:5: node-1:8080 is in use by /blog/web");

        edgeServes("/store/old", "'HAPROXY_0_PORT':'8080'");
        assertThat(CommandRun.withInput(door, file, "deploy", "-f", "-").err())
                .contains("by /store/old; add --remove-orphans");
    }

    @Test
    void port80KeepsItsHostsButDoesNotTakeThoseOfAnotherService() {
        String file = WEB + "    ports: ['80:80']";
        edgeServes("/store/api", "'HAPROXY_0_VHOST':'api.example'");
        assertThat(CommandRun.withInput(door, file, "import", "-").out()).contains("node-1");

        edgeServes("/store/web", "'HAPROXY_0_VHOST':'www.example','HAPROXY_0_PORT':'0'");
        assertThat(CommandRun.withInput(door, file, "import", "-").out()).contains("www.example");
    }

    @Test
    void aBuildForAClusterNeedsARegistry() {
        CommandRun run = CommandRun.withInput(door, WEB + "    build: .", "deploy", "-f", "-");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("input:5:", "slipway package install registry");
    }

    @Test
    void importPrintsTheGroupAndStrictRefusesWarnings() {
        CommandRun run = CommandRun.withInput(door, WEB + "    develop: {}", "import", "-", "--offline");

        assertThat(Json.parse(run.out()).get("id").text()).contains("/store");
        assertThat(run.err()).contains("input:5: 'develop' is not supported");
        assertThat(door.asked).isEmpty();
        assertThat(CommandRun.withInput(door, WEB + "    develop: {}", "deploy", "-f", "-", "--strict")
                        .exitCode())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        amd64 | amd64 | ''                      | --platform=linux/amd64                  | emulator
        arm64 | arm64 | ''                      | building store/web                      | --platform
        arm64 | amd64 | ''                      | nodes with linux/amd64 need an emulator | --platform
        amd64 | amd64 | 'platform: linux/arm64' | nodes with linux/amd64 need an emulator | =linux/amd64
        """)
    void anArmLaptopBuildsForTheNodesOrWarns(
            String one, String other, String field, String said, String notSaid, @TempDir Path programs)
            throws IOException {
        String script =
                "#!/bin/sh\ncase $1 in version) echo linux/arm64 ;; image) printf %064d 0 ;; *) echo $* ;; esac";
        assertThat(Files.writeString(programs.resolve("docker"), script)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        String node = "{'hostname':'node','attributes':{'container-platform':'linux/";
        answer("GET /mesos/slaves", 200, "{'slaves':[" + node + one + "'}}," + node + other + "'}}]}");

        CommandRun run = CommandRun.of(
                Map.of("SLIPWAY_URL", door.url(), "PATH", programs.toString()),
                WEB + "    build: .\n    " + field,
                "deploy",
                "-f",
                "-",
                "--registry",
                "registry.test");

        assertThat(run.err()).contains(said).doesNotContain(notSaid);
    }

    @Test
    void onlyAnEdgeThatRunsHasAnAddress() {
        String file = WEB + "    ports: ['8080:80']";
        answer("PUT /v2/apps/store/web", 200, "{'steps':[]}");
        answer("POST /slipway/v1/releases", 201, "{'id':'r','state':'deploying','deployments':['d']}");
        answer("GET /slipway/v1/releases/r", 200, "{'id':'r','state':'live','deployments':['d']}");
        answer("GET /v2/apps/edge", 200, "{'app':{'id':'/edge','tasks':[]}}");
        CommandRun run = CommandRun.withInput(door, file, "deploy", "-f", "-");
        assertThat(run.out() + run.err())
                .contains("no instance of edge is running")
                .doesNotContain(" is at ");

        answer("GET /v2/apps/edge", 200, "{'app':{'id':'/edge','tasks':[{'host':'node-1','state':'TASK_RUNNING'}]}}");
        assertThat(CommandRun.withInput(door, file, "deploy", "-f", "-").out()).contains("is at node-1:8080");
    }

    @Test
    void twoFoldersNamedDockerAreNotOneGroup(@TempDir Path folder) throws IOException {
        String file = Files.writeString(
                        Files.createDirectories(folder.resolve("blog/docker")).resolve("compose.yaml"),
                        "services: {api: {image: i}}")
                .toString();
        CommandRun.of(door, "deploy", "-f", file, "--dry-run");
        assertThat(door.asked)
                .anyMatch(request -> request.text().contains("\"SLIPWAY_COMPOSE_FOLDER\":\"blog/docker\""));
        edgeServes("/docker/api", "'SLIPWAY_COMPOSE_FOLDER':'shop/docker'");
        assertThat(CommandRun.of(door, "deploy", "-f", file, "--dry-run").err())
                .contains("from the folder shop/docker, and this is blog/docker");
        assertThat(CommandRun.of(door, "deploy", "-f", file, "--dry-run", "--group", "/docker")
                        .err())
                .doesNotContain("from the folder");
    }

    @Test
    void aSetUpStepThatHasBeenAJobStaysOne() {
        String file = WEB + "  seed: {image: i}";

        assertThat(CommandRun.withInput(door, file, "import", "-").out()).doesNotContain("releaseJobs");
        answer("GET /v1/jobs", 200, "[{'id':'store.seed'}]");
        assertThat(CommandRun.withInput(door, file, "import", "-").out()).contains("releaseJobs");
    }

    @Test
    void aClusterWithLoginsGetsAWarningOfPasswordsInVariablesThatStrictRefuses() {
        String file = WEB + "    environment: {DB_PASSWORD: hunter2}";
        assertThat(CommandRun.withInput(door, file, "deploy", "-f", "-", "--dry-run")
                        .err())
                .doesNotContain("DB_PASSWORD");

        answer("GET /system/v1/about", 200, "{'features':{'auth':true}}");
        assertThat(CommandRun.withInput(door, file, "deploy", "-f", "-", "--dry-run", "--strict")
                        .err())
                .contains("can read DB_PASSWORD of /store/web", "--strict allows no")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        COMPOSE_FILE=prod.yaml                                     | db:prod        | db:dev
        COMPOSE_FILE=prod.yaml:sub/more.yaml                       | db:outer-      | inner
        COMPOSE_PATH_SEPARATOR=,;COMPOSE_FILE=compose.yaml,prod.yaml | db:prod      | db:dev
        COMPOSE_FILE=sub/more.yaml                                 | db:outer-inner | db:dev
        COMPOSE_FILE=gone.yaml                                     | gone.yaml      | db:dev
        COMPOSE_FILE=                                              | is no file     | db:dev
        """)
    void aFolderStandsForTheFilesOfComposeFile(String lines, String has, String lacks, @TempDir Path folder)
            throws IOException {
        String file = "name: shop\nservices: {db: {image: 'db:%s'}}";
        Files.createDirectory(folder.resolve("sub"));
        Files.writeString(folder.resolve("compose.yaml"), file.formatted("dev"));
        Files.writeString(folder.resolve("prod.yaml"), file.formatted("prod"));
        Files.writeString(folder.resolve("sub/more.yaml"), file.formatted("${A}-${B:-}"));
        Files.writeString(folder.resolve("sub/.env"), "A=inner\nB=inner");
        Files.writeString(folder.resolve(".env"), "A=outer\n" + lines.replace(';', '\n'));

        CommandRun run = CommandRun.of(door, "import", folder.toString(), "--offline");
        CommandRun tried = CommandRun.of(door, "deploy", "-f", folder.toString(), "--dry-run");

        assertThat(run.out() + run.err()).contains(has).doesNotContain(lacks);
        assertThat(tried.err()
                        + door.asked.stream().map(request -> request.text()).toList())
                .contains(has)
                .doesNotContain(lacks);
    }
}
