package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Error messages and cleanup of the CI demo. {@code slipway demo ci} itself is tested on a real cluster. */
class CiDemoTest {
    private final FakeDoor door = new FakeDoor();
    private final PackagedApps cluster =
            new PackagedApps(door, List.of("/jenkins", "/jenkins-agents", "/demo/greeting"));
    private final List<String> done = cluster.done;

    @TempDir
    private Path home;

    @BeforeEach
    void script() {
        URI here = URI.create(door.url());
        cluster.show(
                "/jenkins",
                app -> app.with("instances", 1)
                        .with("tasksRunning", 1)
                        .with(
                                "tasks",
                                Json.parse(
                                        "[{\"id\":\"j\",\"state\":\"TASK_RUNNING\",\"host\":\"127.0.0.1\",\"ports\":["
                                                + here.getPort() + "]}]")));
        door.on("GET /ping", 200, "\"pong\"")
                .on("GET /secrets/v1/secret/default/jenkins", 200, "{\"array\":[\"pool-token\"]}")
                .on("GET /secrets/v1/secret/default/jenkins/pool-token", 200, "{\"value\":\"t0ken\"}")
                .on("DELETE /secrets/v1/secret/default/jenkins/pool-token", http -> note("secret", 204))
                .on("GET /v2/groups/demo", 200, "{\"id\":\"/demo\",\"apps\":[],\"groups\":[]}")
                .on("DELETE /v2/groups/demo", http -> note("group", 200));
        jobs("");
    }

    /** The jobs of the demo, and others. */
    private void jobs(String others) {
        String made = "\"description\":\"Made by slipway demo ci\"}";
        door.on(
                "GET /service/jenkins/api/json",
                200,
                "{\"jobs\":[{\"name\":\"greeting-build\"," + made + ",{\"name\":\"greeting-deploy\"," + made + others
                        + "]}");
    }

    @AfterEach
    void close() {
        door.close();
    }

    private CommandRun ci(String... more) {
        List<String> args = new ArrayList<>(List.of("demo", "ci", "--home", home.toString()));
        args.addAll(List.of(more));
        return CommandRun.of(door, args.toArray(String[]::new));
    }

    @Test
    void reportsAFailedDownloadOfJenkins() {
        door.on("GET /secrets/v1/secret/default/jenkins", 200, "{\"array\":[]}")
                .on(
                        "POST /package/describe",
                        200,
                        "{\"package\":{\"config\":{\"properties\":{\"controller\":{\"properties\":{\"war\":{\"default\":"
                                + "\"http://127.0.0.1:1/war/jenkins.war\"}}}}}}}");
        CommandRun run = ci();
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("cannot download Jenkins from http://127.0.0.1:1/war/jenkins.war")
                .contains("--war jenkins.war", "--controller hudson");
        assertThat(home.resolve("demo-ci")).doesNotExist();
    }

    @Test
    void keepsAnExistingJenkinsHome() {
        CommandRun run = ci("--controller", "hudson");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("this cluster had a Jenkins before", "slipway package install jenkins");
        assertThat(home.resolve("demo-ci")).doesNotExist();
    }

    @Test
    void refusesAClusterOfOthers() {
        door.on("GET /acs/api/v1/auth/whoami", 200, "{\"uid\":\"admin\"}");
        CommandRun run = ci("--controller", "hudson");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("may have other users", "--home");
    }

    private HttpResponse note(String what, int status) {
        done.add(what);
        return HttpResponse.json(status, "{}");
    }

    @Test
    void removesItsPackagesAndSecrets() throws IOException {
        cluster.put("/jenkins", "jenkins", Map.of("SLIPWAY_DEMO", "ci"));
        cluster.put("/jenkins-agents", "jenkins-agents", Map.of("SLIPWAY_DEMO", "ci"));
        cluster.put("/demo/greeting", "", Map.of("SLIPWAY_DEMO", "ci"));
        Files.createDirectories(home.resolve("demo-ci"));
        CommandRun run = ci("--stop", "--yes");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err()).contains("/jenkins (package jenkins): jobs greeting-build, greeting-deploy\n");
        assertThat(done)
                .containsExactly(
                        "remove /demo/greeting with data",
                        "uninstall /jenkins-agents with data",
                        "uninstall /jenkins with data",
                        "group",
                        "secret");
        assertThat(home.resolve("demo-ci")).doesNotExist();
    }

    @Test
    void keepsAControllerWithOtherJobsUnlessConfirmed() throws IOException {
        cluster.put("/jenkins", "hudson", Map.of("SLIPWAY_DEMO", "ci"));
        jobs(",{\"name\":\"nightly\",\"description\":null}");
        Files.createDirectories(home.resolve("demo-ci"));
        CommandRun run = ci("--stop");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err())
                .contains("jobs that the demo did not create: nightly")
                .contains("--yes");
        assertThat(done).isEmpty();
        assertThat(home.resolve("demo-ci")).exists();

        assertThat(ci("--stop", "--yes").exitCode()).isZero();
        assertThat(done).contains("uninstall /jenkins with data");
    }

    @Test
    void removesOnlyItsJobsFromAnExistingJenkins() {
        cluster.put("/jenkins", "jenkins", Map.of());
        cluster.put("/jenkins-agents", "jenkins-agents", Map.of("SLIPWAY_DEMO", "ci"));
        jobs(",{\"name\":\"nightly\",\"description\":\"\"}");
        door.on("POST /service/jenkins/job/greeting-build/doDelete", http -> note("build", 302))
                .on("POST /service/jenkins/job/greeting-deploy/doDelete", http -> note("deploy", 404));
        CommandRun run = ci("--stop", "--yes");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.err())
                .contains("the jobs greeting-build, greeting-deploy of /jenkins; the controller itself stays")
                .contains("the demo did not install them: /jenkins");
        assertThat(done).containsExactly("build", "deploy", "uninstall /jenkins-agents with data", "group");
    }

    @Test
    void refusesInvalidWarFiles() throws IOException {
        CommandRun run = ci("--war", "/no/such.war");
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("'/no/such.war'");

        Path page = Files.writeString(home.resolve("jenkins.war"), "<html>Not found</html>");
        run = ci("--war", page.toString());
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(page + "' is not a complete war file");

        assertThat(ci("--war", page.toString(), "--controller", "hudson").err()).contains("--war is for Jenkins");
        assertThat(door.asked).isEmpty();
    }
}
