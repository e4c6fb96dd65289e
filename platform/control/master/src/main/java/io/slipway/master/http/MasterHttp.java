package io.slipway.master.http;

import io.slipway.http.HttpHandler;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.runtime.id.Ids;
import java.util.regex.Pattern;

/** The master's HTTP API; to be mounted below {@code /mesos}. */
public final class MasterHttp {
    /** Mesos serves its paths also below {@code /master}, and its pages also with the suffix {@code .json}. */
    private static final Pattern OTHER_SPELLING = Pattern.compile("(?<=^/mesos)/master(?=/)|\\.json\\z");

    /** Its paths, including those of {@link AgentSessions}. */
    public static final Component COMPONENT = Component.of("master", "/mesos")
            .spelled(path -> OTHER_SPELLING.matcher(path).replaceAll(""))
            .passes(Route.passed("", "/mesos/api/v1/agent", Need.NODE, "where agents join")
                    .follower(Follower.REDIRECT))
            .passes(Route.passed("POST", "/mesos/api/v1", Need.CALL, "operator calls: GET_* read, the rest change")
                    .shows(Shows.MESOS_TASKS))
            .passes(Route.passed("POST", "/mesos/api/v1/scheduler", Need.DEVELOP, "where frameworks subscribe")
                    .follower(Follower.REDIRECT))
            .passes(Route.passed("POST", "/mesos/teardown", Need.DEVELOP, "ending a framework"))
            .passes(Route.passed("POST DELETE", "/mesos/quota/**", Need.OPERATE, "quotas of roles"))
            .passes(Route.passed("PUT", "/mesos/weights", Need.OPERATE, "weights of roles"))
            .passes(Route.passed("POST", "/mesos/maintenance/schedule", Need.OPERATE, "planning maintenance"))
            .passes(Route.passed("POST", "/mesos/machine/down|up", Need.OPERATE, "starting and ending maintenance"))
            .passes(Route.passed(
                    "POST",
                    "/mesos/reserve|unreserve|create-volumes|destroy-volumes",
                    Need.OPERATE,
                    "reservations and volumes"))
            .passes(Route.passed("GET", "/mesos/files/**", Need.OPERATE, "the log of the leading master"))
            .passes(Route.passed("GET", "/mesos/health|version|flags", Need.VIEW, "this master")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos/state|frameworks|tasks", Need.VIEW, "frameworks and tasks")
                    .shows(Shows.MESOS_TASKS))
            .passes(Route.passed(
                            "GET",
                            "/mesos/state-summary|slaves|roles|shares|allocation|redirect|quota|weights",
                            Need.VIEW,
                            "agents and roles")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos/maintenance/schedule|status", Need.VIEW, "planned maintenance")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos/metrics/snapshot", Need.VIEW, "the metrics of the master")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos/system/stats", Need.VIEW, "the load of the master's machine")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos/**", Need.VIEW, "the rest of the master's state"))
            .measured(
                    "/mesos",
                    "/mesos/state",
                    "/mesos/master/state",
                    "/mesos/state-summary",
                    "/mesos/master/state-summary",
                    "/mesos/slaves",
                    "/mesos/tasks",
                    "/mesos/metrics/snapshot",
                    "/mesos/api/v1",
                    "/mesos/api/v1/scheduler",
                    "/mesos/api/v1/agent");

    private MasterHttp() {}

    /** Creates the handler. */
    public static HttpHandler handler(MasterAccess access, Endpoint endpoint, Ids ids) {
        Router router = new Router();
        Answers answers = new Answers();
        new ReadingApi(access, endpoint, answers).register(router);
        new OperatorApi(access, endpoint, answers).register(router);
        new SchedulerApi(access, endpoint, ids).register(router);
        COMPONENT.requirePermissions("/mesos", router);
        return router;
    }
}
