package io.slipway.pipeline.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the store's Jenkinsfile and one with single steps in a real shell, with models of the programs. */
class StoreTest {
    /** A program fails with CODE if its arguments contain FAILING. */
    private static final String PROGRAMS = """
    called() { echo "$*" >> calls; case "$*" in *"$FAILING"*) return $CODE ;; esac; }
    slipway() { called slipway "$@"; [ "$2" != image ] || echo r:1/shop/web@sha256:staged; }
    buildah() {
      called buildah "$@" || return
      echo progress
      case $1 in login) tee password > "$REGISTRY_AUTH_FILE" ;; build) echo id > "$work/id" ;;
        push) printf sha256:built > "$work/digest" ;; esac
    }
    git() { printf '%s\\n' "Merge pull request 'Fix (#1)' (#7) from fix into main" 'Merge pull request #8 from a/b' \\
      'Revert "Add (#2)" (#9)' 'Prepare for #3'; }
    """;

    @TempDir
    Path workspace;

    private final Map<String, Object> variables =
            new HashMap<>(Map.of("REGISTRY", "r:1", "GIT_COMMIT", "c0ffee", "FAILING", "nothing", "CODE", "1"));
    private Build build;

    private Build.Result shell(String script) {
        try {
            ProcessBuilder sh = new ProcessBuilder("sh", "-xec", PROGRAMS + script)
                    .directory(workspace.toFile())
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            workspace.resolve("log").toFile()));
            sh.environment().remove("SLIPWAY_TOKEN");
            sh.environment()
                    .put(
                            "TMPDIR",
                            Files.createDirectories(workspace.resolve("tmp")).toString());
            build.environment().forEach((name, value) -> sh.environment().put(name, value.toString()));
            Process process = sh.start();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Build.Result(process.waitFor(), out);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private String run(Path file) {
        build = new Build(variables, Map.of(), this::shell);
        try {
            return String.valueOf(Library.script(file, build).run());
        } catch (BuildFailure e) {
            return e.getMessage();
        }
    }

    private String step(String call) throws IOException {
        return run(Files.writeString(workspace.resolve("Jenkinsfile"), "node('linux') { " + call + " }"));
    }

    private List<String> calls(String program) throws IOException {
        return Files.readAllLines(workspace.resolve("calls")).stream()
                .filter(line -> line.startsWith(program))
                .map(line -> line.replaceAll("\\S*/tmp/tmp\\.\\w+", "WORK"))
                .toList();
    }

    private List<String> pipeline(Map<String, Object> more) throws IOException {
        variables.putAll(more);
        run(Path.of("src/test/resources/Jenkinsfile.steps"));
        return calls("slipway");
    }

    private String declared(Map<String, Object> more) {
        variables.putAll(more);
        variables.put("SLIPWAY_REPOSITORY", "/shop/store");
        return run(Path.of("store/Jenkinsfile"));
    }

    @Test
    void theStandardPipelineReleasesOneDigestWithANewTokenForEachCommand() throws IOException {
        assertThat(declared(Map.of())).isEqualTo("null");

        String apply = "slipway apply deploy --var env=%s --var image=r:1/shop/store@sha256:built --prune";
        assertThat(calls("slipway"))
                .containsExactly(
                        apply.formatted("staging"),
                        apply.formatted("production") + " --strategy canary --steps 10:2m,50:2m --until-hold --json");
        assertThat(build.log()).filteredOn("new credentials"::equals).hasSize(3);
        assertThat(build.log())
                .as("production takes another agent")
                .filteredOn("checkout scm"::equals)
                .hasSize(2);
    }

