package io.slipway.node.deploy;

import static io.slipway.node.policy.PolicyCluster.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Jobs;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs in the short form, by each way in. */
@SlowTest
class DeployedJobsTest {
    private static final String NIGHTLY = "cmd: run; schedule: 30 2 * * *";

    @TempDir
    static Path folder;

    private static PolicyCluster cluster;
    private static Jobs jobs;

    @BeforeAll
    static void start() throws IOException {
        cluster = PolicyCluster.start(folder, true);
        jobs = new SlipwayClient(cluster.as(ADMIN)).jobs();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String run(int exitCode, String line) {
        StringWriter said = new StringWriter();
        assertThat(cluster.cli(ADMIN, "slipway " + line, said, said))
                .as(() -> line + ": " + said)
                .isEqualTo(exitCode);
        return said.toString();
    }

    private static Path file(String lines) throws IOException {
        return Files.writeString(
                Files.createTempDirectory(folder, "files").resolve("job.yaml"), lines.replace("; ", "\n"));
    }

    @Test
    void theShortFormStandsForTheLongOne() throws IOException {
        Path brief = file("id: /same/a; cmd: run; mem: 1Gi; env: {A: 1.10}; volumes: ['data:data:shared']; constraints:"
                + " [[rack, IS, a]]; fetch: [{uri: 'http://a.test/a'}]; schedule: {cron: '@daily', timezone: CET}");
        Path whole = file(
                "id: same.b; run: {cmd: run, mem: 1024, env: {A: '1.10'}, volumes: ['data:data:shared'], placement:"
                        + " {constraints: [{attribute: rack, operator: IS, value: a}]}, artifacts: [{uri: 'http://a.test/a'}]}"
                        + "; schedules: [{id: default, cron: '@daily', timezone: CET}]");

        assertThat(run(0, "deploy -f " + brief)).contains("Deployed the job /same/a.");
        run(0, "deploy -f " + whole);

        assertThat(jobs.get("same.a").json().get("run"))
                .isEqualTo(jobs.get("same.b").json().get("run"));
        assertThat(jobs.get("same.a").schedules())
                .hasSize(1)
                .isEqualTo(jobs.get("same.b").schedules());
    }

    @Test
    void changesAreShownWithoutPasswordsAndADryRunMakesNone() throws IOException {
        Path file = file("id: /shop/report; env:;   KEY: ${key}; mem: ${mem}; " + NIGHTLY);
        String first = " -f " + file + " --var key=old --var mem=32";
        String second = " -f " + file + " --var key=sesame --var mem=64";

        assertThat(run(0, "deploy --dry-run" + first)).contains("/shop/report is new");
        assertThat(jobs.find("shop.report")).isEmpty();
        run(0, "deploy" + first);
        assertThat(run(0, "deploy" + first)).contains("is unchanged");
        assertThat(run(0, "deploy --dry-run" + first)).contains("/shop/report: no changes");
        assertThat(run(0, "deploy --dry-run" + second))
                .contains("mem: 32 -> 64", "env.KEY")
                .doesNotContain("sesame");
        Json result = Json.parse(run(0, "deploy --json" + second));

        assertThat(result.get("outcome").text()).contains("live");
        assertThat(result.at("job", "differences").texts()).contains("/shop/report: mem: 32 -> 64");
        assertThat(result.at("job", "nextRunAt").text("")).contains("T02:30");
        assertThat(jobs.get("shop.report").json().at("run", "mem").number(0)).isEqualTo(64);
    }

    @Test
    void aDisabledScheduleStaysSoUnlessTheFileEnablesIt() throws IOException {
        run(0, "deploy -f " + file("id: /paused; " + NIGHTLY));
        run(0, "job disable /paused");

        assertThat(run(0, "deploy -f " + file("id: /paused; mem: 64; " + NIGHTLY)))
                .contains("not scheduled");
        assertThat(run(0, "deploy -f " + file("id: /paused; cmd: run; schedule: {cron: 30 2 * * *, enabled: true}")))
                .contains("enabled: false -> true", "T02:30");
    }

    @Test
    void foldersAndTheCommandsOfJobsTakeTheSameFiles() throws IOException {
        Path load = file("id: /etl/load; " + NIGHTLY);
        Path files = load.getParent();
        Files.writeString(files.resolve("folder.yaml"), "folder: {name: etl, path: /etl}");
        Files.writeString(
                files.resolve("a.yaml"), "{id: /etl/sum, cmd: sum, schedule: none, dependencies: [/etl/load]}");

        run(0, "validate --strict " + files);
        run(0, "job add " + load);
        run(0, "job update /etl/load -f " + load);
        assertThat(run(2, "job update /etl/other -f " + load)).contains("but this would change etl.other");
        run(0, "job remove /etl/load");
        assertThat(run(0, "apply " + files)).contains("2 created");
        run(0, "apply --dry-run " + files);
        assertThat(run(0, "deploy -f " + files.resolve("a.yaml"))).contains("is unchanged");
        run(0, "export " + folder.resolve("exported") + " --path /etl");
        run(0, "apply --dry-run " + folder.resolve("exported"));

        assertThat(jobs.get("etl.sum").json().get("dependencies").toString()).contains("etl.load");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            id: /bad/a; cmd: run; schedule:                                    | 3: /schedule: is empty
            id: /bad/a; cmd: run; schedule: 61 * * * *                         | 3: /schedule:
            id: /bad/a; cmd: run; schedule: none; instances: 2                 | 4: /instances: unknown field
            id: /bad/a; cmd: run; schedule: none; cpus: -1                     | 4: /cpus:
            id: /bad/a; cmd: run; schedule: none; mem: 1GB                     | 4: /mem: got
            id: /bad/a; cmd: run; schedule: none; constraints: [[a, UNIQUE]]   | 4: /constraints(0): expected
            id: /bad/a; cmd: run; schedule: none; env: {A: {fromSecret: no/a}} | 4: /env/A/fromSecret:
            id: /bad/a; cmd: run; schedule: none; dependencies: [/no/job]      | no.job
            id: /bad/a; cmd: run; schedule: '@daily'; dependencies: [/a]       | write 'schedule: none'
            cmd: run; schedule: none                                           | the job has no 'id'
            id: /bad/v1.2; cmd: run; schedule: none                            | 1: /id: '/bad/v1.2' has a dot
            id: /bad//a; cmd: run; schedule: none                              | 1: /id: '/bad//a' has an empty part
            """)
    void aMistakeIsRefusedWithItsLine(String lines, String error) throws IOException {
        for (String command : List.of("deploy -f ", "deploy --dry-run -f ")) {
            assertThat(run(2, command + file(lines))).contains(error);
        }
        assertThat(jobs.list()).noneMatch(job -> job.id().startsWith("bad"));
    }

    @Test
    void optionsForAppsAreRefusedAndAnAppAtThePathIsNamed() throws IOException {
        cluster.ok(ADMIN, "POST", "/v2/apps", "{'id':'/twice','cmd':'run'}");
        Path file = file("id: /twice; " + NIGHTLY);

        assertThat(run(2, "deploy --strategy canary -f " + file)).contains("leave out --strategy");
        assertThat(run(2, "deploy --strict -f " + file)).contains("the app /twice keeps running");
        assertThat(jobs.find("twice")).isEmpty();
    }
}
