package io.slipway.membership;

import io.slipway.http.HttpRequest;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Other paths of the same APIs: for clients that know a Mesos master only by host and port, or agents by their older
 * name. Each is converted to the path that is served, before permissions, metrics and forwarding look at the request.
 *
 * <ul>
 *   <li>{@code /master/state}, {@code /state}, {@code /api/v1/scheduler}: below {@code /mesos}
 *   <li>{@code /slave/<id>/...}: below {@code /agent/<id>}
 *   <li>{@code /api/v1/operator}, where pymesos sends the calls of operators: {@code /api/v1}
 *   <li>{@code /marathon/...}: below {@code /service}
 *   <li>{@code /cache/master/...}: what the gateway of DC/OS (Admin Router) caches
 * </ul>
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/endpoints/">Mesos: HTTP endpoints</a>
 */
public final class MesosPaths {
    private static final Pattern MASTER = Pattern.compile("(?:/cache)?/master(/.*)?");

    /** What a Mesos master serves at its root, except the paths that the front door uses for something else. */
    private static final Pattern ROOT = Pattern.compile("/api/v1(?:/scheduler|/operator)?"
            + "|/(?:state|state-summary|slaves|frameworks|tasks|roles|weights|quota)(?:\\.json)?"
            + "|/(?:flags|version|health|redirect)(?:\\.json)?"
            + "|/teardown|/quota/[^/]+|/metrics/snapshot|/system/stats\\.json|/maintenance/(?:schedule|status)"
            + "|/(?:reserve|unreserve|create-volumes|destroy-volumes)"
            + "|/machine/(?:down|up)|/files/(?:browse|read|download|debug)");

    private static final Pattern AGENT = Pattern.compile("/slave(/.*)|/system/v1/agent(/[^/]+/metrics/v0/.*)");

    private static final Pattern MARATHON = Pattern.compile("/marathon(/.*)?");

    private static final Pattern OPERATOR = Pattern.compile("^(/(?:mesos(?:/master)?|agent/[^/]+)/api/v1)/operator\\z");

    private MesosPaths() {}

    /** The request at the path where it is served. */
    public static HttpRequest canonical(HttpRequest request) {
        String path = request.path();
        String served = OPERATOR.matcher(served(path)).replaceFirst("$1");
        return served.equals(path) ? request : request.withPath(served);
    }

    private static String served(String path) {
        Matcher master = MASTER.matcher(path);
        if (master.matches()) {
            return "/mesos" + (master.group(1) == null ? "" : master.group(1));
        }
        if (ROOT.matcher(path).matches()) {
            return "/mesos" + path;
        }
        if (MARATHON.matcher(path).matches()) {
            return "/service" + path;
        }
        Matcher agent = AGENT.matcher(path);
        return agent.matches() ? "/agent" + Objects.requireNonNullElse(agent.group(1), agent.group(2)) : path;
    }
}
