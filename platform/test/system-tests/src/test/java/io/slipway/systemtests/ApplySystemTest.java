package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps a cluster in folders, with the real sops. */
@LongTest(guards = {"deploy", "definitions", "folders", "cli"})
@SystemTest
@Needs({Need.SOPS, Need.ROOT})
class ApplySystemTest {
    private static final String PAGE = "docs/ci/apply.md";
    private static final String PREVIEWS = "Previews";
    private static final String APPLY = "slipway apply team ";
    private static final String NOTHING = "0 created, 0 changed, 0 removed";
    private static final String TEAM = """
            mkdir -p team/config
            age-keygen -o key.txt 2>/dev/null
            echo 'api: first-value' >team/values.yaml
            sops -e -i --age "$(age-keygen -y key.txt)" team/values.yaml
            echo '{"id": "a dashboard"}' >team/config/board.json
            cat >team/folder.yaml <<'END'
            folder: {name: team, path: /shop}
            secrets:
              shop/api: {sops: values.yaml}
              shop/spare: {generate: true}
            END
            cat >team/web.yaml <<'END'
            id: /shop/web
            cmd: echo "has $API"; exec sleep 3600
            cpus: 0.1
            mem: 32Mi
            env: {API: {fromSecret: shop/api}, PASSWORD: plain-one}
            files: [{path: board.json, from: config/board.json}]
            autoscale: {min: 1, max: 3, cpu: 90}
            END
            cat >team/db.yaml <<'END'
            id: /shop/db
            cmd: test -s data/row || date +%s%N >data/row; cat data/row; exec sleep 3600
            cpus: 0.1
            mem: 32Mi
            container: {type: MESOS, volumes: [{containerPath: data, mode: RW, named: {name: rows, size: 8}}]}
            END
            cat >team/job.yaml <<'END'
            id: shop.report
            run: {cmd: echo done, cpus: 0.1, mem: 32Mi}
            schedules: [{id: night, cron: 30 2 * * *}]
            END
            """;

    @TempDir
    Path folder;

    private TypedCommands shell(Slipway user) {
        Map<String, String> environment = new HashMap<>(user.environment());
        environment.put("PATH", UserCache.installed("sops/bin") + ":" + System.getenv("PATH"));
        environment.put("SOPS_AGE_KEY_FILE", folder.resolve("work/key.txt").toString());
        environment.put("GIT_COMMIT", "c0ffee");
        return new TypedCommands(folder, environment);
    }

    private Slipway cluster(String home) {
        return Slipway.withTeam(folder.resolve(home), "--resources", "cpus:4;mem:4096;disk:10000");
    }

    private static List<String> tasks(Slipway cluster) {
        return cluster.json("/v2/tasks").findValuesAsText("id").stream()
                .sorted()
                .toList();
    }

    @Test
    void aTeamLivesWithItsFolder() {
        try (Slipway cluster = cluster("home")) {
            TypedCommands shell = shell(cluster.developer("bob", "/shop"));
            shell.run(TEAM + "slipway secret create shop/spare --generate");
            assertThat(shell.run(APPLY)).contains("4 created").doesNotContain("first-value", "plain-one");
            List<String> first = tasks(cluster);

            shell.run("slipway app scale /shop/web 2 --wait || :; mv key.txt hidden.txt");
            assertThat(shell.run("GIT_COMMIT=other " + APPLY + "&& mv hidden.txt key.txt"))
                    .contains(NOTHING);
            assertThat(tasks(cluster)).containsAll(first);

            restartsForASecret(cluster, shell);
            appliesOnlyWhatWasReviewed(shell);
            changesNothingAfterAnError(cluster, shell);
            goesOnAfterAKill(shell);
        }
    }

    private static void restartsForASecret(Slipway cluster, TypedCommands shell) {
        String db = cluster.running("shop/db").get(0).path("id").asText();
        shell.run("sops set team/values.yaml '[\"api\"]' '\"second-value\"'");
        assertThat(shell.run(6, APPLY + "--dry-run --show-env --json"))
                .contains("/shop/web")
                .doesNotContain("-value");
        shell.run(6, APPLY + "--dry-run --save-plan plan");
        shell.run("cp team/values.yaml reviewed; sops set team/values.yaml '[\"api\"]' '\"unreviewed\"'");
        assertThat(shell.run(8, APPLY + "--plan plan")).contains("secret shop/api has another description");
        shell.run("mv reviewed team/values.yaml; printf second-value | slipway secret create shop/api --replace");
        assertThat(shell.run(6, APPLY + "--dry-run")).contains("not rolled out yet, restarts /shop/web");
        shell.run(APPLY);
        shell.await("slipway app log /shop/web", "has second-value");
        assertThat(tasks(cluster)).contains(db);
    }

