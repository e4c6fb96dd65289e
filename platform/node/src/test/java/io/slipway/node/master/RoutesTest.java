package io.slipway.node.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.exec.ExecSessions;
import io.slipway.agent.http.AgentApi;
import io.slipway.agent.http.DcosMetrics;
import io.slipway.agent.http.FilesApi;
import io.slipway.agent.http.ImagesApi;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.ServedPath;
import io.slipway.master.health.ClusterHealth;
import io.slipway.master.health.HealthApi;
import io.slipway.master.http.Endpoint;
import io.slipway.master.http.MasterAccess;
import io.slipway.master.http.MasterHttp;
import io.slipway.membership.MesosPaths;
import io.slipway.packages.bundle.BundleCopies;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.packages.http.CosmosHandler;
import io.slipway.packages.install.Managers;
import io.slipway.packages.install.Removal;
import io.slipway.packages.install.Services;
import io.slipway.packages.repository.Repositories;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.http.MarathonApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Every route of the front door has a row in the path table, so that none is open or closed by accident. */
class RoutesTest {
    @Test
    void everyRouteHasARowInThePathTable() {
        List<String> routes = new ArrayList<>();
        add(routes, "/mesos", ((Router) master()).routes());
        add(routes, "/system/health/v1", new HealthApi((ClusterHealth) null, "0").routes());
        add(routes, "/agent/S1", agent().routes());
        add(routes, "", packages().routes());

        assertThat(routes).hasSizeGreaterThan(60);
        assertThat(routes.stream().filter(route -> !isKnown(route)))
                .as("routes that nobody is let to")
                .isEmpty();
    }

    /** Below {@code /service} only the scheduler is reached; the packages' own path there is served inside only. */
    private static boolean isKnown(String route) {
        String[] parts = route.split(" ");
        String path = parts[1].replaceAll("\\{[^}]*}", "x");
        return path.startsWith("/service/") || Components.PATHS.knows(parts[0], path.equals("//") ? "/" : path);
    }

    private static void add(List<String> to, String prefix, List<String> routes) {
        routes.forEach(route -> {
            String[] parts = route.split(" ");
            to.add(parts[0] + " " + prefix + parts[1]);
        });
    }

    private static HttpHandler master() {
        Endpoint endpoint = new Endpoint("c", "h", 1, "0", Map.of());
        return MasterHttp.handler((MasterAccess) null, endpoint, Ids.secure());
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

    private static CosmosHandler packages() {
        BundleStore bundles = new BundleStore(Path.of("none"), Clock.system());
        return new CosmosHandler(
                (Repositories) null,
                (Services) null,
                (Removal) null,
                (Managers) null,
                new CosmosHandler.Reading(
                        Runnable::run, Runnable::run, Duration.ofSeconds(1), "http://127.0.0.1:1/%s", Clock.system()),
                new CosmosHandler.Bundles(bundles, new BundleCopies("m1", bundles, List::of), Runnable::run),
                new Metrics());
    }

    @Test
    void componentsDefineOnlyPathsBelowTheirPrefixes() {
        List<String> foreign = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (Wiring wiring : Components.ALL) {
            Component component = wiring.component();
            component.paths().stream()
                    .map(ServedPath::path)
                    .filter(path -> component.prefixes().stream().noneMatch(prefix -> isAtOrBelow(path, prefix)))
                    .forEach(foreign::add);
            component.prefixes().stream()
                    .filter(prefix -> !component.equals(MarathonApi.SERVICE))
                    .filter(prefix -> component.paths().stream().noneMatch(row -> isAtOrBelow(row.path(), prefix)))
                    .forEach(silent::add);
        }

        assertThat(foreign).as("paths that another component is asked for").isEmpty();
        assertThat(silent).as("prefixes that are for admins only").isEmpty();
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
