package io.slipway.node.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.node.policy.PolicyCluster;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands say which data they do not keep, and what they do not undo. */
@SlowTest
class DataWarningsTest {
    @TempDir
    static Path folder;

    private static PolicyCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = PolicyCluster.start(folder, true);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String run(int exitCode, String line) {
        StringWriter said = new StringWriter();
        assertThat(cluster.cli(PolicyCluster.ADMIN, "slipway " + line, said, said))
                .as(said::toString)
                .isEqualTo(exitCode);
        return said.toString();
    }

    private static String deploy(int exitCode, String yaml, String options) throws IOException {
        return run(exitCode, "deploy -f " + Files.writeString(folder.resolve("app.yaml"), yaml) + options);
    }

    @Test
    void aRollbackNamesTheSecretsThatHaveChanged() throws IOException {
        run(0, "secret create keyed/key --generate");
        for (String command : new String[] {"one", "two"}) {
            deploy(0, "{id: /keyed/web, cmd: " + command + ", env: {KEY: {fromSecret: keyed/key}}}", "");
        }
        assertThat(run(0, "app rollback /keyed/web --dry-run")).doesNotContain("another value");
        assertThat(run(0, "secret create keyed/key --generate --replace"))
                .contains("Tasks of /keyed/web keep their value", "new connections fail");
        assertThat(run(0, "app rollback /keyed/web --dry-run"))
                .contains("slipway secret rollback keyed/key --to 1 --restart");
        assertThat(run(0, "group rollback /keyed --dry-run")).contains("keyed/key has got another value");
        run(0, "secret rollback keyed/key");
        assertThat(run(0, "app rollback /keyed/web")).doesNotContain("another value");
    }

    @Test
    void aFailedReleaseAndARollbackNameTheJobsThatHaveRun() throws IOException {
        deploy(0, "{id: /migrated, cmd: one}", "");
        deploy(0, "{id: /migrated, cmd: two}", "");
        assertThat(run(0, "app rollback /migrated --dry-run")).doesNotContain("no rollback undoes");
        assertThat(deploy(4, "{id: /migrated, cmd: three}", " --job migrate --timeout 1s"))
                .contains("has run, and no rollback undoes it");
        assertThat(run(0, "app rollback /migrated --dry-run")).contains("has run, and no rollback undoes it");
    }

    @Test
    void aFailedReleaseGoesBackUnlessTheFileOrAnOptionKeepsIt() throws IOException {
        String idle = "{id: /back, cmd: one, instances: 0}";
        String huge = "{id: /back, cmd: two, instances: 1, cpus: 5000%s}";
        String keeps = ", release: {autoRollback: false}";
        String options = " --timeout 1s --force";
        deploy(0, idle, "");
        assertThat(deploy(4, huge.formatted(""), options)).contains("It is rolled back");
        deploy(4, huge.formatted(keeps), options + " --auto-rollback");
        deploy(3, huge.formatted(keeps), options);
        deploy(0, idle, " --force");
        deploy(3, huge.formatted(""), options + " --no-auto-rollback");
        assertThat(deploy(3, huge.formatted(", mem: 64"), options)).contains("no earlier version was working");
        run(0, "app remove /back --force");
    }

    @Test
    void aFailedApplyNamesTheSecretThatItHasChanged() throws IOException {
        run(0, "team create builds --account one --account two");
        Path files = Files.createDirectory(folder.resolve("shop"));
        String head = "folder: {name: shop, path: /shop}\nsecrets: {shop/token: {tokenOf: 'ci:builds:%s'}}\n";
        Files.writeString(files.resolve("folder.yaml"), head.formatted("one"));
        run(0, "apply " + files);
        Files.writeString(files.resolve("folder.yaml"), head.formatted("two"));
        Files.writeString(
                files.resolve("web.yaml"),
                "{id: /shop/web, cmd: run, cpus: 5000, env: {TOKEN: {fromSecret: shop/token}}}");

        assertThat(run(4, "apply " + files + " --timeout 1s"))
                .contains("shop/token keeps its new value", "The earlier steps stay applied");
    }

    @Test
    void theTokenOfATeamThatTheFolderDoesNotDeclareComesBeforeItsApps() throws IOException {
        run(0, "team create lab --account one");
        Path files = Files.createDirectory(folder.resolve("lab"));
        Files.writeString(
                files.resolve("folder.yaml"),
                "folder: {name: lab, path: /lab}\nsecrets: {lab/token: {tokenOf: 'ci:lab:one'}}\n");
        Files.writeString(
                files.resolve("web.yaml"),
                "{id: /lab/web, cmd: run, instances: 0, env: {TOKEN: {fromSecret: lab/token}}}");

        assertThat(run(0, "apply " + files)).contains("2 created");
    }
}
