package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** Packages that run from images, and other programs that use the cluster or its engine. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES})
@LongTest(guards = {"registry", "monitoring"})
@SystemTest(shares = "containers")
class ContainerToolsSystemTest extends ContainerApps {
    @Test
    @Needs({Need.PROMETHEUS, Need.ALERTMANAGER})
    void thePackageMonitoringRunsFromImages() {
        TestImages.buildProgram(engine, "prom/prometheus:v3.13.5", "prometheus");
        TestImages.buildProgram(engine, "own-alertmanager:1", "prometheus-alertmanager");
        cli(
                "package",
                "install",
                "monitoring",
                "--wait",
                "--set",
                "service.images=true",
                "--set",
                "alertmanager.image=own-alertmanager:1",
                "--set",
                "prometheus.disk=16",
                "--set",
                "alertmanager.disk=16",
                "--set",
                "prometheus.cpus=0.1",
                "--set",
                "prometheus.mem=256",
                "--set",
                "prometheus.interval=3");

        Slipway.await(
                "Prometheus to scrape the cluster, itself and Alertmanager",
                SOON,
                () -> slipway.json("/service/monitoring/prometheus/api/v1/query?query=sum(up)%3E2")
                        .at("/data/result")
                        .get(0));
        cli("package", "uninstall", "monitoring", "--wipe", "--yes");
    }

    @Test
    void thePackageRegistryKeepsImagesWhichTheAgentsPull() throws IOException {
        TestImages.buildRegistry(engine, "registry:3.1.2");
        cli("secret", "create", "registry-users", "--value-file", write("users", TestImages.HTPASSWD + "\n"));
        String options = write(
                "registry.json",
                "{'service':{'port':30000},'node':{'disk':50},'security':{'users':'registry-users'}}"
                        .replace('\'', '"'));
        cli("package", "install", "registry", "--options", options);
        awaitHealthy("registry");
        String image = "127.0.0.1:30000/shop/web:7";
        TestImages.build(engine);
        String digest = TestImages.push(engine, image);
        engine.docker("rmi", TestImages.NAME);
        cli("app", "restart", "registry", "--force", "--wait");

        String login = write("login.json", TestImages.LOGIN.formatted("127.0.0.1:30000"));
        assertThat(cli("image", "check", image, "--login", login)).contains(" no ", "provides " + digest);
        Slipway.Outcome refused = slipway.cli("image", "check", image);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out() + refused.err()).contains("basic auth", "1 of 1 agent cannot pull");
        assertThat(slipway.cli("image", "check", "Not an image").err()).contains("Not an image");
        assertThat(cli("image", "list"))
                .containsPattern("registry:3.1.2 +[0-9a-f]{12} .* 1 +" + network.address("node"));
    }

    @Test
    @Needs(Need.NODE)
    void marathonsNodeClientRunsAContainerThroughItsLife() throws IOException {
        MarathonClients.runNodeClient(slipway, folder);
    }

    @Test
    void anAppUsesContainersOfOthersWhichTheAgentLeavesAlone() throws IOException {
        OwnEngine.use(engine, network.address("node"));
        TestImages.build(engine);
        TestImages.buildRegistry(engine, "test-registry");
        TestImages.buildDatabase(engine, "test-database");
        try (GenericContainer<?> server = new GenericContainer<>(TestImages.NAME);
                GenericContainer<?> database = new GenericContainer<>("test-database");
                GenericContainer<?> registry = new GenericContainer<>("test-registry")) {
            database.withImagePullPolicy(image -> false)
                    .withNetworkMode("host")
                    .waitingFor(Wait.forLogMessage(".*Ready to accept.*", 1))
                    .start();
            server.withImagePullPolicy(image -> false)
                    .withNetworkMode("host")
                    .withCommand("httpd", "-f", "-p", "8099", "-h", "/www")
                    .start();
            registry.withImagePullPolicy(image -> false)
                    .withNetworkMode("host")
                    .withEnv("REGISTRY_HTTP_ADDR", "127.0.0.1:5002")
                    .waitingFor(Wait.forLogMessage(".*listening on.*", 1))
                    .start();
            TestImages.push(engine, "127.0.0.1:5002/caller:1");
            agent.kill();
            agent.start(); // it removes its orphans now

            add(
                    "caller",
                    "'cmd':'until wget -qO- 127.0.0.1:8099; do sleep 1; done; (echo INCRBY n 4200; echo INCR n; sleep 1000) | busybox nc 127.0.0.1 6379',"
                            + "'container':{'docker':{'image':'127.0.0.1:5002/caller:1'}}");
            awaitOutput("caller", "in the image");
            awaitOutput("caller", ":4201");
            assertThat(List.of(server, database, registry)).allMatch(GenericContainer::isRunning);
        }
        engine.docker("rmi", TestImages.NAME);
    }
}
