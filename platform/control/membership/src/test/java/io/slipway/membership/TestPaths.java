package io.slipway.membership;

import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.http.paths.Route;
import java.util.List;

/** Paths with every rule for followers, as the components of a master define them. */
final class TestPaths {
    private static final Component PATHS = Component.of(
                    "all", "/", "/v2", "/ping", "/metrics", "/mesos", "/login", "/acs")
            .spelled(path -> path.replace("/mesos/master/", "/mesos/"))
            .passes(rule("", "/", Follower.HERE))
            .passes(rule("", "/ping|metrics/**", Follower.HERE))
            .passes(rule("", "/v2/events", Follower.FOUND))
            .passes(rule("GET", "/v2/apps/**", Follower.READ))
            .passes(rule("", "/mesos/health|version", Follower.HERE))
            .passes(rule("", "/mesos/api/v1/scheduler|agent", Follower.REDIRECT))
            .passes(rule("POST", "/login", Follower.LOGIN))
            .passes(rule("POST", "/acs/api/v1/auth/login", Follower.LOGIN))
            .passes(rule("", "/login", Follower.HERE));

    static final PathTable ALL = new PathTable(List.of(PATHS, PATHS.alias("alias", "/service/marathon")));

    private TestPaths() {}

    private static Route.Builder rule(String methods, String path, Follower follower) {
        return Route.passed(methods, path, Need.VIEW, "").follower(follower);
    }
}
