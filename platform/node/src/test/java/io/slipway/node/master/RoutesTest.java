package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.slipway.agent.exec.ExecSessions;
import io.slipway.agent.http.AgentApi;
import io.slipway.agent.http.DcosMetrics;
import io.slipway.agent.http.FilesApi;
import io.slipway.agent.http.ImagesApi;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.frontdoor.AgentsApi;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.membership.MesosPaths;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Every route of the front door has a row in the path table, so that none is open or closed by accident. */
class RoutesTest {
    @Test
    void everyRouteOfAgentsHasAPermissionAtTheFrontDoor() {
        Router agent = agent();

        assertThat(agent.routes().keys()).hasSizeGreaterThan(10);
        assertThatCode(() -> AgentsApi.COMPONENT.requirePermissions("/agent/S1", agent))
                .doesNotThrowAnyException();
    }

    private static Router agent() {
        FilesApi files = new FilesApi((Sandboxes) null, null, () -> null);
        return (Router) new AgentApi(
                        () -> null,
                        files,
                        new ExecSessions(null, Ids.secure()),
                        Runnable::run,
                        Clock.system(),
                        new Metrics())
                .handler(List.of(
                        new DcosMetrics(null, null, null, null, null)::register,
                        new ImagesApi(Optional.empty())::register));
    }

    @Test
    void componentsDefineOnlyPathsBelowTheirPrefixes() {
        for (Component component : Components.PATHS.components()) {
            assertThat(component.routes())
                    .as(component.name())
                    .isNotEmpty()
                    .allMatch(route -> component.owns(
                            component.base() + route.template().text().replaceAll("\\|[^/]+", "")));
        }
    }

    @Test
    void noPrefixHidesAnother() {
        List<String> prefixes = Components.ALL.stream()
                .flatMap(wiring -> wiring.component().prefixes().stream())
                .toList();

        assertThat(prefixes).doesNotHaveDuplicates().hasSizeGreaterThan(20);
        for (int i = 0; i < prefixes.size(); i++) {
            String prefix = prefixes.get(i);
            assertThat(prefixes.subList(i + 1, prefixes.size()))
                    .as("prefixes behind %s", prefix)
                    .noneMatch(later -> isAtOrBelow(later, prefix));
        }
    }

    private static boolean isAtOrBelow(String path, String prefix) {
        return path.equals(prefix) || (prefix.length() > 1 && path.startsWith(prefix + "/"));
    }

    @Test
    void otherPathsOfAMesosMasterNeedTheSamePermissions() {
        HttpRequest subscribe =
                MesosPaths.canonical(HttpRequest.of("POST", "/api/v1/scheduler", Headers.NONE, new byte[0]));
        assertThat(Components.PATHS.need(subscribe)).isEqualTo(Need.DEVELOP);
        assertThat(Components.PATHS.follower(subscribe)).isEqualTo(Follower.REDIRECT);
        assertThat(Components.PATHS.need(MesosPaths.canonical(HttpRequest.get("/state"))))
                .isEqualTo(Need.VIEW);
        assertThat(Components.PATHS.need(MesosPaths.canonical(HttpRequest.get("/slave/S1/files/read"))))
                .isEqualTo(Need.FILES);
        assertThat(Components.PATHS.follower(MesosPaths.canonical(HttpRequest.get("/master/health"))))
                .isEqualTo(Follower.HERE);
    }
}
