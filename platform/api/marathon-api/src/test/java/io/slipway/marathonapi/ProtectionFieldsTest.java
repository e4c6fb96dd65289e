package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtectionFieldsTest {
    @ParameterizedTest
    @ValueSource(strings = {"'login':{'fromSecret':'a/key'}", "'allow':['10.0.0.0/8']"})
    void theApiDoesNotIgnoreThemForAPublicApp(String field) {
        assertThatThrownBy(() -> read(field + ",'labels':{'HAPROXY_GROUP':'external'}"))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations())
                                .anyMatch(one -> one.message().contains("would leave the app open")));
        assertThat(read(field).unknown()).hasSize(1);
    }

    @Test
    void theApiDoesNotIgnoreVolumes() {
        assertThatThrownBy(() -> read("'volumes':['data:/data']"))
                .isInstanceOfSatisfying(
                        ValidationFailure.class,
                        failure -> assertThat(failure.violations())
                                .anyMatch(one -> one.message().contains("container.volumes")));
        assertThat(read("'volumes':[]").unknown()).hasSize(1);
    }

    private static AppRequests read(String fields) {
        AppRequests requests = new AppRequests();
        byte[] text =
                ("{'id':'/a','cmd':'run'," + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        AppSpecs.apply(requests.app(Json.parse(text), null, AppRequests.Kind.WHOLE), null, false);
        return requests;
    }
}
