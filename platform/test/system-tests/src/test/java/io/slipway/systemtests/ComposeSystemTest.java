package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a Compose application on a laptop, and its published ports on a cluster. */
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL, Need.HAPROXY})
@LongTest(guards = {"deploy", "definitions", "compose", "cli"})
@SystemTest
class ComposeSystemTest {
    private static final String SHOP = """
            name: shop
            x-quick: &quick {mem_limit: 64m, stop_grace_period: 0s}
            services:
              the_db:
                <<: *quick
                image: mysql
                volumes: ["data:/www"]
              hello:
                <<: *quick
                image: test-web
                entrypoint: [""]
                command: [sh, -c, "exit 0"]
                x-slipway: {job: true}
              migrate:
                <<: *quick
                build: api
                entrypoint: wget -qO- http://the_db
                depends_on: [the_db]
              api:
                <<: *quick
                build: api
                ports: ["8080:80"]
                deploy: {replicas: 2}
                secrets: [{source: word, target: /www/word}]
                volumes: ["./note:/www/note:ro", "./.env:/www/.env:ro"]
                healthcheck: {test: [CMD, ash, -c, "[ -z $$HOST$$PORT ] && wget -qO- '127.0.0.1'"], interval: 3s}
                depends_on: {migrate: {condition: service_completed_successfully}}
              files:
                <<: *quick
                image: test-web
                profiles: [files]
                command: httpd -f -h /etc
                ports: ["81:80"]
                volumes: ["./api:/etc", /etc/hidden]
            volumes: {data: }
            secrets: {word: {environment: WORD}}
            """;

    @TempDir
    Path folder;

    private Laptop laptop;
    private Path project;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(project.resolve(name).getParent());
        Files.writeString(project.resolve(name), text);
    }

    /** Runs a command as the laptop's user. */
    private String slipway(String arguments) {
        return laptop.shell("slipway " + arguments + " 2>&1").orFail();
    }

    private static void run(ContainerCluster cluster, String arguments) {
        Slipway.Outcome outcome = Slipway.run(
                Map.of("SLIPWAY_URL", cluster.slipway.url(), "DOCKER_HOST", "unix://" + cluster.engine.socket()),
                Duration.ofMinutes(4),
                arguments.split(" "));
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isZero();
    }

    private String deploy(String options) {
        return slipway("deploy -f " + project + " --timeout 2m --max-failures 3 " + options);
    }

    private void answers(String portAndPath, String text) {
        laptop.await(
                text,
                () -> laptop.run("curl", "-s", "--noproxy", "*", "http://127.0.0.1:" + portAndPath)
                        .out());
    }

    private List<String> tasks(String app) {
        return Pattern.compile("\"id\":\"shop_" + app + "[^\"]+")
                .matcher(laptop.get("/v2/tasks"))
                .results()
                .map(id -> id.group())
                .sorted()
                .toList();
    }

    @Test
    void isBuiltDeployedReleasedAndRemovedWithoutRoot() throws IOException {
        try (Laptop started = new Laptop(folder, Laptop.NOBODY)) {
            laptop = started;
            laptop.up();
            laptop.engine.docker("tag", "test-web", "mysql");
            project = laptop.engine.folder().resolve("project");
            write("compose.yaml", SHOP);
            write(".env", "WORD=sesame");
            write("note", "a mounted file");
            write("api/Dockerfile", "FROM test-web\nRUN rm /bin/sh\nCOPY index.html /www/");
            write("api/index.html", "first version");

            write("ends.yaml", "name: shop\nservices: {hello: {image: test-web, entrypoint: 'true'}}");
            assertThat(laptop.shell("slipway deploy -f " + project + "/ends.yaml --max-failures 1 2>&1")
                            .out())
                    .contains("/shop/hello has ended without an error");
            assertThat(laptop.shell("slipway deploy -f " + project).err()).contains("app remove /shop/hello --force");
            slipway("app remove /shop/hello --force --wait");
            assertThat(deploy("--profile files --commit a")).contains("/shop/api is at 127.0.0.1:8080");
            answers("8080", "first version");
            answers("8080/word", "sesame");
            answers("8080/note", "a mounted file");
            answers("8080/.env", "WORD=sesame");
            answers("81", "first version");
            laptop.await("[]", () -> tasks("hello").toString());
            List<String> all = tasks("");
            deploy("--profile files --commit b --strategy blue-green");
            assertThat(tasks("")).hasSize(4).isEqualTo(all);

            write("api/index.html", "second version");
            deploy("--var WORD=barley --commit c --strategy canary --steps 50:1s --keep-old 0");
            answers("8080", "second version");
            answers("8080/word", "barley");
            assertThat(tasks("the-db")).hasSize(1).isSubsetOf(all);

            write(
                    "compose.yaml",
                    SHOP.replace("  api:", "  front:")
                            .replace("the_db:", "the_db:\n    x-slipway: {id: the-db}")
                            .replace("the_db", "store"));
            assertThat(deploy("--remove-orphans")).contains("removing /shop/api");
            laptop.await("[]", () -> tasks("api").toString());
            answers("8080/word", "sesame");
            assertThat(tasks("files")).hasSize(1);

            assertThat(slipway("group remove /shop --wipe --secrets --yes --force --wait"))
                    .contains("Deleted the job shop.migrate", "Deleted the secret shop/word.2")
                    .doesNotContain("Kept");
            laptop.await("[]", () -> tasks("").toString());
        }
    }

    @Test
    void onAClusterImagesGoThroughARegistryAndPortsThroughEdge() throws IOException {
        try (ContainerCluster cluster = new ContainerCluster(folder)) {
            project = folder.resolve("site");
            write("compose.yaml", """
                    services:
                      web:
                        build: {dockerfile_inline: "FROM nginx:1.9.14\\nLABEL a=b"}
                        mem_limit: 64m
                        scale: 2
                        ports: ["80:80", "8080:80"]
                        volumes: ["./pages:/www:ro"]
                    """);
            write("pages/index.html", "a copied folder");
            TestImages.buildRegistry(cluster.engine, "registry:3.1.2");
            run(cluster, "bundle create --packages=edge --cache=%1$s/cache --output=%1$s/edge".formatted(folder));
            run(cluster, "bundle import " + folder.resolve("edge"));
            run(cluster, "package install registry --set service.port=30010 --set node.disk=50 --wait --timeout 2m");
            run(cluster, "package install edge --wait --timeout 2m");

            run(cluster, "deploy -f " + project + " --timeout 2m --max-failures 3");

            assertThat(cluster.engine.inside("curl", "-s", "--noproxy", "*", "http://127.0.0.1:30010/v2/_catalog"))
                    .contains("site/web");
            for (String port : List.of("", ":8080")) {
                String url = "http://" + cluster.network.address("node") + port + "/";
                Slipway.await(
                        url,
                        Duration.ofMinutes(1),
                        () -> Commands.attempt(List.of("curl", "-s", "-m", "20", "--noproxy", "*", url), "", Map.of())
                                        .out()
                                        .contains("a copied folder")
                                ? true
                                : null);
            }
        }
    }
}
