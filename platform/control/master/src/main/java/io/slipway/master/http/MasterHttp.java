package io.slipway.master.http;

import io.slipway.http.HttpHandler;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Shows;
import io.slipway.runtime.id.Ids;

/** The master's HTTP API; to be mounted below {@code /mesos}. */
public final class MasterHttp {
    /** Its paths, including those of {@link AgentSessions}. */
    public static final Component COMPONENT = Component.of("master", "/mesos")
            .serves("", "/mesos/api/v1/agent", Need.NODE, "where agents join")
            .serves("", "/mesos/master/api/v1/agent", Need.NODE, "where agents join")
            .serves("POST", "/mesos/api/v1", Need.CALL, "operator calls: GET_* read, the rest change")
            .serves("POST", "/mesos/master/api/v1", Need.CALL, "operator calls: GET_* read, the rest change")
            .serves("POST", "/mesos/api/v1/scheduler", Need.DEVELOP, "where frameworks subscribe")
            .serves("POST", "/mesos/master/api/v1/scheduler", Need.DEVELOP, "where frameworks subscribe")
            .serves("POST", "/mesos/teardown", Need.DEVELOP, "ending a framework")
            .serves("POST", "/mesos/master/teardown", Need.DEVELOP, "ending a framework")
            .serves("POST DELETE", "/mesos/quota/**", Need.OPERATE, "quotas of roles")
            .serves("POST DELETE", "/mesos/master/quota/**", Need.OPERATE, "quotas of roles")
            .serves("PUT", "/mesos/weights", Need.OPERATE, "weights of roles")
            .serves("PUT", "/mesos/master/weights", Need.OPERATE, "weights of roles")
            .serves("POST", "/mesos/maintenance/schedule", Need.OPERATE, "planning maintenance")
            .serves("POST", "/mesos/master/maintenance/schedule", Need.OPERATE, "planning maintenance")
            .serves("POST", "/mesos/machine/*", Need.OPERATE, "starting and ending maintenance")
            .serves("POST", "/mesos/master/machine/*", Need.OPERATE, "starting and ending maintenance")
            .serves("POST", "/mesos/reserve", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/master/reserve", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/unreserve", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/master/unreserve", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/create-volumes", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/master/create-volumes", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/destroy-volumes", Need.OPERATE, "reservations and volumes")
            .serves("POST", "/mesos/master/destroy-volumes", Need.OPERATE, "reservations and volumes")
            .serves("GET", "/mesos/files/**", Need.OPERATE, "the log of the leading master")
            .serves("GET", "/mesos/**", Need.VIEW, "the master's state")
            .followers("", "/mesos(/master)?/(health|version|flags)(\\.json)?", Follower.HERE)
            .followers("", "/mesos(/master)?/api/v1/(scheduler|agent)", Follower.REDIRECT)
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
                    "/mesos/api/v1/agent")
            .shows("/mesos(/master)?/(api/v1|state|frameworks|tasks)(\\.json)?", Shows.MESOS_TASKS)
            .shows(
                    "/mesos(/master)?/(state-summary|slaves|roles|shares|allocation|metrics/snapshot|version|flags"
                            + "|system/stats|health|redirect|quota|weights|maintenance/(schedule|status))(\\.json)?",
                    Shows.NO_DEFINITIONS);

    private MasterHttp() {}

    /** Creates the handler. */
    public static HttpHandler handler(MasterAccess access, Endpoint endpoint, Ids ids) {
        Router router = new Router();
        Answers answers = new Answers();
        new ReadingApi(access, endpoint, answers).register(router);
        new OperatorApi(access, endpoint, answers).register(router);
        new SchedulerApi(access, endpoint, ids).register(router);
        return router;
    }
}
