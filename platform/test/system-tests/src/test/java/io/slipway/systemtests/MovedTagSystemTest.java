package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release runs what its tags mean now, with a real engine and registries. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
@LongTest(guards = {"scheduler", "probes"})
@SystemTest
class MovedTagSystemTest {
    private static final String IMAGE = "127.0.0.1:5001/team/app:main";
    private static final String GROUP = """
        id: /tag
        apps:
          - id: app
            cmd: sleep ${delay}; exec httpd -f -p 80 -h /www
            cpus: 0.1
            mem: 32
            taskKillGracePeriodSeconds: 0
            secrets: {pull: {source: tag/login}}
            networks: [{mode: container/bridge}]
            container:
              type: MESOS
              portMappings: [{containerPort: 80, hostPort: 0}]
              docker: {image: "%s", pullConfig: {secret: pull}}
          - id: own
            cmd: exec sleep 3600
            cpus: 0.1
            mem: 32
            taskKillGracePeriodSeconds: 0
            container:
              docker: {image: test-web}
        releaseJobs:
          - {id: migrate, from: app, cmd: echo migrated to $V}
        """.formatted(IMAGE);

    @TempDir
    Path folder;

    private Laptop laptop;

    /** The registry and the engine each have it under a name that the other lacks. */
    private void build(String version) throws IOException {
        laptop.engine.docker(
                "import",
                "--change",
                "ENV V=" + version,
                laptop.engine.folder().resolve("image/image.tar").toString(),
                TestImages.NAME);
        TestImages.push(laptop.engine, IMAGE);
    }

    private String version(String app) {
        return laptop.shell("slipway app exec /tag/" + app + " -- sh -c 'echo $V'")
                .orFail();
    }

    private String deploy(String file, String options) {
        return laptop.shell("slipway deploy -f - " + options + " 2>&1 <<'END'\n" + file + "END")
                .orFail();
    }

    @Test
    void appsAndJobsGetTheNewImageAndARollbackTheOldOne() throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.ROOT)) {
            laptop = started;
            TestImages.registry(laptop.host, folder, 5001, true);
            build("one");
            laptop.up();
            laptop.shell("echo '" + TestImages.LOGIN.formatted("127.0.0.1:5001")
                            + "' | slipway secret create tag/login")
                    .orFail();
            assertThat(deploy(GROUP, "--var delay=0 --commit a"))
                    .contains("migrated to one")
                    .doesNotContain("cannot tell");
            assertThat(deploy(GROUP, "--var delay=0 --commit b"))
                    .contains("/tag/app: no changes", "/tag/own is unchanged")
                    .doesNotContain("previous version");

            build("two");
            assertThat(deploy(GROUP, "--var delay=0 --commit b"))
                    .contains(
                            "/tag/app: image " + IMAGE + " sha256:",
                            "/tag/own: image test-web sha256:",
                            "migrated to two");
            assertThat(List.of("app", "own")).allMatch(app -> version(app).contains("two"));

            laptop.shell("slipway app rollback /tag/app").orFail();
            assertThat(version("app")).contains("one");
            assertThatThrownBy(() -> deploy(GROUP.replace(":5001", ":5002"), "--var delay=0 --dry-run"))
                    .hasMessageContaining("the image 127.0.0.1:5002/team/app:main of /tag/app cannot be resolved");

            // The engine's forwarder accepts connections for a container that does not.
            assertThatThrownBy(() -> deploy(
                            GROUP.replaceFirst("(?s)releaseJobs.*", ""),
                            "--var delay=3600 --timeout 20s --auto-rollback"))
                    .hasMessageContaining("of /tag/app does not accept connections");
        }
    }
}
