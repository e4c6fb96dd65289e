package io.slipway.definitions.translation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.runtime.text.SourceText;
import io.slipway.yaml.YamlReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormTest {
    private static Json yaml(String text) {
        return Definition.ofYaml(YamlReader.read(new SourceText("a.yaml", text)))
                .json();
    }

    private static TranslatedDefinition read(String fields) {
        Json json = yaml("{id: a, " + fields + "}");
        return TranslatedDefinition.of(json, Kind.of(json));
    }

    @Test
    void aWebAppNeedsNoLabel() {
        TranslatedDefinition translated = read("""
                image: web, ports: {http: 8080, admin: 9090}, health: {path: /up, port: admin, grace: 2m}, mem: 0.5Gi,
                hosts: [a.example, b.example], tls: true, env: {DB: {fromSecret: shop/db}}, release: {timeout: 1h}""");

        assertThat(translated.faults()).isEmpty();
        assertThat(translated.release()).isEqualTo(yaml("timeout: 3600"));
        assertThat(translated.json()).isEqualTo(yaml("""
                id: a
                mem: 512
                networks: [{mode: container/bridge}]
                container:
                  docker: {image: web}
                  portMappings: [{containerPort: 8080, name: http}, {containerPort: 9090, name: admin}]
                healthChecks:
                  - {protocol: MESOS_HTTP, path: /up, portIndex: 1, gracePeriodSeconds: 120, intervalSeconds: 5, timeoutSeconds: 5,
                     maxConsecutiveFailures: 6, delaySeconds: 0}
                env: {DB: {secret: shop/db}}
                secrets: {shop/db: {source: shop/db}}
                labels: {HAPROXY_0_GROUP: external, HAPROXY_0_PORT: 0, HAPROXY_0_VHOST: "a.example,b.example", HAPROXY_0_REDIRECT_TO_HTTPS: true}
                """));
        assertThat(translated.origin("/container/portMappings(1)/name")).isEqualTo("/ports");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports: [0, 10001]                                    | ports: [0, 10001]
            ports: {http: 0}                                     | portDefinitions: [{port: 0, name: http}]
            volumes: ['a:b']                                     | container: {type: MESOS, volumes: [{containerPath: b, mode: RW, named: {name: a}}]}
            image: b, volumes: ['a:/b:ro,1Gi']                   | container: {docker: {image: b}, volumes: [{containerPath: /b, mode: RO, named: {name: a, size: 1024}}]}
            run: {volumes: ['a:b:shared']}                       | run: {volumes: [{containerPath: b, mode: RW, named: {name: a, shared: true}}]}
            containers: [{name: c, volumeMounts: ['a:b']}] | containers: [{name: c, volumeMounts: [{name: a,mountPath: b,readOnly: false}]}],volumes: [{name: a,named: {name: a}}]
            image: b, container: {docker: {image: b}}            | container: {docker: {image: b}}
            image: b, container: {volumes: [{hostPath: /a}]}     | container: {volumes: [{hostPath: /a}], docker: {image: b}}
            hosts: a, labels: {HAPROXY_GROUP: internal}          | labels: {HAPROXY_GROUP: internal, HAPROXY_0_VHOST: a}
            drainDelay: 1m, jdk: 21, uniqueHosts: True           | labels: {SLIPWAY_DRAIN_DELAY: 60, SLIPWAY_JDK: 21, SLIPWAY_UNIQUE_HOSTS: true}
            env: {mem: 1Gi}, x-base: {a: b}, image: null         | env: {mem: 1Gi}
            run: {image: b, timeoutSeconds: 2h}                  | run: {docker: {image: b}, timeoutSeconds: 7200}
            containers: [{name: a, image: b}]                    | containers: [{name: a, image: {kind: DOCKER, id: b}}]
            groups: [{id: b, apps: [{id: c, image: d}]}]         | groups: [{id: b, apps: [{id: c, container: {docker: {image: d}}}]}]
            """)
    void translates(String fields, String expected) {
        assertThat(read(fields).faults()).isEmpty();
        assertThat(read(fields).json()).isEqualTo(yaml("{id: a, " + expected + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image: b, container: {docker: {image: c}}            | /image: contradicts /container/docker/image
            health: /a, healthChecks: []                         | /health: contradicts /healthChecks
            health: /a, healthChecks: [{path: /b}]               | /health: contradicts /healthChecks(0)/path
            drainDelay: 5s, labels: {SLIPWAY_DRAIN_DELAY: 6}     | /drainDelay: contradicts
            image: b, port: 80, networks: [{mode: host}]         | /port: on the host's network
            image: b, port: 80, ports: {a: 81}                   | /port: cannot be used together
            image: b, port: 80000, hosts: a                      | /port: got 80000
            image: b, ports: [80], hosts: a                      | /ports: a list means
            image: b, hosts: a                                   | /hosts: needs the port
            cmd: serve, ports: {a: 8080}                         | /ports: a program without an image
            image: "b ", port: 80                                | /image: got "b ", expected the name
            image: b, port: "80"                                 | /port: got "80", expected a whole number; remove the quotes
            tls: true                                            | /tls: needs hosts
            hosts: "https://a", tls: true                        | /hosts: got "https://a"
            health: {pth: /a}                                    | /health/pth: unknown field; did you mean 'path'?
            health: {port: admin}                                | /health/port: got 'admin'
            health: {interval: 500ms}                            | /health/interval: got "500ms"
            release: {stratgy: canary}                           | /release/stratgy: unknown field
            apps: [{id: b, release: {}}]                         | /apps(0)/release: a file has one release
            """)
    void refuses(String fields, String message) {
        assertThat(read(fields).isTranslated()).isFalse();
        assertThat(read(fields).faults())
                .map(Fault::inWords)
                .singleElement()
                .asString()
                .startsWith(message);
    }

    @Test
    void aPortWithoutAnImageAndAReleaseThatIsNoObjectAreRefused() {
        assertThat(read("cmd: serve, port: 8080, release: v1").faults())
                .hasSize(2)
                .allMatch(Fault::preventsTranslation);
        assertThat(read("cmd: serve, port: null, release: null").faults()).isEmpty();
    }

    @Test
    void aValueOfAnyTypeInAnyFieldIsAFaultOrIsTranslated() {
        Json full = read("image: b, port: 80, health: /, hosts: a, tls: true, env: {A: {fromSecret: b}}")
                .written();
        for (Kind kind : Kind.values()) {
            for (String name : kind.shape().fields().keySet()) {
                for (Json value : Json.parse(
                                "[null, 1, \"a\", true, [], {}, [null], [1], [[]], [{}], {\"a\":null}, {\"a\":[]}]")
                        .items()) {
                    TranslatedDefinition translated = TranslatedDefinition.of(full.with(name, value), kind);
                    assertThat(translated.json().get("hosts").isMissing()
                                    || !translated.faults().isEmpty())
                            .as("%s %s", name, value)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void edgeReachesThePortOfTheHostsAndTheImageLearnsIt() {
        assertThat(read("hosts: a, containers: [{name: a}, {name: b, endpoints: [{name: http, containerPort: 80}]}]")
                        .json()
                        .toString())
                .contains("\"hostPort\":0");
        assertThat(read("hosts: a, image: b, port: 80, networks: [{mode: container, name: n}]")
                        .json()
                        .toString())
                .contains("\"hostPort\":0", "\"PORT\":\"80\"");
        assertThat(read("hosts: a, containers: [{name: a}]").isTranslated()).isFalse();
        assertThat(read("image: b, port: 80, env: {PORT: ':80'}")
                        .json()
                        .at("env", "PORT")
                        .text())
                .contains(":80");
    }

    @Test
    void backupStandsForLabels() {
        TranslatedDefinition translated = read("backup: {before: dump, only: [a, b/c], pause: 1m, off: false}");
        assertThat(translated.faults()).isEmpty();
        assertThat(translated.json())
                .isEqualTo(
                        yaml(
                                "{id: a, labels: {SLIPWAY_BACKUP_BEFORE: dump, SLIPWAY_BACKUP_ONLY: 'a,b/c', SLIPWAY_BACKUP_PAUSE: 60, SLIPWAY_BACKUP_OFF: false}}"));
        assertThat(read("backup: {only: [a, ../b]}").faults()).hasSize(1);
        assertThat(read("backup: {exclude: /a}").faults()).hasSize(1);
        assertThat(read("backup: {befor: a}").faults()).hasSize(1);
    }
}
