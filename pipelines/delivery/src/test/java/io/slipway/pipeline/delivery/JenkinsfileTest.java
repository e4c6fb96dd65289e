package io.slipway.pipeline.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the samples with fakes of Jenkins's steps and a shell that only records its scripts. */
class JenkinsfileTest {
    private static final String SHA = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    private static Build run(String file, Map<String, Object> parameters, String failing) {
        Map<String, Object> environment =
                Map.of("ARTIFACTS", "https://repository.example/raw", "SLIPWAY_URL", "http://cluster");
        Build build = new Build(
                environment,
                parameters,
                script -> script.startsWith("sha256sum")
                        ? new Build.Result(0, SHA + "  target/greeting.jar\n")
                        : new Build.Result(!failing.isEmpty() && script.contains(failing) ? 4 : 0, ""));
        try {
            Library.script(Path.of("sample", file), build).run();
        } catch (BuildFailure e) {
            build.addToLog("FAILED: " + e.getMessage());
        }
        return build;
    }

    @Test
    void releasesACommitToProduction() {
        String artifact = "https://repository.example/raw/0123456789ab/greeting.jar";

        assertThat(run("Jenkinsfile", Map.of(), "").log())
                .containsExactly(
                        "[Build]",
                        "mvn -B -q -DskipTests package",
                        "[Test]",
                        "mvn -B -q verify",
                        "junit target/surefire-reports/*.xml",
                        "[Publish]",
                        "sha256sum target/greeting.jar || shasum -a 256 target/greeting.jar",
                        "curl -fsS --netrc-optional --upload-file target/greeting.jar " + artifact,
                        "[Staging]",
                        "slipway deploy -f app.json --var stage=staging --var instances=1 --var artifact=" + artifact
                                + " --artifact-sha256 " + SHA + " --timeout 5m",
                        "[Smoke test]",
                        "./smoke.sh /staging/greeting \"$GIT_COMMIT\"",
                        "[Production]",
                        "slipway deploy -f app.json --var stage=production --var instances=2 --var artifact=" + artifact
                                + " --artifact-sha256 " + SHA + " --timeout 10m",
                        "[Check production]",
                        "./smoke.sh /production/greeting \"$GIT_COMMIT\"");
    }

    @Test
    void stopsAfterAFailedRelease() {
        List<String> log = run("Jenkinsfile", Map.of(), "stage=staging").log();

        assertThat(log).doesNotContain("[Production]");
        assertThat(log.get(log.size() - 1))
                .isEqualTo("FAILED: slipway deploy of app.json failed with exit code 4: it failed, and the previous"
                        + " version was restored");
    }

    @Test
    void rollsBackWhenTheSmokeTestInProductionFails() {
        assertThat(run("Jenkinsfile", Map.of(), "smoke.sh /production").log())
                .endsWith("slipway app rollback /production/greeting", "FAILED: script returned exit code 4");
    }

    @Test
    void releasesThroughMarathonsApi() {
        assertThat(run("Jenkinsfile.marathon", Map.of("WITH", "curl"), "").log())
                .containsExactly("[Release with curl]", "./marathon.sh /sleeper marathon.json 300");
        assertThat(run("Jenkinsfile.marathon", Map.of("WITH", "dcos"), "").log())
                .contains("dcos marathon app update --force /sleeper < marathon.json");
    }

    private static Object step(String name, Map<String, Object> options) {
        Build build = new Build(Map.of(), Map.of(), script -> Build.Result.SUCCESS);
        build.onNode(
                "linux",
                () -> Library.script(Library.VARS.resolve(name + ".groovy"), build)
                        .invokeMethod("call", options));
        return build.log().get(0);
    }

    @Test
    void quotesSpecialCharacters() {
        assertThat(step("slipwayDeploy", Map.of("file", "my app.json", "vars", Map.of("text", "it's $5"))))
                .isEqualTo("slipway deploy -f 'my app.json' --var 'text=it'\\''s $5'");
        assertThat(step("slipwayRollback", Map.of("app", "/a", "to", "2026-01-31T12:00:00.000Z")))
                .isEqualTo("slipway app rollback /a --to 2026-01-31T12:00:00.000Z");
    }

    @Test
    void passesAChoiceAboutTheRollbackOn() {
        assertThat(step("slipwayDeploy", Map.of("file", "a", "autoRollback", true)))
                .isEqualTo("slipway deploy -f a --auto-rollback");
        assertThat(step("slipwayDeploy", Map.of("file", "a", "autoRollback", false)))
                .isEqualTo("slipway deploy -f a --no-auto-rollback");
    }

    @Test
    void passesStrictOn() {
        assertThat(step("slipwayDeploy", Map.of("file", "a", "strict", true)))
                .isEqualTo("slipway deploy -f a --strict");
    }

    @Test
    void reportsUnknownOptions() {
        assertThatThrownBy(() -> step("slipwayDeploy", Map.of("file", "a", "time", "5m")))
                .hasStackTraceContaining("unknown options: time; expected file, vars");
        assertThatThrownBy(() -> step("slipwayDeploy", Map.of())).hasStackTraceContaining("needs a file");
    }

    @Test
    void releasesWithMigrationsIfThereIsADatabase() {
        Build build = new Build(
                Map.of("ARTIFACTS", "https://repository.example/raw", "POSTGRESQL", "db:5432"),
                Map.of(),
                script -> new Build.Result(0, SHA + "  target/greeting.jar\n"));
        Library.script(Path.of("sample", "Jenkinsfile"), build).run();
        assertThat(build.log())
                .filteredOn(line -> line.startsWith("slipway deploy"))
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("-f app-postgresql.json", "--var POSTGRESQL=db:5432"));
        assertThat(step("slipwayDeploy", Map.of("file", "a", "job", "./migrate up")))
                .asString()
                .endsWith("--job './migrate up'");
    }
}
