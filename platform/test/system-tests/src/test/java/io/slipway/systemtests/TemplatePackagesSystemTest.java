package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Compose template lives as a package does: installed, updated, restored, exported, applied and removed. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL, Need.RESTIC})
@LongTest(guards = {"packages", "compose", "agent"})
@SystemTest
class TemplatePackagesSystemTest {
    private static final String TEMPLATES = """
            mkdir templates
            cat >templates/notes.yaml <<'END'
            # slogan: Keeps notes.
            services:
              prepare:
                image: test-web
                command: [sh, -c, 'sleep 3; echo prepared >/www/prepared']
                volumes: ['data:/www']
              web:
                image: test-web
                stop_grace_period: 0s
                depends_on: {prepare: {condition: service_completed_successfully}}
                command: [sh, /start.sh, '--key=${SERVICE_PASSWORD_DB}']
                environment:
                  - SERVICE_URL_WEB_80
                  - DB=db://$SERVICE_USER_DB:$SERVICE_PASSWORD_DB@db
                  - TITLE=${TITLE:-Notes}
                healthcheck: {test: [CMD, grep, -q, '=$SERVICE_PASSWORD_DB ', /www/index.html], interval: 2s}
                volumes:
                  - data:/www
                  - type: bind
                    source: ./start.sh
                    target: /start.sh
                    content: |
                      echo "$1 $DB $TITLE $(cat /www/prepared)" >/www/index.html
                      exec httpd -f -p 80 -h /www
            END
            echo 'services: {a: {image: test-web, volumes: ["/etc:/host:ro"]}}' >templates/watcher.yaml
            """;

    private Laptop laptop;

    private String shell(String script) {
        return laptop.shell("cd && exec 2>&1 && set -e\n" + script).orFail();
    }

    private void serves(String path, String text) {
        laptop.await(
                text,
                () -> laptop.run("curl", "-s", "--noproxy", "*", "http://127.0.0.1:8080" + path)
                        .out());
    }

    @Test
    void keepsItsPasswordsAndDataThroughAllOfThat(@TempDir Path folder) throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.ROOT)) {
            laptop = started;
            laptop.up();
            shell(TEMPLATES + "slipway package repo add ours templates; slipway team create shop");
            assertThat(shell("slipway package search notes")).contains("Keeps notes.");
            assertThat(shell("slipway package describe watcher")).contains("baseline policy allows: host-path-ro=/etc");
            assertThat(shell("! slipway package install watcher")).contains("--set service.allow=host-path-ro=/etc");
            assertThat(shell(
                            "! slipway package install watcher --app-id /shop/w --set service.allow=host-path-ro=/etc"))
                    .contains("slipway policy allow /shop/w/a");
            shell("slipway package install watcher --set service.allow=host-path-ro=/etc --dry-run");

            assertThat(shell("slipway package install notes --app-id /shop/notes --wait"))
                    .contains("Address: http://localhost:8080", "shop/notes/SERVICE_PASSWORD_DB");
            String password =
                    shell("slipway secret get shop/notes/SERVICE_PASSWORD_DB").strip();
            String login = "--key=" + password + " db://"
                    + shell("slipway secret get shop/notes/SERVICE_USER_DB").strip() + ":" + password + "@db ";
            serves("/", login + "Notes prepared");
            assertThat(laptop.get("/v2/apps") + laptop.get("/mesos/state")).doesNotContain(password);
            assertThat(shell("grep -rl " + password + " slipway/agent* slipway/logs")
                            .lines())
                    .isNotEmpty()
                    .allMatch(file -> file.endsWith("/index.html"));

            shell("""
                    slipway app exec /shop/notes/web -- sh -c 'echo first >/www/note'
                    slipway backup schedule --cron @yearly --to "$PWD/backups" --key-file backup.key
                    slipway backup run
                    slipway package update notes --app-id /shop/notes --set env.TITLE=7 --wait
                    """);
            serves("/", login + "7 prepared");
            serves("/note", "first");
            shell("slipway app exec /shop/notes/web -- rm /www/note");
            shell("slipway backup volume restore /shop/notes/data --yes");
            serves("/note", "first");

            shell("slipway export folder --path /shop/notes");
            shell("slipway package uninstall notes --app-id /shop/notes --wait");
            assertThat(shell("grep -r '' folder")).contains("TITLE: 7").doesNotContain(password);
            shell("slipway apply folder");
            serves("/", login + "7 prepared");
            serves("/note", "first");
            assertThat(shell("slipway apply folder --dry-run")).doesNotContain("update");
        }
    }
}
