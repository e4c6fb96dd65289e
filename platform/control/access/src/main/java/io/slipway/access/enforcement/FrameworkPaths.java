package io.slipway.access.enforcement;

import io.slipway.access.permissions.Grant;
import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Role;
import io.slipway.access.teams.TeamsView;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Unauthorized;
import io.slipway.resources.Roles;
import io.slipway.runtime.text.DnsLabels;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * To which path a framework belongs. The master writes that into the labels of each one that subscribes over HTTP, so
 * it is stored with the framework. Only the built-in schedulers have no path; each of their tasks has its own. Pure.
 */
public final class FrameworkPaths {
    /** Its path; the root for a framework of an operator that names none. */
    static final String PATH = "SLIPWAY_PATH";

    /** Only for a framework of a developer: the path whose secrets and frameworks that developer may use. */
    private static final String SCOPE = "SLIPWAY_DEVELOPER_OF";

    private static final String SERVICE = "DCOS_PACKAGE_FRAMEWORK_NAME";
    private static final int PATH_MAX = 200;
    private static final Pattern VALID = Pattern.compile("/?[a-z0-9][a-z0-9.-]*(/[a-z0-9][a-z0-9.-]*)*");

    /** Names of the cluster's own in DNS. */
    private static final Pattern RESERVED = Pattern.compile("|marathon|metronome|leader|master[0-9]*|slave|agent");

    private FrameworkPaths() {}

    static boolean isBuiltIn(FrameworkInfo framework) {
        return !framework.labels().containsKey(PATH);
    }

    /** The path that it names, or that of its package; else the root. */
    public static PathId of(FrameworkInfo framework) {
        String text = framework.labels().getOrDefault(PATH, framework.labels().getOrDefault(SERVICE, ""));
        return text.length() <= PATH_MAX && VALID.matcher(text).matches() ? PathId.absolute(text) : PathId.ROOT;
    }

    static Optional<PathId> scope(FrameworkInfo framework) {
        return Optional.ofNullable(framework.labels().get(SCOPE)).map(PathId::absolute);
    }

    static Workload.Origin origin(FrameworkInfo framework) {
        return scope(framework).isPresent() ? Workload.Origin.DEVELOPER : Workload.Origin.of(framework.labels());
    }

    /** See {@link CallerRights#register}. */
    static FrameworkInfo register(Identity who, FrameworkInfo asked) {
        PathId path = of(asked);
        Map<String, String> labels = new HashMap<>(asked.labels());
        if (path.isRoot() && !labels.getOrDefault(PATH, "/").equals("/")) {
            throw new Unauthorized(
                    "the label " + PATH + " is '" + labels.get(PATH) + "'; expected a path such as /shop/batch");
        }
        labels.remove(SCOPE);
        if (!who.mayOperate()) {
            path = labels.containsKey(PATH) || (!path.isRoot() && who.mayChange(path)) ? path : onlyPath(who);
            if (path.isRoot() || !who.mayChange(path)) {
                throw new Unauthorized(who.name() + " may not run a framework at " + path + "; set its label " + PATH
                        + " to a path within " + who.paths());
            }
            checkRoles(who, asked, TeamsView.topLevel(path));
            labels.put(SCOPE, widest(who, path).toString());
        }
        labels.put(PATH, path.toString());
        return asked.withLabels(labels);
    }

    private static PathId onlyPath(Identity who) {
        List<PathId> paths = who.grants().stream()
                .filter(grant -> grant.role() == Role.DEVELOPER)
                .map(Grant::path)
                .distinct()
                .toList();
        return paths.size() == 1 ? paths.get(0) : PathId.ROOT;
    }

    /** The highest path below the root that contains {@code path}, and that a developer of it may change. */
    static PathId widest(Identity who, PathId path) {
        return path.segments().size() > 1 && who.mayChange(path.parent()) ? widest(who, path.parent()) : path;
    }

    /** Quotas, reservations and volumes belong to roles. */
    private static void checkRoles(Identity who, FrameworkInfo asked, String own) {
        for (String role : asked.roles()) {
            if (!Roles.isWithin(role, own)) {
                throw new Unauthorized(who.name() + " may not run a framework with the role '" + role + "': expected '"
                        + own + "' or one below it, such as '" + own + "/batch'");
            }
        }
    }

    /** Why the framework of a developer may not have its id or its name. */
    static Optional<String> conflict(FrameworkInfo asked, PathId scope, List<FrameworkInfo> known, TeamsView teams) {
        FrameworkId id = asked.id();
        Optional<FrameworkInfo> earlier =
                known.stream().filter(other -> Objects.equals(other.id(), id)).findFirst();
        if (id != null && earlier.isEmpty()) {
            return Optional.of(Event.Refused.REMOVED.message()); // an id names the folder of volumes on agents
        }
        if (earlier.filter(other -> !of(other).isWithin(scope)).isPresent()) {
            return Optional.of("the framework " + id + " does not belong to " + scope + "; subscribe without an id");
        }
        String name = inDns(asked.name());
        boolean taken = RESERVED.matcher(name).matches()
                || asked.name().contains(".")
                || known.stream()
                        .anyMatch(other -> !of(other).isWithin(scope)
                                && inDns(other.name()).equals(name))
                || teams.all().stream()
                        .filter(team -> (name + "-").startsWith(team.name() + "-"))
                        .max(Comparator.comparing(team -> team.name().length()))
                        .filter(team -> !scope.isWithin(team.path()))
                        .isPresent();
        return taken
                        && earlier.filter(other -> other.name().equals(asked.name()))
                                .isEmpty()
                ? Optional.of("a framework of " + scope + " cannot have the name '" + asked.name()
                        + "', which would give it the DNS names of others; use one without dots that begins with '"
                        + TeamsView.topLevel(scope) + "-'")
                : Optional.empty();
    }

    private static String inDns(String name) {
        return DnsLabels.label(name, 63);
    }
}