    private static void appliesOnlyWhatWasReviewed(TypedCommands shell) {
        shell.run("sed -i 's/32Mi/48Mi/; s/plain-one/plain-two/' team/web.yaml");
        assertThat(shell.run(6, APPLY + "--dry-run --save-plan plan"))
                .contains("~ app /shop/web (web.yaml), restarts", "mem: 32 -> 48", "env.PASSWORD")
                .doesNotContain("plain-");
        shell.run("slipway job disable shop.report");
        assertThat(shell.run("slipway folder show /shop"))
                .containsPattern("shop.report .* c0ffee +changed by hand")
                .containsPattern("/shop/web .* applied");
        assertThat(shell.run(8, APPLY + "--plan plan"))
                .contains("job shop.report would change, which was not reviewed");
        shell.run("slipway job enable shop.report");
        assertThat(shell.run(APPLY + "--plan plan")).contains("1 changed");
        assertThat(shell.run(7, "sed -i 's/48Mi/48Gi/' team/web.yaml; " + APPLY + "--dry-run"))
                .contains("does not fit");
        shell.run("sed -i 's/48Gi/48Mi/' team/web.yaml");
    }

    private static void changesNothingAfterAnError(Slipway cluster, TypedCommands shell) {
        List<String> before = tasks(cluster);
        shell.run("mv team/job.yaml .; cp team/web.yaml good; echo 'priority: 900' >>team/web.yaml");
        assertThat(shell.run(2, APPLY + "--prune")).contains("web.yaml:1", "slipway policy allow");
        shell.run("sed 's/exec sleep 3600/exit 1/' good >team/web.yaml");
        assertThat(shell.run(4, APPLY + "--prune --max-failures 1")).contains("rolled back");
        assertThat(shell.run("slipway folder list")).contains("not finished");
        shell.run("slipway job show shop.report; mv job.yaml team; mv good team/web.yaml");
        assertThat(tasks(cluster)).containsAnyElementsOf(before);
        assertThat(shell.run(APPLY + "&& slipway folder list"))
                .contains(NOTHING)
                .doesNotContain("not finished");
    }

    private static void goesOnAfterAKill(TypedCommands shell) {
        shell.run("""
                printf 'id: /shop/late\\ncmd: exec sleep 3600\\ncpus: 0.1\\nmem: 32\\n' >team/late.yaml
                slipway apply team >killed.log 2>&1 &
                until grep -q 'started release' killed.log; do sleep 0.1; done
                kill -9 $!
                """);
        assertThat(shell.run(APPLY)).contains(NOTHING);
        assertThat(shell.run("rm team/late.yaml; " + APPLY + "--prune")).contains("- app /shop/late", "1 removed");
    }

    @Test
    void thePageWorksAndItsExportRebuildsTheCluster() throws IOException {
        try (Slipway cluster = cluster("first")) {
            TypedCommands shell = shell(cluster);
            String page = Files.readString(Checkout.path(PAGE));
            TypedCommands.of(page.replace(Checkout.section(PAGE, PREVIEWS), "")).forEach(shell::run);
            shell.run("slipway auth token revoke $(slipway team show shop --json | grep -m1 -o '[0-9a-f]\\{32\\}')");
            assertThat(shell.run("slipway apply cluster")).contains("it gets a new token", "1 changed");
            shell.run("""
                    echo 'teams: {lab: {}}' >cluster/lab.yaml; slipway apply cluster; rm cluster/lab.yaml
                    mkdir lab
                    printf 'folder: {name: lab, path: /lab}\\nsecrets: {lab/key: {generate: true}}' >lab/a.yaml
                    slipway apply lab
                    """);
            assertThat(shell.run("slipway apply cluster --prune --wipe --yes"))
                    .contains("the folder 'lab' has the secret lab/key");
            assertThat(shell.run(6, "slipway folder forget /lab lab; slipway apply cluster --prune --wipe --dry-run"))
                    .contains("- team lab", "This deletes the secret lab/key");
            shell.run(TEAM + APPLY + """

                    slipway quota set jenkins --cpus 2
                    slipway policy deny /lab registry --except registry=registry.example.com
                    slipway auth user add eve --role viewer --password-stdin <team/config/board.json
                    slipway export all --age "$(age-keygen -y key.txt)"
                    slipway apply all --dry-run --take-over
                    ! grep -r first-value all
                    """);
        }
        try (Slipway empty =
                Slipway.up(folder.resolve("second"), "--auth", "--resources", "cpus:4;mem:4096;disk:10000")) {
            TypedCommands admin = shell(empty);
            admin.environment().put("SLIPWAY_TOKEN", empty.logIn("admin", AuthSystemTest.passwordIn(empty)));
            admin.run("slipway apply all && slipway apply all --dry-run");
            admin.await("slipway app log /shop/web", "has first-value");
            admin.run("slipway export again --age \"$(age-keygen -y key.txt)\"; diff -r -x '*.enc.yaml' all again");
        }
    }

