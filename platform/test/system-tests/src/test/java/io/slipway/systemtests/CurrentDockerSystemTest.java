package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compose on a laptop with Debian's newest Docker, buildx and the image store of containerd. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL})
@LongTest(guards = {"agent", "cli", "compose"})
@SystemTest
class CurrentDockerSystemTest {
    private static final String DEPLOY = "slipway deploy -f shop --timeout 2m --max-failures 2";
    private static final String PROJECT = """
            mkdir shop
            echo first >shop/page
            printf 'FROM test-web\\nCOPY page /\\n' >shop/Dockerfile
            echo 'volumes: {old: , new: }
            services:
              web: {build: ., mem_limit: 64m, stop_grace_period: 0s, labels: [web=], volumes: ["old:/old"]}' >shop/compose.yaml
            """;

    private Laptop laptop;

    private String shell(String script) {
        return laptop.shell("set -e; exec 2>&1; cd; unset DOCKER_HOST; " + script)
                .orFail();
    }

    @Test
    void buildsAndKeepsDataInTheEngineOfTheCurrentContext(@TempDir Path folder) throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.ROOT, DockerEngine::current)) {
            laptop = started;
            shell("ln -s " + laptop.engine.socket()
                    + " socket; docker context create own --docker host=unix://$HOME/socket");
            assertThat(shell(PROJECT + "docker context use own; docker info"))
                    .contains("io.containerd.snapshotter", "buildx");
            laptop.upWithoutDockerHost();

            onlyAChangedBuildIsReleased();
            aBuildInAnotherEngineIsRefused();
            aVirtualEngineOnlyGetsNewVolumes();
        }
    }

    private void onlyAChangedBuildIsReleased() {
        shell(DEPLOY);
        assertThat(laptop.in("web", "cp /page /old/ && cat /page")).isEqualTo("first\n");
        assertThat(shell("docker inspect -f '{{json .HostConfig.Ulimits}}' $(docker ps -qf label=web)"))
                .contains("nofile");
        String container = shell("docker ps -qf label=web");
        shell(DEPLOY);
        assertThat(shell("docker ps -qf label=web")).isEqualTo(container);

        shell("echo second >shop/page; " + DEPLOY);
        assertThat(laptop.in("web", "cat /page")).isEqualTo("second\n");
        assertThat(shell("docker images")).doesNotContain("building-");
    }

    private void aBuildInAnotherEngineIsRefused() {
        try (DockerEngine other = DockerEngine.withNetwork().current()) {
            other.start();
            TestImages.build(other);
            assertThat(shell("! DOCKER_HOST=unix://" + other.socket() + " " + DEPLOY))
                    .contains("built in another engine");
        }
    }

    /** The same engine, at the path of Colima's socket. */
    private void aVirtualEngineOnlyGetsNewVolumes() throws IOException {
        shell("slipway group remove /shop --yes --force --wait");
        laptop.stop();
        shell("mkdir .colima; ln -L socket .colima/docker.sock; ln -sf .colima/docker.sock socket");
        laptop.upWithoutDockerHost();

        shell("sed -i 's|\"old:/old\"|&, \"new:/new\"|' shop/compose.yaml; " + DEPLOY);

        assertThat(laptop.in("web", "cat /old/page")).isEqualTo("first\n");
        assertThat(shell("docker volume ls -q")).matches("slipway_shop_new_named-\\w+\n");
    }
}
