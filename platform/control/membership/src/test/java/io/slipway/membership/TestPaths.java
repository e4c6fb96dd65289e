package io.slipway.membership;

import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.PathTable;
import java.util.List;

/** Paths with every rule for followers, as the components of a master define them. */
final class TestPaths {
    static final PathTable ALL = new PathTable(List.of(
            Component.of("apps", "/v2", "/ping")
                    .followers("", "/|/ping|/metrics(/.*)?", Follower.HERE)
                    .followers("", "/v2/events", Follower.FOUND)
                    .followers("GET HEAD", "/v2/apps(/.*)?", Follower.READ),
            Component.of("mesos", "/mesos")
                    .followers("", "/mesos(/master)?/(health|version)", Follower.HERE)
                    .followers("", "/mesos(/master)?/api/v1/(scheduler|agent)", Follower.REDIRECT),
            Component.of("auth", "/login", "/acs")
                    .followers("POST", "/login|/acs/api/v1/auth/login", Follower.LOGIN)
                    .followers("", "/login", Follower.HERE)));

    private TestPaths() {}
}
