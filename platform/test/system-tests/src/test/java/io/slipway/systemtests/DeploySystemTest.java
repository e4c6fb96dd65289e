package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deployments from builds on one cluster: the sample of {@code pipelines/delivery} from a local git repository, built
 * by Maven; the commands of the guide; and pipelines written for Marathon.
 */
@SystemTest
@Needs({Need.GIT, Need.CURL})
class DeploySystemTest {
    private static final Path ROOT = Checkout.root();
    private static final Path SAMPLE = ROOT.resolve("pipelines/delivery/sample");
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir
    static Path folder;

    private static Slipway slipway;

    @BeforeAll
    static void start() throws IOException {
        slipway = Slipway.up(folder.resolve("home"));
        Path tools = Files.createDirectories(folder.resolve("tools"));
        Files.createSymbolicLink(tools.resolve("slipway"), Slipway.LAUNCHER);
        if (Stream.of(System.getenv("PATH").split(":")).noneMatch(one -> Files.isExecutable(Path.of(one, "mvn")))) {
            Path mvn = Files.writeString(
                    tools.resolve("mvn"), "#!/bin/sh\nMVNW_FORCE=1 exec " + ROOT.resolve("mvnw") + " \"$@\"\n");
            assertThat(mvn.toFile().setExecutable(true)).isTrue();
        }
    }

    @AfterAll
    static void stop() {
        slipway.close();
    }

    private record Ended(int exitCode, String output) {}

