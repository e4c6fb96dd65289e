package io.slipway.access.permissions;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathSegments;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.util.Collection;
import java.util.List;

/**
 * The result of an authorization check.
 *
 * @param status 0 if allowed, else the HTTP status of the error
 * @param why the reason for the user; empty if allowed
 */
public record Verdict(int status, String why) {
    /** The request is allowed. */
    public static final Verdict YES = new Verdict(0, "");

    private static final PathId BALANCERS = PathId.absolute("/edge");

    /** The request is refused. */
    public static Verdict no(String why) {
        return new Verdict(403, why);
    }

    public boolean allows() {
        return status == 0;
    }

    /**
     * Checks a request before it is handled. For a change of apps this is only an early check of the paths that the
     * request names: {@link ResultReview} checks the results when the change is made.
     */
    public static Verdict of(Identity who, Need need, HttpRequest request) {
        return switch (need) {
            case OPEN, SERVICE -> YES;
            case LOGIN -> needs(who.hasAccount(), who, need);
            case VIEW -> needs(who.mayView(), who, need);
            case DEVELOP -> needs(who.mayDevelop(), who, need);
            case OPERATE -> needs(who.mayOperate(), who, need);
            case ADMINISTER -> needs(who.mayAdminister(), who, need);
            case NODE -> needs(who.kind() == Identity.Kind.NODE || who.mayOperate(), who, need);
            case BALANCER -> needs(who.mayChange(BALANCERS) || who.isTaskIn(BALANCERS), who, need);
            case CALL -> needs(who.mayOperate() || (who.mayView() && reads(request)), who, need);
            case FILES -> files(who, Targets.ofFile(request));
            case EXEC ->
                who.mayOperate()
                        ? YES
                        : exec(who, Targets.ofTask(request.query().first("task").orElse("")));
            case CHANGE -> changes(who, request);
            case SECRET -> secret(who, request);
        };
    }

    private static Verdict needs(boolean has, Identity who, Need need) {
        return has ? YES : no(who.name() + " may not do this: it is for " + need.who());
    }

    private static Verdict files(Identity who, PathId app) {
        return who.mayReadFiles(app)
                ? YES
                : no(who.name() + " may not read "
                        + (app.isRoot() ? "files that belong to no app" : "the files of " + app) + ": it is for "
                        + Need.FILES.who());
    }

    private static Verdict exec(Identity who, PathId app) {
        return !app.isRoot() && who.mayChange(app)
                ? YES
                : no(who.name() + " may not run commands in "
                        + (app.isRoot() ? "tasks of no app" : "the tasks of " + app) + ": it is for "
                        + Need.EXEC.who());
    }

    private static Verdict changes(Identity who, HttpRequest request) {
        if (who.mayOperate()) {
            return YES;
        }
        if (!who.mayDevelop() || !Targets.underWay(request).isEmpty()) {
            return needs(who.mayDevelop(), who, Need.CHANGE);
        }
        try {
            return change(who, Targets.of(request));
        } catch (ApiError unreadable) {
            return new Verdict(unreadable.status(), String.valueOf(unreadable.getMessage()));
        }
    }

    /** Every user with a role can list the names of secrets. */
    private static Verdict secret(Identity who, HttpRequest request) {
        return Targets.asksForNames(request)
                ? needs(who.mayView(), who, Need.VIEW)
                : use(who, Targets.ofSecret(request));
    }

    private static Verdict use(Identity who, PathId secret) {
        return who.mayUseSecret(secret)
                ? YES
                : no(who.name() + " may not use the secret '"
                        + secret.toString().substring(1) + "': it is for " + Need.SECRET.who());
    }

    /** Checks whether the caller can change all of these apps and groups. */
    public static Verdict change(Identity who, Collection<PathId> paths) {
        List<String> notAllowed = paths.stream()
                .filter(path -> !who.mayChange(path))
                .map(PathId::toString)
                .distinct()
                .toList();
        return notAllowed.isEmpty()
                ? YES
                : no(who.name() + " may not change " + String.join(", ", notAllowed) + ", only what is below "
                        + who.paths());
    }

    /** Whether a call of Mesos' operator API only reads state. A body that cannot be read counts as a change. */
    private static boolean reads(HttpRequest request) {
        boolean ofAgent = PathSegments.canonical(request.path()).get(0).equals("agent");
        try {
            JsonNode body = request.headers().first("Content-Type").isEmpty()
                    ? Format.object(request.body())
                    : Format.body(request, ofAgent ? MessageType.AGENT_CALL : MessageType.MASTER_CALL);
            String type = body.path("type").asText();
            return type.startsWith("GET_") || type.equals("SUBSCRIBE");
        } catch (Refusal e) {
            return false;
        }
    }
}
