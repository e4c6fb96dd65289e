package io.slipway.definitions.translation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.runtime.text.SourceText;
import io.slipway.yaml.YamlReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortAccessTest {
    private static TranslatedDefinition read(String fields) {
        String text = "{id: a, cmd: c, "
                + fields.replace("LOGIN", "login: {fromSecret: a/key}").replace("ALL", "HAPROXY_GROUP: external") + "}";
        Json json = Definition.ofYaml(YamlReader.read(
                        new SourceText("a.yaml", fields.contains("containers") ? text.replace("cmd: c, ", "") : text)))
                .json();
        return TranslatedDefinition.of(json, Kind.of(json));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: h, LOGIN                                                            | 0_LOGIN=a/key
            hosts: h, ports: {a: 0, b: 0}, allow: [10.0.0.0/8, '2001:db8::/32']        | 0_ACL=10.0.0.0/8,2001:db8::/32
            ports: {a: 0, b: 0}, labels: {ALL}, allow: 10.0.0.1 10.0.0.2               | 0_ACL=10.0.0.1,10.0.0.2 1_ACL=10.0.0.1,10.0.0.2
            labels: {ALL}, LOGIN                                                       | 0_LOGIN=a/key
            hosts: h, ports: {a: 0, b: 0}, labels: {ALL, HAPROXY_1_MODE: http}, LOGIN  | 0_LOGIN=a/key 1_LOGIN=a/key
            hosts: h, ports: {a: 0, b: 0}, labels: {ALL, HAPROXY_1_MODE: tcp}, LOGIN   | 0_LOGIN=a/key
            hosts: h, containers: [{name: c, endpoints: [{name: e}]}], LOGIN           | 0_LOGIN=a/key
            """)
    void protectsEachPortAtEdge(String fields, String expected) {
        TranslatedDefinition translated = read(fields);

        assertThat(translated.faults()).noneMatch(Fault::preventsTranslation);
        assertThat(translated.json().get("labels").fields().entrySet().stream()
                        .filter(label -> label.getKey().matches(".*_(LOGIN|ACL)"))
                        .map(label -> label.getKey().replaceAll("HAPROXY_|BACKEND_NETWORK_ALLOWED_", "") + "="
                                + label.getValue().text("")))
                .containsExactlyInAnyOrder(expected.split(" "));
        assertThat(translated.json().at("secrets", "a/key", "source").text().isPresent())
                .isEqualTo(fields.contains("LOGIN"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: h, allow: []                                                              | is empty
            hosts: h, allow: [10.0.0.0/33]                                                   | got '10.0.0.0/33'
            hosts: h, allow: office                                                          | got 'office'
            hosts: h, login: 'ann:secret'                                                    | expected
            hosts: h, login: {secret: a}                                                     | fromSecret
            hosts: h, ports: {a: 0, b: 0}, labels: {ALL}, LOGIN                              | set the label HAPROXY_1_MODE
            hosts: h, labels: {HAPROXY_0_TLS_PASSTHROUGH: 'true'}, LOGIN                     | is for HTTP
            labels: {ALL, HAPROXY_0_MODE: tcp}, LOGIN                                        | is for HTTP
            hosts: h, portDefinitions: [{labels: {SLIPWAY_PUBLIC: 'true'}}], allow: 10.0.0.1 | published at its node
            """)
    void neverLeavesAPortOpenByMistake(String fields, String error) {
        TranslatedDefinition translated = read(fields);

        assertThat(translated.faults())
                .filteredOn(Fault::preventsTranslation)
                .anyMatch(fault -> fault.text().contains(error));
    }
}