    /** Runs a script as a build does: without a terminal, with both outputs in one log. */
    private static Ended sh(Path in, String script) {
        try {
            Path log = Files.createTempFile(folder, "build", ".log");
            ProcessBuilder builder = new ProcessBuilder("sh", "-e", "-c", script)
                    .directory(in.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().put("SLIPWAY_URL", slipway.url());
            builder.environment().put("MARATHON_URL", slipway.url() + "/service/marathon");
            builder.environment().put("ARTIFACTS", folder.resolve("artifacts").toString());
            builder.environment().put("BUILD_URL", "http://jenkins.example/job/greeting/7/");
            builder.environment()
                    .merge("PATH", folder.resolve("tools").toString(), (path, tools) -> tools + ":" + path);
            Process process = builder.start();
            boolean ended = process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
            process.destroyForcibly();
            assertThat(ended).as("ends in time: %s", Files.readString(log)).isTrue();
            return new Ended(process.exitValue(), Files.readString(log));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String done(Path in, String script) {
        Ended ended = sh(in, script);
        assertThat(ended.exitCode()).as("%s\n%s", script, ended.output()).isZero();
        return ended.output();
    }

    @Test
    void deploysACommitAndRollsBackABrokenOne() throws IOException {
        Path repository = folder.resolve("greeting");
        done(
                folder,
                "cp -R '" + SAMPLE + "' greeting && rm -rf greeting/target && cd greeting && git init -q && git config"
                        + " user.name ann && git config user.email ann@example && git add . && git commit"
                        + " -qm first");
        String first = done(repository, "git rev-parse HEAD").strip();

        String released = done(repository, "./release.sh");
        assertThat(released)
                .contains("/production/greeting is new")
                .contains("live: 2 of 2 instances running, 2 healthy")
                .contains("says: Hello from " + first)
                .doesNotContain("\r");
        assertThat(released.substring(released.indexOf("00:00")))
                .as("plain text, whatever Maven prints before")
                .doesNotContain("\u001b");

        Files.writeString(repository.resolve("src/main/resources/greeting.properties"), "txet=Hello\n");
        done(repository, "git commit -qam broken");
        Ended broken = sh(repository, "./release.sh");
        assertThat(broken.exitCode()).as(broken.output()).isEqualTo(4);
        assertThat(broken.output())
                .contains("3 tasks of the new version failed")
                .contains("greeting.properties has no 'text'")
                .contains("It is rolled back.");
        for (String stage : List.of("staging", "production")) {
            assertThat(done(repository, "./smoke.sh /" + stage + "/greeting " + first))
                    .contains(first);
        }

        JsonNode history =
                slipway.cli("app", "history", "/staging/greeting", "--json").json();
        assertThat(history).hasSize(3);
        assertThat(history.get(0).path("git_commit").asText()).isEqualTo(first);
        assertThat(history.get(0).path("build_url").asText()).isEqualTo("http://jenkins.example/job/greeting/7/");
        assertThat(history.get(0).path("running").asInt()
                        + history.get(2).path("running").asInt())
                .isEqualTo(1);
    }

    @Test
    void everyCommandOfTheGuideWorksUnchanged() throws IOException {
        Path guide = Files.createDirectories(folder.resolve("guide"));
        Matcher block = Pattern.compile("^```sh\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL)
                .matcher(Files.readString(ROOT.resolve("docs/ci/deploy.md")));
        int blocks = 0;
        while (block.find()) {
            assertThat(done(guide, block.group(1).replace("curl ", "curl -sSf ")))
                    .isNotBlank();
            blocks++;
        }
        assertThat(blocks).isEqualTo(5);
        assertThat(slipway.json("/v2/apps/shop/cart").at("/app/cmd").asText()).contains("version 5 starts");
    }

    @Test
    void pipelinesForMarathonWorkUnchanged() throws IOException {
        assertThat(done(SAMPLE, "./marathon.sh /old/sleeper marathon.json 60")).endsWith("done\n");
        assertThat(slipway.running("old/sleeper")).hasSize(1);

        // The Marathon plugin and the dcos command line: PUT with force, even over a deployment that never ends.
        String huge = "{\"id\":\"/old/sleeper\",\"cmd\":\"sleep 3600\",\"cpus\":4000,\"mem\":32}";
        HttpResponse<String> stuck = slipway.send("PUT", "/service/marathon/v2/apps/old/sleeper?force=true", huge);
        assertThat(stuck.statusCode()).as(stuck.body()).isEqualTo(200);
        assertThat(sh(SAMPLE, "slipway deploy -f marathon.json --var x=1 --dry-run")
                        .exitCode())
                .isZero();
        assertThat(done(SAMPLE, "./marathon.sh /old/sleeper marathon.json 60")).endsWith("done\n");
        assertThat(slipway.json("/service/marathon/v2/deployments")).isEmpty();
    }

    @Test
    void aReleaseIsRolledBackAlsoWhenItsBuildWasKilled() throws Exception {
        Path file = folder.resolve("orphan.json");
        String before = "{\"id\":\"/orphan\",\"cmd\":\"sleep 3600\",\"cpus\":0.01,\"mem\":16}";
        done(folder, "slipway deploy -f " + Files.writeString(file, before));
        Files.writeString(file, before.replace("sleep 3600", "exit 7"));

        Ended killed = sh(
                folder,
                "slipway deploy -f orphan.json --auto-rollback > killed.log 2>&1 & build=$!; "
                        + "until grep -q started killed.log; do sleep 0.1; done; kill -9 $build; wait $build");

        assertThat(killed.exitCode()).isEqualTo(137);
        JsonNode release = Slipway.await("the release to end", Duration.ofMinutes(1), () -> {
            JsonNode newest = slipway.cli("release", "list", "--json").json().get(0);
            return newest.path("ended").asBoolean() ? newest : null;
        });
        assertThat(release.path("state").asText()).as(release.toString()).isEqualTo("rolled-back");
        assertThat(slipway.json("/v2/apps/orphan").at("/app/cmd").asText()).isEqualTo("sleep 3600");
        assertThat(slipway.running("orphan")).hasSize(1);
    }

    @Test
    void anAbortedBuildIsRolledBack() throws Exception {
        Path file = folder.resolve("patient.json");
        String before = "{\"id\":\"/patient\",\"cmd\":\"sleep 3600\",\"cpus\":0.01,\"mem\":16}";
        done(folder, "slipway deploy -f " + Files.writeString(file, before));
        Files.writeString(file, before.replace("0.01", "4000"));

        Ended aborted = sh(
                folder,
                "slipway deploy -f patient.json --auto-rollback > aborted.log 2>&1 & build=$!; "
                        + "until grep -q started aborted.log; do sleep 0.1; done; kill $build; wait $build");

        String output = Files.readString(folder.resolve("aborted.log"));
        assertThat(aborted.exitCode()).as(output).isEqualTo(143);
        assertThat(output).contains("this command was interrupted: release").contains("is being rolled back");
        Slipway.await("the version before to be back", Duration.ofSeconds(30), () -> {
            JsonNode app = slipway.json("/v2/apps/patient").path("app");
            return app.path("cpus").asDouble() < 1 && app.path("deployments").isEmpty() ? app : null;
        });
        assertThat(slipway.running("patient")).hasSize(1);
    }

    @Test
    void aReleaseShowsTheOutputOfItsJobAndFailsWithIt() throws IOException {
        Files.writeString(folder.resolve("migrated.json"), """
                {"id": "/migrated", "cmd": "sleep 3600", "cpus": 0.01, "mem": 16, "env": {"SCHEMA": "${schema}"},
                 "healthChecks": [{"protocol": "COMMAND", "command": {"value": "true"}, "delaySeconds": 0}]}
                """);
        String deploy = "slipway deploy -f migrated.json --job 'printf \"to $SCHEMA\"; test $SCHEMA = 1' --var schema=";
        assertThat(done(folder, deploy + 1))
                .containsSubsequence("migrated.release | to 1", "job migrated.release succeeded", "live: ");
        String task = slipway.json("/v2/apps/migrated").at("/app/tasks/0/id").asText();

        Ended failed = sh(folder, deploy + "2 --strategy canary");
        assertThat(failed.exitCode()).as(failed.output()).isEqualTo(4);
        assertThat(failed.output()).containsSubsequence("migrated.release | to 2", "job migrated.release failed");
        assertThat(slipway.json("/v2/apps/migrated").at("/app/tasks").findValuesAsText("id"))
                .containsExactly(task);
    }

    @Test
    @LongTest(guards = {"delivery", "jobs"})
    @Needs({Need.GIT, Need.CURL, Need.POSTGRESQL})
    void theSampleMigratesItsDatabaseWithFlyway(@TempDir Path own) throws IOException {
        try (Slipway cluster =
                Slipway.up(own.resolve("home"), "--stop-tasks", "--resources", "cpus:4;mem:4096;disk:20000")) {
            String address = startDatabase(cluster, own);
            done(own, "cp -R '" + SAMPLE + "' greeting && rm -rf greeting/target");
            Path sample = own.resolve("greeting");
            String release = "SLIPWAY_URL=" + cluster.url() + " POSTGRESQL=" + address
                    + " MAVEN_OPTIONS=-Dmaven.test.skip ./release.sh";
            assertThat(done(sample, "GIT_COMMIT=aaaa " + release))
                    .containsSubsequence(
                            "staging.greeting.release | migrations applied: 1",
                            "production.greeting.release | migrations applied: 1");
            assertThat(cluster.get("/service/greeting-staging/visit").body()).isEqualTo("visit 1\n");

            Files.writeString(
                    sample.resolve("src/main/resources/db/migration/V2__page.sql"), "alter table vists add page text;");
            Ended broken = sh(sample, "GIT_COMMIT=bbbb " + release);
            assertThat(broken.exitCode()).as(broken.output()).isEqualTo(4);
            assertThat(broken.output()).contains("V2__page.sql", "vists").doesNotContain("/production");
            assertThat(cluster.get("/service/greeting-staging/").body()).endsWith("from aaaa\n");
            assertThat(cluster.get("/service/greeting-staging/visit").body()).isEqualTo("visit 2\n");
        }
    }

    /** Debian's server as an app, with the sample's databases and secrets. Returns its address. */
    private static String startDatabase(Slipway cluster, Path in) throws IOException {
        Files.writeString(in.resolve("db.yaml"), """
                id: /db
                cpus: 0.1
                mem: 512
                healthChecks: [{protocol: MESOS_TCP, delaySeconds: 1, intervalSeconds: 1}]
                cmd: |
                  PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1):$PATH
                  initdb -N -U admin --no-locale -E UTF8 --auth-host=scram-sha-256 -D data
                  for name in staging production; do
                    echo "create user $name password 'of-$name'"
                    echo "create database $name owner $name"
                  done | postgres --single -F -D data postgres
                  exec postgres -F -D data -h $HOST -p $PORT0 -k ''
                """);
        done(in, "export SLIPWAY_URL=" + cluster.url() + "\n" + """
                if [ "$(id -u)" = 0 ]; then chmod 755 .; echo 'user: nobody' >> db.yaml; fi
                slipway deploy -f db.yaml
                for name in staging production; do echo of-$name | slipway secret create postgresql/users/$name; done
                """);
        JsonNode task = cluster.running("db").get(0);
        return task.path("host").asText() + ":" + task.at("/ports/0");
    }
}
