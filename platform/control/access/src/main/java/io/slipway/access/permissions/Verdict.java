package io.slipway.access.permissions;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Match;
import io.slipway.http.paths.Need;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import io.slipway.mesoswire.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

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
    public static Verdict of(Identity who, Match match) {
        Need need = match.need();
        return switch (need) {
            case OPEN, SERVICE -> YES;
            case LOGIN -> needs(who.hasAccount(), who, need);
            case VIEW -> needs(who.mayView(), who, need);
            case DEVELOP -> needs(who.mayDevelop(), who, need);
            case OPERATE -> needs(who.mayOperate(), who, need);
            case ADMINISTER -> needs(who.mayAdminister(), who, need);
            case OWN -> needs(who.mayAdminister() || !who.ownedTeams().isEmpty(), who, need);
            case OWN_OR_OPERATE -> needs(who.mayOperate() || !who.ownedTeams().isEmpty(), who, need);
            case NODE -> needs(who.kind() == Identity.Kind.NODE || who.mayOperate(), who, need);
            case BALANCER -> needs(isBalancer(who), who, need);
            case CALL -> needs(who.mayOperate() || (who.mayView() && reads(match.request())), who, need);
            case FILES -> each(who, match, app -> files(who, PathId.absolute(app)));
            case EXEC -> who.mayOperate() ? YES : each(who, match, app -> exec(who, PathId.absolute(app)));
            case CHANGE -> changes(who, match);
            case PLAN -> changes(who.asWriter(), match);
            case SECRET -> each(who, match, path -> use(who, Owners.ofSecret(path)));
        };
    }

    /** Whether the caller is a load balancer, or defines those. */
    public static boolean isBalancer(Identity who) {
        return who.mayChange(BALANCERS) || who.isTaskIn(BALANCERS);
    }

    /** A request without targets, such as one for the names of secrets, needs any role. */
    private static Verdict each(Identity who, Match match, Function<String, Verdict> check) {
        return match.targets().stream()
                .map(check)
                .filter(verdict -> !verdict.allows())
                .findFirst()
                .orElseGet(() -> needs(who.mayView(), who, Need.VIEW));
    }

    private static Verdict needs(boolean has, Identity who, Need need) {
        if (has) {
            return YES;
        }
        boolean withoutRole = who.hasAccount() && !who.preview() && who.grants().isEmpty();
        return no(who.name() + " may not do this: it is for " + need.who()
                + (withoutRole ? ". This account has no role; an admin gives one with 'slipway auth user grant'" : ""));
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

    private static Verdict changes(Identity who, Match match) {
        if (who.mayOperate()) {
            return YES;
        }
        if (!who.mayDevelop()) {
            return needs(false, who, Need.CHANGE);
        }
        try {
            return change(who, match.targets().stream().map(PathId::parse).toList());
        } catch (ApiError unreadable) {
            return new Verdict(unreadable.status(), String.valueOf(unreadable.getMessage()));
        }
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
        boolean ofAgent = request.path().startsWith("/agent/");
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
