package io.slipway.access.audit;

import io.slipway.access.permissions.Identity;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.HttpRequest;
import io.slipway.http.RequestIds;
import io.slipway.http.paths.Match;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.PathTable;
import io.slipway.marathonapi.ApiError;
import io.slipway.runtime.events.EventLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the audit log: each changing request and each read of a secret by an authenticated caller, allowed or refused,
 * and each login attempt that was checked. Refused requests of unauthenticated callers are only counted: otherwise they
 * could push all other lines out of the log. Of bodies only their {@link Action} is written, never passwords or
 * tokens. Thread-safe.
 */
public final class Audit {
    /** The address of the original client, set by a master that forwards a request. */
    public static final String FORWARDED_FOR = "X-Forwarded-For";

    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<Need> NOT_WRITTEN =
            Set.of(Need.OPEN, Need.VIEW, Need.FILES, Need.PLAN, Need.NODE, Need.BALANCER, Need.SERVICE);
    /** Pieces of the input of a session or a transfer, whose start has a line. */
    private static final Pattern STREAMED =
            Pattern.compile("/agent/[^/]+/exec/[\\w-]+|/slipway/v1/volumes/transfers/[\\w-]+/data");

    private static final int TARGETS_MAX = 20;

    private final EventLog lines;
    private final PathTable paths;

    /**
     * @param lines the audit log
     * @param paths the permission that each request needs
     */
    public Audit(EventLog lines, PathTable paths) {
        this.lines = lines;
        this.paths = paths;
    }

    /** Whether the audit log contains such requests: those that change something, and those that read a secret. */
    public boolean concerns(HttpRequest request) {
        Match match = paths.match(request);
        Need need = match.need();
        if (need == Need.SECRET) {
            return !match.targets().isEmpty();
        }
        boolean protocol = request.path().endsWith("/api/v1/scheduler")
                || (request.method().equals("POST")
                        && STREAMED.matcher(request.path()).matches());
        return !READING.contains(request.method()) && !NOT_WRITTEN.contains(need) && !protocol;
    }

    /**
     * Writes a line for a completed request.
     *
     * @param token the id of the caller's token; empty if there was none
     */
    public void call(HttpRequest request, String targets, Identity who, String token, int status) {
        List<String> fields = fields(who.name(), request);
        fields.addAll(List.of("account", who.kind().name().toLowerCase(java.util.Locale.ROOT)));
        add(fields, "token", token);
        fields.addAll(List.of("method", request.method(), "path", clean(request.path())));
        add(fields, "query", query(request.query().values()));
        add(fields, "concerns", targets);
        add(fields, "action", Action.of(request));
        add(fields, "team", targets.startsWith("/") ? "" : onlyTeam(who));
        Command.of(request).ifPresent(command -> {
            add(fields, "concerns", clean(command.target()));
            add(fields, "program", clean(command.program()));
            add(fields, "as", clean(command.user()));
        });
        fields.addAll(List.of("status", String.valueOf(status), "outcome", outcome(status)));
        lines.log("call", fields.toArray(String[]::new));
    }

    /** Writes a line for a login attempt. */
    public void login(HttpRequest request, String uid, String token, int status) {
        List<String> fields = fields(uid, request);
        add(fields, "token", token);
        fields.addAll(List.of("status", String.valueOf(status), "outcome", outcome(status)));
        lines.log("login", fields.toArray(String[]::new));
    }

    private static List<String> fields(String who, HttpRequest request) {
        List<String> fields = new ArrayList<>(List.of("who", clean(who), "from", request.remoteAddress()));
        add(
                fields,
                "forwarded_for",
                clean(request.headers().first(FORWARDED_FOR).orElse("")));
        add(fields, "request", request.headers().first(RequestIds.FIELD).orElse(""));
        return fields;
    }

    private static void add(List<String> fields, String name, String value) {
        if (!value.isEmpty()) {
            fields.add(name);
            fields.add(value);
        }
    }

    private static String outcome(int status) {
        return status < 400 ? "done" : status == 401 || status == 403 || status == 429 ? "refused" : "failed";
    }

    private static String query(Map<String, List<String>> values) {
        return clean(values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + String.join(",", entry.getValue()))
                .collect(Collectors.joining("&")));
    }

    /** What a request changes. To be called before its handler takes the parsed body. */
    public String targets(HttpRequest request) {
        Match match = paths.match(request);
        if (match.need() != Need.CHANGE) {
            return "";
        }
        try {
            return clean(match.route().target().names(request, match.parameters()).stream()
                    .limit(TARGETS_MAX)
                    .collect(Collectors.joining(" ")));
        } catch (ApiError unreadable) {
            return "";
        }
    }

    /** Limits the length of values that clients choose. */
    private static String clean(String text) {
        return Action.cut(text, 500);
    }

    /** Requests for packages, releases and tokens name no path. They count for the caller's only team. */
    private static String onlyTeam(Identity who) {
        List<String> teams = who.grants().stream()
                .map(grant -> TeamsView.topLevel(grant.path()))
                .distinct()
                .toList();
        return teams.size() == 1 ? teams.get(0) : "";
    }
}