    @Test
    void aPullRequestPushesBelowItsPreview() throws IOException {
        declared(Map.of("SLIPWAY_PREVIEW", "/shop/pr-7", "CHANGE_FORK", "eve", "SLIPWAY_FORKS", "true"));

        assertThat(calls("buildah push"))
                .singleElement()
                .asString()
                .endsWith("r:1/shop/pr-7/store:slipway-preview-c0ffee");
        assertThat(calls("slipway"))
                .containsExactly("slipway apply deploy --var env=pr-7 --var image=r:1/shop/pr-7/store@sha256:built"
                        + " --prune --preview");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slipwayApply folder: 'd'", "slipwayDeploy file: 'f'", "slipwayBuildImage name: 'r:1/a'"})
    void aForkIsRefusedUnlessSomebodyHasAllowedIt(String call) {
        variables.put("CHANGE_FORK", "eve");

        assertThatThrownBy(() -> step(call)).hasStackTraceContaining("refuses a pull request from the fork eve");
        assertThat(workspace.resolve("calls")).doesNotExist();
    }

    @Test
    void aFailedBuildNamesWhatAnOldBuildahLacks() throws IOException {
        variables.putAll(Map.of("SLIPWAY_TOKEN", "t", "FAILING", "buildah build"));
        Files.writeString(workspace.resolve("Dockerfile"), "COPY --link a b\n");

        assertThat(step("slipwayBuildImage name: 'r:1/a'")).contains("exit code");
        assertThat(workspace.resolve("log")).content().contains("lack --link");
    }

    @Test
    void aPullRequestGetsOnlyAPreview() throws IOException {
        assertThat(pipeline(Map.of("BRANCH_NAME", "PR-7", "CHANGE_ID", "7")))
                .containsExactly(
                        "slipway apply deploy --var env=pr-7 --var image=r:1/shop/web@sha256:built --prune --preview");
    }

    @Test
    void productionGetsWhatStagingRunsAndMergedPreviewsGo() throws IOException {
        assertThat(pipeline(Map.of("BRANCH_NAME", "main")))
                .containsExactly(
                        "slipway apply deploy --var env=staging --var image=r:1/shop/web@sha256:built --prune",
                        "slipway app image /shop/staging/web",
                        "slipway apply deploy --var env=production --var image=r:1/shop/web@sha256:staged --prune"
                                + " --strategy canary --steps 10:2m,50:2m",
                        "slipway preview remove /shop/pr-7 --yes",
                        "slipway preview remove /shop/pr-8 --yes",
                        "slipway preview remove /shop/pr-9 --yes");
    }

    @ParameterizedTest
    @CsvSource({"buildah login, 0", "buildah build, 0", "buildah push, 0", "env=staging, 1", "app image, 2"})
    void aFailureEndsItBeforeProduction(String failing, int commands) throws IOException {
        assertThat(pipeline(Map.of("BRANCH_NAME", "main", "FAILING", failing))).hasSize(commands);
        assertThat(workspace.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void theTokenOnlyReachesTheInputOfTheLogin() throws IOException {
        String call = "slipwayBuildImage name: 'r:1/a', tag: 'v1', context: 'web', dockerfile: 'F', buildArgs: [A: 1]";
        assertThat(step(call)).contains("exit code");
        assertThat(workspace.resolve("log")).content().contains("set it to the token of a CI account");
        variables.put("SLIPWAY_TOKEN", "t0ken");

        assertThat(step(call)).isEqualTo("r:1/a@sha256:built");

        assertThat(calls("buildah"))
                .containsExactly(
                        "buildah login --username ci --password-stdin r:1",
                        "buildah build --layers --file F --build-arg A=1 --iidfile WORK/id web",
                        "buildah push --digestfile WORK/digest id docker://r:1/a:v1");
        assertThat(workspace.resolve("password")).hasContent("t0ken");
        assertThat(workspace.resolve("log")).content().doesNotContain("t0ken");
        assertThat(workspace.resolve("tmp")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "6, true", "7, do not fit", "8, out of date", "2, nothing was changed"})
    void aDryRunSaysWhetherSomethingDiffers(int code, String result) throws IOException {
        variables.putAll(Map.of("FAILING", "apply d --dry-run --save-plan p", "CODE", code));
        assertThat(step("slipwayApply folder: 'd', dryRun: true, savePlan: 'p'"))
                .contains(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            slipwayApply folder: 'd', plan: 'p', approve: 'Go?' | plan or approve, not both
            slipwayApply prune: true                            | needs a folder
            slipwayBuildImage name: "${env.UNSET}/shop/web"     | the name is null/shop/web
            slipwayBuildImage name: 'r:1/shop/web:7'            | without a tag
            slipwayRemovePreview app: '/a'                      | unknown options: app
            """)
    void refusesWrongCalls(String call, String message) {
        assertThatThrownBy(() -> step(call)).hasStackTraceContaining(message);
    }
}
