package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceLabelsTest {
    private static Map<String, String> labels(String name, String scheme, String index, String... more) {
        Map<String, String> labels = new HashMap<>(
                Map.of(ServiceLabels.NAME, name, ServiceLabels.SCHEME, scheme, ServiceLabels.PORT_INDEX, index));
        for (int i = 0; i < more.length; i += 2) {
            labels.put(more[i], more[i + 1]);
        }
        return labels;
    }

    @ParameterizedTest
    @CsvSource({
        "web,        http,  0,    web",
        "//team/web/, https, 12,  team/web",
        "web,        ftp,   0,    ''",
        "web,        HTTP,  0,    ''",
        "web,        http,  -1,   ''",
        "web,        http,  1000, ''",
        "web,        http,  '',   ''",
        "/,          http,  0,    ''"
    })
    void nameSchemeAndPortMakeAService(String name, String scheme, String index, String expected) {
        assertThat(ServiceLabels.name(labels(name, scheme, index))).isEqualTo(expected);
    }

    @Test
    void pathsAreShortenedAndLoginIsRequiredUnlessLabelsSayOtherwise() {
        assertThat(ServiceLabels.of(labels("a", "https", "2")))
                .contains(new ServiceLabels("a", "https", 2, true, false, false));
        assertThat(ServiceLabels.of(labels("a", "http", "0", ServiceLabels.REWRITE, "False")))
                .contains(new ServiceLabels("a", "http", 0, false, false, false));
        assertThat(ServiceLabels.of(labels("a", "http", "0", ServiceLabels.LOGIN, "own", ServiceLabels.STICKY, "TRUE")))
                .contains(new ServiceLabels("a", "http", 0, true, true, true));
        assertThat(ServiceLabels.of(Map.of())).isEmpty();
    }

    private static AppDefinition named(String id, Instant since) {
        return AppDefinition.of(PathId.absolute(id))
                .versionInfo(VersionInfo.at(Instant.EPOCH).withServiceNameSince(since))
                .build();
    }

    @Test
    void theAppThatHasHadANameLongestIsFirst() {
        AppDefinition unknown = AppDefinition.of(PathId.absolute("/z")).build();
        AppDefinition early = named("/y", Instant.EPOCH);
        AppDefinition lateA = named("/a", Instant.EPOCH.plusSeconds(1));
        AppDefinition lateB = named("/b", Instant.EPOCH.plusSeconds(1));

        assertThat(Stream.of(lateB, early, lateA, unknown).sorted(ServiceLabels.FIRST))
                .containsExactly(unknown, early, lateA, lateB);
    }
}
