package io.slipway.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefinitionWarningsTest {
    private static java.util.List<String> on(String fields) {
        return DefinitionWarnings.on(Json.parse("{" + fields.replace('\'', '"') + "}"), Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'cmd':'serve --port $PORT0'",
                "'args':['serve','${PORT}']",
                "'cmd':'serve','portDefinitions':[{'port':80}]",
                "'cmd':'serve','ports':[80],'healthChecks':[]",
                "'cmd':'serve','labels':{'DCOS_SERVICE_NAME':'web'}"
            })
    void warnsAboutServicesWithoutHealthChecks(String fields) {
        assertThat(on(fields)).singleElement().asString().contains("no 'health'", "running for 5 s");
        assertThat(on(fields.replace(",'healthChecks':[]", "") + ",'healthChecks':[{}]"))
                .isEmpty();
    }

    @Test
    void doesNotWarnAboutWorkers() {
        assertThat(on("'cmd':'consume'")).isEmpty();
        assertThat(on("'cmd':'consume','portDefinitions':[]")).isEmpty();
    }

    @Test
    void warnsAboutWindowsLineEndings() {
        assertThat(on("'cmd':'sleep 10\\r\\nsleep 20'"))
                .singleElement()
                .asString()
                .contains("carriage returns");
    }
}
