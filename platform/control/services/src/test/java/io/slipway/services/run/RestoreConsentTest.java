package io.slipway.services.run;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.AppView;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreConsentTest {
    private static final String YES = "{\"yes\":true,\"reason\":\"only rows\"}";

    private final Map<PathId, AppView> apps = new HashMap<>();
    private final PathId schema =
            add("/schema", "/db", List.of(new FakeService(new SimulatedTime(), new Random(1), 1).member(0)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {"yes":true,"reason":"only rows"} | true
            200 | {"yes":false,"reason":"chunks"}   | false
            200 | OK                                | false
            404 | {"reason":"unknown"}              | false
            503 | {"reason":"busy"}                 | false
            """)
    void onlyAnExplicitYesCounts(int status, String body, boolean agrees) {
        assertThat(answering(status, body).test(schema)).isEqualTo(agrees);
    }

    @Test
    void aDependencyAnswersForClientsOfTheSameStore() {
        assertThat(answering(200, YES))
                .accepts(add("/sink", "/db", List.of(), PathId.absolute("/removed"), schema))
                .rejects(add("/independent", "/db", List.of()), add("/elsewhere", "/other-db", List.of(), schema));
    }

    @Test
    void soDoesAnAppThatTheClientNeeds() {
        assertThat(answering(200, YES))
                .accepts(needing("/sink", "/db", "/kafka, schema"))
                .rejects(needing("/other", "/db", "/kafka,,not an id"), needing("/elsewhere", "/other-db", "/schema"));
    }

    private PathId needing(String id, String store, String needs) {
        Map<String, String> labels = Map.of("SLIPWAY_BLOCKS_RESTORE", store, "SLIPWAY_NEEDS_APPS", needs);
        return add(AppDefinition.of(PathId.absolute(id)).labels(labels).build(), List.of());
    }

    private RestoreConsent answering(int status, String body) {
        var node = new LoopbackTransport(request -> {
            assertThat(request.path()).isEqualTo("/questions/may-restore");
            return completedFuture(HttpResponse.json(status, body.getBytes(StandardCharsets.UTF_8)));
        });
        return new RestoreConsent(
                id -> completedFuture(Optional.ofNullable(apps.get(id))), new NodeCalls(address -> node));
    }

    private PathId add(String id, String store, List<AppView.Member> members, PathId... dependencies) {
        AppDefinition app = AppDefinition.of(PathId.absolute(id))
                .labels(Map.of("SLIPWAY_BLOCKS_RESTORE", store))
                .dependencies(List.of(dependencies))
                .build();
        return add(app, members);
    }

    private PathId add(AppDefinition app, List<AppView.Member> members) {
        apps.put(app.id(), new AppView(app, List.of(app), members, "", false, Optional.empty(), Optional.empty(), "f"));
        return app.id();
    }
}
