package io.slipway.compose.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.runtime.text.SourceText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ports on a cluster whose short names lead to all ports. */
class NetworkingTest {
    @TempDir
    Path folder;

    private Notes notes = new Notes();
    private List<Json> present = List.of();
    private boolean local;
    private boolean confined;

    /** Each call is the next deployment of the project. */
    private Translation deploy(boolean allPorts, String services) {
        notes = new Notes();
        SourceText text = new SourceText("c.yaml", "services:\n" + services.indent(2) + "volumes: {data: }");
        Translation translation = Translation.of(
                Project.read(new Project.Sources(List.of(text), folder, List.of(), Map.of(), List.of()), notes),
                new Cluster(local, confined, present, GroupVolumes.NONE, allPorts),
                notes);
        present = translation.group().get("apps").items();
        return translation;
    }

    private String app(boolean allPorts, String fields) {
        return deploy(allPorts, "a: {image: nginx, " + fields + "}")
                .group()
                .toString()
                .replace("\"", "");
    }

    @Test
    void aTeamLearnsThatAFreePortIsNotOpenToOthers() {
        confined = true;
        deploy(true, "a: {image: nginx, mem_limit: 64m, ports: ['81']}");

        assertThat(notes.lines()).singleElement().asString().contains("only for this team", "--with OUTSIDE --port 81");
    }

    @Test
    void aPortThatIsOpenStaysSoWhenItGetsAHost() {
        app(true, "ports: ['3000:3000']");

        assertThat(app(true, "ports: ['3000:3000'], x-slipway: {hosts: [a.test]}"))
                .contains("HAPROXY_0_PORT:3000", "HAPROXY_0_VHOST:a.test");
    }

    @Test
    void aLoginGoesOnWithThePortsAtEdgeAndIsLeftOutOnLoopback() {
        String fields = "ports: ['3000:3000'], x-slipway: {login: {fromSecret: a/key}}";
        assertThat(app(true, fields)).contains("HAPROXY_0_GROUP:external", "login:{fromSecret:a/key}");

        local = true;
        assertThat(app(true, fields)).doesNotContain("login");
        assertThat(notes.lines()).anyMatch(line -> line.contains("'login' has no effect"));
    }

    @Test
    void guessesNoPortsAndOpensNone() {
        deploy(true, "db: {image: redis, expose: ['7000-7999']}\nworker: {image: i, environment: {URL: 'db:7001'}}");

        assertThat(present)
                .hasSize(2)
                .allSatisfy(app -> assertThat(app.toString()).contains("\"portMappings\":[]", "SLIPWAY_ALL_PORTS"));
        assertThat(notes.lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports: ['127.0.0.1:81:81', '8080:82']              | HAPROXY_0_PORT:8080                   | containerPort:81
            ports: ['127.0.0.1::81']                           | portMappings:[]                       | HAPROXY
            ports: ['81']                                      | containerPort:81,hostPort:0           | PUBLIC
            ports: ['514:5140/udp']                            | value:0.0.0.0:514:5140/udp            | HAPROXY
            ports: ['514:514', '514:514/udp']                  | value:0.0.0.0:514:514/tcp             | HAPROXY
            ports: ['31500:53', '31500:53/udp']                | hostPort:31500,protocol:udp,tcp       | publish
            ports: [{target: 21, published: 21, mode: host}]   | labels:{SLIPWAY_PUBLIC:true}          | HAPROXY
            ports: ['514:514/udp']                             | constraints:[[hostname,UNIQUE]]       | HAPROXY
            ports: ['80:80', '443:443', '443:443/udp']         | HAPROXY_1_TLS_PASSTHROUGH:true        | publish
            ports: ['25:25', '993:993']                        | value:0.0.0.0:993:993/tcp             | HAPROXY
            ports: ['8080:80', '514:514/udp']                  | HAPROXY_0_PORT:8080                   | 80/tcp
            x-slipway: {labels: {HAPROXY_0_VHOST: a.example}}  | containerPort:80,hostPort:0           | PUBLIC
            x-slipway: {shareWith: [lab, bank]}                | SLIPWAY_SHARE:lab,bank                | shareWith
            """)
    void translates(String fields, String has, String lacks) {
        assertThat(app(true, fields)).contains(has).doesNotContain(lacks);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports: ['443:80']                   | edge ends TLS there
            ports: ['53:53/udp']                | belongs to the cluster's name server
            ports: ['514:514/udp'], scale: 3    | can only use 2
            ports: ['31500:1', '31500:2/udp']   | the same port of the container
            """)
    void refusesAPortThatANodeCannotGive(String fields, String reason) {
        assertThatThrownBy(() -> app(true, fields)).hasMessageContainingAll("c.yaml:2", reason);
    }

    @Test
    void theFirstDeploymentOnTheNetworkClosesPortsAndKeepsVolumes() {
        String services = "db: {image: mysql, volumes: ['data:/var/lib/mysql']}";
        assertThat(deploy(false, services).unpublished())
                .containsExactly(new UnpublishedPort("/shop/db", 0, 3306, "tcp"));
        Json volumes = present.get(0).at("container", "volumes");

        assertThat(deploy(true, services).unpublished()).isEmpty();
        assertThat(present.get(0).at("container", "volumes")).isEqualTo(volumes);
    }

    @Test
    void aServiceIsNotRestartedForTheNetworkIfThatGainsNothing() {
        local = true;
        String onLaptop = app(false, "expose: [81]");
        assertThat(app(true, "expose: [81]")).isEqualTo(onLaptop);
    }

    @Test
    void whatEdgeServesStaysThereUntilTheFileSaysOtherwise() {
        String ports = "ports: ['80:80', '443:443', '514:514', '514:514/udp']";
        assertThat(app(false, "ports: ['80:80', '514:514'], expose: [443]")).doesNotContain("PASSTHROUGH", "publish");
        assertThat(app(true, ports)).contains("HAPROXY_2_PORT:514", "514/udp").doesNotContain("PASSTHROUGH");
        assertThat(PublishedPort.openedByEngine(present.get(0))).containsExactly("NODE:514/udp");
        assertThat(app(true, "ports: ['80:80', {target: 443, published: 443, app_protocol: https}]"))
                .contains("PASSTHROUGH");
    }
}