    /** The services have no instances, so no engine is needed. */
    @Test
    void aViewerReviewsAComposeProjectAndAnApiTokenMakesNoTokens() {
        try (Slipway cluster = cluster("home")) {
            TypedCommands admin = shell(cluster);
            admin.environment().put("DOCKER_HOST", "unix://" + folder.resolve("no-engine"));
            admin.run("""
                    mkdir -p team/wiki
                    echo hidden-word >team/wiki/word
                    cat >team/folder.yaml <<'END'
                    folder: {name: team, path: /shop}
                    compose: {/shop/wiki: {files: [wiki/compose.yaml]}}
                    END
                    cat >team/wiki/compose.yaml <<'END'
                    services:
                      web: {image: nginx, scale: 0, mem_limit: 64m, command: "echo ${version}", secrets: [word]}
                      old: {image: nginx, scale: 0, mem_limit: 64m}
                    secrets: {word: {file: word}}
                    END
                    token() { grep '"token"' | cut -d'"' -f4; }
                    slipway team update shop --account review=viewer
                    slipway auth token create review --for ci:shop:review --json | token >viewer
                    slipway auth token create ci --json | token >api
                    """);
            String review = "SLIPWAY_TOKEN=$(cat viewer) " + APPLY + "--dry-run ";
            assertThat(admin.run(APPLY + "--var version=1"))
                    .contains("1 created")
                    .doesNotContain("hidden-word");
            assertThat(admin.run("cp -r team elsewhere; slipway apply elsewhere --var version=1"))
                    .contains(NOTHING);
            admin.run(review + "--var version=1");

            assertThat(admin.run(6, review + "--var version=2 --save-plan plan"))
                    .contains("~ compose /shop/wiki");
            admin.run(8, APPLY + "--var version=3 --plan plan");
            assertThat(admin.run(APPLY + "--var version=2 --plan plan")).contains("1 changed");
            admin.run("sed -i /old:/d team/wiki/compose.yaml; " + APPLY + "--var version=2 --prune");
            assertThat(admin.run("slipway app list")).contains("/shop/wiki/web").doesNotContain("/shop/wiki/old");

            admin.run("echo 'secrets: {shop/token: {tokenOf: \"ci:shop:review\"}}' >team/token.yaml");
            assertThat(admin.run(2, "SLIPWAY_TOKEN=$(cat api) " + APPLY + "--var version=3"))
                    .contains("nothing was changed", "an API token cannot create its token");
        }
    }

    @Test
    void previewsEndAndLeaveNothing() throws IOException {
        try (Slipway cluster = cluster("home")) {
            TypedCommands shell = shell(cluster.developer("bob", "/shop"));
            TypedCommands.of(Checkout.section(PAGE, PREVIEWS)).forEach(shell::run);
            shell.run("slipway apply store --var env=prod; sed -i 's/max: 10/max: 1/' store/folder.yaml");
            assertThat(shell.run(2, "slipway apply store --var env=prod --preview"))
                    .contains("cannot become one");
            shell.run("SLIPWAY_REPOSITORY=/shop/store slipway apply store --var env=prod");
            assertThat(shell.run(2, "SLIPWAY_REPOSITORY=shop/copy slipway apply store --var env=prod --prune"))
                    .contains("nothing was changed", "/shop/store, not of shop/copy");
            assertThat(shell.run(2, "slipway apply store --var env= --preview")).contains("is a variable empty?");
            shell.run("slipway preview remove /shop/prod --yes; slipway apply store --var env=pr-8 --preview");
            assertThat(shell.run(2, "slipway apply store --var env=pr-9 --preview"))
                    .contains("its 'max'");
            assertThat(shell.run(1, "slipway app update /shop/pr-8/web mem=2048"))
                    .contains("may book 1024 MiB");

            shell.run("""
                    slipway job add shop.pr-8.by-hand --cmd 'sleep 3600' --cpus 0.1 --mem 32
                    slipway job run shop.pr-8.by-hand
                    slipway volume create /shop/pr-8/unused
                    sed 's,name: files,name: /shop/outside,; s,/web,/other,' store/web.yaml >store/other.yaml
                    sed -i 's/3d/30s/' store/folder.yaml
                    """);
            assertThat(shell.run(2, "slipway apply store --var env=pr-8 --preview"))
                    .contains("the volume /shop/outside", "slipway policy allow /shop preview-powers");
            shell(cluster).run("slipway policy allow /shop preview-powers");
            shell.run("slipway apply store --var env=pr-8 --preview");
            cluster.kill();
            cluster.start();
            Await.value(
                    "the end of the preview",
                    Duration.ofMinutes(3),
                    () -> cluster.json("/slipway/v1/folders?path=/shop/pr-8")
                                    .path("folders")
                                    .isEmpty()
                            ? true
                            : null);

            String all =
                    shell(cluster).run("slipway app list; slipway job list; slipway secret list; slipway volume list");
            assertThat(all)
                    .doesNotContain("pr-7", "pr-8")
                    .contains("/shop/prod/web", "/shop/prod/files", "/shop/outside", "prod/session-key");
        }
    }
}
