package io.slipway.compose.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.runtime.text.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TranslationTest {
    private static final Target LAPTOP = new Cluster(true, false);
    private static final Target INSTALLED = new Cluster(false, false);
    private static final Target TEAM = new Cluster(false, true);

    @TempDir
    Path folder;

    private final Notes notes = new Notes();

    private record Cluster(boolean isLocal, boolean isConfined) implements Target {
        @Override
        public String group() {
            return "/shop";
        }

        @Override
        public boolean mayListenAt(int port) {
            return port >= 1024;
        }

        @Override
        public Optional<Edge> edge() {
            return Optional.of(new Edge("external", 80, 443, List.of("shop.example")));
        }

        @Override
        public Optional<String> sharedNode() {
            return Optional.of("node-1");
        }

        @Override
        public ImageFacts image(Build build) {
            return new ImageFacts(build.repository() + ":built", build.ports(), List.of());
        }

        @Override
        public ImageFacts image(String name) {
            return ImageFacts.byName(name);
        }

        @Override
        public String secret(String path, String value) {
            return path;
        }
    }

    private Translation translate(Target target, String services) {
        SourceText text = new SourceText(
                "c.yaml", "services:\n" + services.indent(2) + "volumes: {data: }\nsecrets: {pw: {environment: PW}}");
        return Translation.of(
                Project.read(
                        new Project.Sources(List.of(text), folder, List.of(), Map.of("PW", "sesame"), List.of()),
                        notes),
                target,
                notes);
    }

    private List<Json> apps(Target target, String services) {
        return translate(target, services).group().get("apps").items();
    }

    /** The app of a service with an image and these fields. */
    private String app(Target target, String fields) {
        return plain(apps(target, "a: {image: i, " + fields + "}").get(0));
    }

    private static String plain(Json json) {
        return json.toString().replace("\"", "");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    @Test
    void aServiceThatOthersWaitToEndIsAJobOfTheRelease() {
        Json group = translate(LAPTOP, """
                api: {build: ., image: mine, depends_on: {migrate: {condition: service_completed_successfully}}}
                migrate: {image: "mine:latest", depends_on: [My_DB], restart: "no"}
                My_DB: {image: postgres, container_name: pg}
                """).group();

        assertThat(plain(group.get("releaseJobs")))
                .contains("image:shop/api:built", "dependencies:[/shop/my-db],before:[/shop/api]");
        assertThat(plain(group.get("apps")))
                .contains("SLIPWAY_SHORT_NAMES:my_db,pg")
                .doesNotContain("migrate");
        assertThat(notes.lines()).isEmpty();
    }

    @Test
    void findsThePortsThatServicesCallEachOtherAt() throws IOException {
        write("api/Dockerfile", "FROM redis:7\nEXPOSE 7001");
        write("nginx.conf", "proxy_pass http://api; server api:7002; server other-api:7999;");
        Json api = apps(INSTALLED, """
                api: {build: api, expose: [7000]}
                web:
                  image: i
                  volumes: ["./nginx.conf:/n.conf:ro"]
                  environment: {A_HOST: api, A_PORT: 7003, URL: "db://api:1234@api:7004/x"}
                """).get(0);

        assertThat(api.at("container", "portMappings").items())
                .map(port -> (int) port.get("containerPort").number(0))
                .containsExactlyInAnyOrder(80, 6379, 7000, 7001, 7002, 7003, 7004);
        assertThat(notes.lines()).singleElement().asString().startsWith("c.yaml:3: no port of 'web' is known");
    }

    @Test
    void publishesAtLocalhostOrAtEdge() {
        String ports = "ports: ['8080:80', '80:81', '127.0.0.1:5432:5432']";

        assertThat(app(LAPTOP, ports)).contains("VIP_0:127.0.0.1:8080", "key:publish,value:127.0.0.1:80:81/tcp");
        assertThat(app(LAPTOP, "scale: 2, ports: ['81:80']")).contains("VIP_0:127.0.0.1:8081");
        assertThat(app(INSTALLED, ports))
                .contains("HAPROXY_0_PORT:8080", "HAPROXY_0_MODE:http", "HAPROXY_1_VHOST:shop.example")
                .doesNotContain("HAPROXY_2", "HAPROXY_GROUP");
    }

    @Test
    void mountsFoldersOnALaptopAndCopiesThemToACluster() throws IOException {
        write("src/main.js", "code");
        write("src/.env", "private");
        write("src/node_modules/big.js", "covered");
        String volumes = "volumes: ['./src:/app', /app/node_modules, './new:/data']";

        assertThat(app(LAPTOP, volumes))
                .contains(
                        "hostPath:" + folder.resolve("src"),
                        "key:volume,value:/app/node_modules",
                        "minimumHealthCapacity:0");
        assertThat(app(TEAM, volumes))
                .contains(
                        "files:[{path:/app/main.js,content:code}]",
                        "volumes:[{containerPath:/data,mode:RW,persistent:{size:256}}]");
        write("src/large", "x".repeat(2 << 20));
        assertThatThrownBy(() -> app(TEAM, volumes)).hasMessageContainingAll("c.yaml:2", "cannot be copied");
        assertThat(app(TEAM, "build: src, " + volumes)).doesNotContain("files");
    }

    @Test
    void servicesThatShareAVolumeShareANode() {
        assertThat(apps(INSTALLED, "a: {image: i, volumes: ['data:/a']}\nb: {image: i, volumes: ['data:/b:ro']}"))
                .hasSize(2)
                .allSatisfy(app -> assertThat(plain(app)).contains("name:shop_data", "[[hostname,IS,node-1]]"));
    }

    @Test
    void limitsStayWithinTheBaselinePolicy() {
        assertThat(app(INSTALLED, "cpus: 2")).contains("resourceLimits:{cpus:2,mem:unlimited},mem:256");
        assertThat(app(TEAM, "cpus: 2")).contains("mem:1024},mem:256");
        assertThat(app(TEAM, "mem_limit: 1.5G, mem_reservation: 64m")).contains("mem:1536},mem:384");
        assertThat(app(TEAM, "mem_limit: 67108864")).contains("mem:64},mem:64");
    }

    @Test
    void translatesCommandsChecksSecretsAndItsOwnExtension() {
        assertThat(app(
                        LAPTOP,
                        "entrypoint: sh -c, command: [a b], healthcheck: {test: [CMD, t, a b], interval: 1m30s},"
                                + " secrets: [{source: pw, mode: 0400}], x-slipway: {labels: {A: 1}}"))
                .contains("key:entrypoint,value:sh", "args:[-c,a b]", "exec t 'a b'", "intervalSeconds:90", ",A:1}")
                .contains("{path:/run/secrets/pw,mode:0400,secret:pw}", "source:shop/pw")
                .doesNotContain("sesame");
    }

    @Test
    void namesWhatItCannotHonourWithItsLine() {
        Translation translation = translate(LAPTOP, """
                a:
                  image: i
                  enviroment: {}
                  deploy:
                    rollback_config: {}
                  networks:
                    default: {ipv4_address: 192.0.2.2}
                  user: $WHO
                  cap_add: [NET_ADMIN]
                """);

        assertThat(String.join("\n", notes.lines()))
                .hasLineCount(4)
                .contains(
                        ":4: 'enviroment'",
                        "'environment'",
                        ":6: 'rollback_config'",
                        ":8: 'ipv4_address'",
                        ":9: the variable WHO");
        assertThat(translation.place("/apps(0)/container/docker/parameters(0)/key"))
                .hasToString("c.yaml:10");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "depends_on: [a] | form a circle",
                "depends_on: [b] | no service 'b'",
                "extends: a | extend each other",
                "volumes: ['b:/b'] | not in the file's 'volumes'",
                "ports: [70000] | from 1 to 65535",
                "volumes: [{type: bind, source: a, target: /a, bind: {create_host_path: false}}] | does not exist",
                "ports: 80 | expected a list",
                "mem_limit: much | not a size",
                "user: '${U:?who}' | U needs a value (who)",
                "env_file: none | does not exist",
                "network_mode: 'service:b' | are a pod"
            })
    void refusesWithTheLine(String fields, String cause) {
        assertThatThrownBy(() -> app(LAPTOP, fields))
                .hasMessageStartingWith("c.yaml:2: ")
                .hasMessageContaining(cause);
    }
}
