package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.codes.Warning;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LabelWarningsTest {
    private static List<String> warnings(String name, String value) {
        return Warning.messages(LabelWarnings.of(AppDefinition.of(PathId.absolute("/a"))
                .portDefinitions(List.of(new PortDefinition(0, "tcp", null, Map.of())))
                .labels(Map.of(name, value))
                .build()));
    }

    @ParameterizedTest
    @CsvSource({
        "SLIPWAY_UNIQUE_HOSTS,True,expected true or false",
        "SLIPWAY_DRAIN_DELAY,30s,expected whole seconds up to 99999",
        "SLIPWAY_UNIQE_HOSTS,true,did you mean SLIPWAY_UNIQUE_HOSTS?",
        "slipway_jdk,17,did you mean SLIPWAY_JDK?",
        "SLIPWAY_NAMES,db:1,move it to the labels of a port",
        "HA_PROXY_GROUP,external,did you mean HAPROXY_GROUP?",
        "HAPROXY_0_AUTH,a,edge does not serve it",
        "HAPROXY_1_VHOST,a,a port that does not exist"
    })
    void warnsOf(String name, String value, String text) {
        assertThat(warnings(name, value)).singleElement().asString().contains(name + " of /a", text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "owner",
                "HTTP_PROXY",
                "PROXY_GROUP",
                "slipway.example/team",
                "HAPROXY_DEPLOYMENT_COLOUR",
                "SLIPWAY_COMPOSE_VOLUME_a_1_b",
                "HAPROXY_0_STICKY"
            })
    void isSilentAbout(String name) {
        assertThat(warnings(name, "Yes")).isEmpty();
    }
}
