package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Config files, versions of secrets and credential helpers, with a real engine and a real registry. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@SystemTest
@LongTest(guards = {"agent", "artifacts"})
class ConfigFilesSystemTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    @TempDir
    static Path folder;

    private static ContainerCluster cluster;

    @BeforeAll
    static void up() throws IOException {
        cluster = new ContainerCluster(folder);
        String helper = write("docker-credential-cloud", "#!/bin/sh\ncat " + folder + "/login\n");
        Files.setPosixFilePermissions(Path.of(helper), PosixFilePermissions.fromString("rwx------"));
        cluster.agent.terminate();
        cluster.agent
                .with("PATH", folder + ":" + System.getenv("PATH"))
                .with(
                        "SLIPWAY_DOCKER_CONFIG",
                        write("config.json", "{'credHelpers':{'" + ContainerCluster.PRIVATE + "':'cloud'}}"))
                .start();
    }

    @AfterAll
    static void down() {
        cluster.close();
    }

    private static String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace('\'', '"')).toString();
    }

    private static String cli(String... arguments) {
        Slipway.Outcome outcome = cluster.slipway.cli(arguments);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
        return outcome.out() + outcome.err();
    }

    private static void awaitLog(String kind, String id, String text) {
        Await.despiteErrors("the log of " + id, SOON, () -> cli(kind, "log", id).contains(text));
    }

    private static String inWeb(String script) {
        return cli("app", "exec", "/web", "--", "sh", "-c", script);
    }

    @Test
    void filesAndSecretsChangeAndRollBack() throws IOException {
        cli("secret", "create", "web/db", "--value-file", write("value", "first"));
        write("web.conf", "listen 80\nworkers 1\n");
        String app = write("web.yaml", """
                id: /web
                cmd: exec sleep 1000
                cpus: 0.1
                mem: 32
                user: web
                taskKillGracePeriodSeconds: 1
                container: {type: MESOS, docker: {image: 'nginx:1.9.14'}}
                secrets: {db: {source: web/db}}
                files:
                  - {path: /etc/web/web.conf, from: web.conf, owner: root}
                  - {path: /run/secrets/db, secret: db, mode: 0440, owner: 'web:7'}
                  - {path: /etc/web/db.ini, template: '{{env.MARATHON_APP_ID}}={{secret.db}}'}
                  - {path: conf/db, secret: db}
                """);
        cli("app", "add", app, "--wait", "--timeout", "2m");
        assertThat(inWeb("stat -c '%a %u:%g' /etc/web/* /run/secrets/db; cat /etc/web/* $MESOS_SANDBOX/conf/db"))
                .contains("600 101:102\n644 0:0\n440 101:7\n/web=firstlisten 80\nworkers 1\nfirst");

        assertThat(cli("app", "show", "/web")).contains("/etc/web/web.conf, /run/secrets/db");

        write("web.conf", "listen 80\nworkers 2\n");
        assertThat(cli("app", "diff", app))
                .contains("files ~/etc/web/web.conf", " listen 80\n-workers 1\n+workers 2\n");
        assertThat(cli("deploy", "-f", app)).doesNotContain("workers");
        assertThat(inWeb("cat /etc/web/web.conf")).contains("workers 2");
        assertThat(cli("secret", "create", "web/db", "--replace", "--value-file", write("value", "second")))
                .contains("Tasks of /web keep their value");
        assertThat(cli("deploy", "-f", app, "--dry-run")).contains("slipway secret restart web/db");

        cli("app", "rollback", "/web");
        assertThat(inWeb("cat /etc/web/*")).contains("workers 1", "/web=second");
        assertThat(cli("app", "history", "/web", "--files")).contains("-workers 2\n+workers 1\n");
        cli("secret", "rollback", "web/db", "--restart", "--wait");
        assertThat(inWeb("cat /run/secrets/db")).contains("first");
        assertThat(cli("secret", "show", "web/db"))
                .contains("3 (current)", "of version 1", "/web")
                .doesNotContain("started before");
        assertThat(cli("secret", "get", "web/db", "--at", "2")).isEqualTo("second\n");

        assertThat(cluster.slipway.cli("secret", "delete", "web/db", "--yes").err())
                .contains("is needed by app /web");
        cluster.slipway.send("DELETE", "/v2/apps/web?force=true", "");
        cli("secret", "delete", "--yes", "web/db");
    }

    @Test
    void manyTasksWithTheLargestFilesStartAtOnce() throws IOException {
        write("large", "x".repeat(1 << 20));
        String app = write("large.json", """
                {'id':'/large','instances':20,'cpus':0.01,'mem':8,'portDefinitions':[],
                 'cmd':'test -s large && exec sleep 1000','files':[{'path':'large','from':'large'}]}""");
        cli("app", "add", app, "--wait", "--timeout", "2m");
        assertThat(cluster.slipway
                        .json("/v2/apps/large?embed=app.lastTaskFailure")
                        .at("/app/lastTaskFailure"))
                .isEmpty();
        cli("app", "remove", "/large", "--wait");
    }

    @Test
    void podsAndJobsHaveFilesWithoutAnImage() throws IOException {
        cli("secret", "create", "batch", "--value-file", write("value", "first"));
        String secrets = "'secrets':{'s':{'source':'/batch'}}";
        String files = "'files':[{'path':'bin/show','content':'echo got $(cat key)','mode':'0755'},"
                + "{'path':'key','secret':'s'}]";
        cli("pod", "add", write("pod.json", """
                {'id':'/pod',%s,'containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},%s,
                'exec':{'command':{'shell':'bin/show; exec sleep 1000'}}}]}""".formatted(secrets, files)), "--wait");
        String job = "{'id':'sum','run':{'cmd':'bin/show','cpus':0.1,'mem':32,%s,%s}}".formatted(secrets, files);
        assertThat(cluster.slipway
                        .send("POST", "/v1/jobs", job.replace('\'', '"'))
                        .statusCode())
                .isEqualTo(201);
        cli("secret", "create", "batch", "--replace", "--restart", "--wait", "--value-file", write("value", "second"));
        awaitLog("pod", "/pod", "got second");
        cluster.slipway.send("POST", "/v1/jobs/sum/runs", "");
        awaitLog("job", "sum", "got second");
        assertThat(cluster.slipway.cli("secret", "delete", "batch", "--yes").err())
                .contains("is needed by pod /pod, job sum");
        assertThat(cli("secret", "delete", "--yes", "batch", "--force")).contains("job sum still needs it");
    }

    @Test
    void theAgentsHelperIsOnlyNeededForAPull() throws IOException {
        String image = ContainerCluster.PRIVATE + "/team/web:1";
        Slipway.await("the helper's error", SOON, () -> {
            Slipway.Outcome check = cluster.slipway.cli("image", "check", image);
            return (check.out() + check.err()).contains("docker-credential-cloud ended with 1") ? true : null;
        });
        write("login", "{'Username':'alice','Secret':'open-sesame'}");
        cli("app", "add", write("cloud.json", """
                {'id':'/cloud','cmd':'exec sleep 1000','cpus':0.1,'mem':32,'taskKillGracePeriodSeconds':1,
                'container':{'docker':{'image':'%s'}}}""".formatted(image)), "--wait", "--timeout", "2m");
        write("login", "{'Username':'alice','Secret':'expired'}");
        cli("app", "restart", "/cloud", "--wait", "--timeout", "2m");
        cli("app", "scale", "/cloud", "2", "--wait", "--timeout", "2m");
    }
}
