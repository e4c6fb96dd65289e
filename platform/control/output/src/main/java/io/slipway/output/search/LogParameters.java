package io.slipway.output.search;

import io.slipway.agent.logs.search.LineFilter;
import io.slipway.agent.logs.search.LogQuery;
import io.slipway.http.Query;
import io.slipway.http.paths.Parameter;
import io.slipway.mesosapi.TaskOwner;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the parameters of a search. Pure. */
final class LogParameters {
    private static final int LINES_DEFAULT = 1000;
    private static final Pattern AGO = Pattern.compile("(\\d{1,9})([smhd])");

    private LogParameters() {}

    static Parameter[] all() {
        return new Parameter[] {
            Parameter.text("app", "The id of an app or pod."),
            Parameter.text("job", "The id of a job."),
            Parameter.text("group", "A path, for all apps, pods and jobs below it."),
            Parameter.text("task", "The id of a task."),
            Parameter.text("agent", "Only this agent; alone, its own log."),
            Parameter.text("container", "A container of the pod."),
            Parameter.text("stream", "Only stdout or stderr."),
            Parameter.text("since", "How long ago the search begins, such as 15m, or a time."),
            Parameter.text("until", "The same for its end."),
            Parameter.text("grep", "A regular expression."),
            Parameter.flag("fixed", "Take grep as plain text."),
            Parameter.flag("ignoreCase", "Ignore the case of letters."),
            Parameter.whole("limit", "At most so many lines.")
        };
    }

    /** The path whose output is read; the root for the log of an agent. */
    static String owner(Query query) {
        return query.first("group")
                .or(() -> query.first("app"))
                .map(TaskOwner::ofApp)
                .or(() -> query.first("job").map(TaskOwner::ofJob))
                .map(TaskOwner::path)
                .orElseGet(() -> TaskOwner.pathOf(query.first("task").orElse("")));
    }

    /** @throws IllegalArgumentException with a message for users */
    static LogQuery read(Query query, Instant now) {
        Optional<TaskOwner> app =
                query.first("group").or(() -> query.first("app")).map(TaskOwner::ofApp);
        Optional<TaskOwner> job = query.first("job").map(TaskOwner::ofJob);
        String task = query.first("task").orElse("");
        boolean group = query.first("group").isPresent();
        if (group && (job.isPresent() || query.first("app").isPresent())) {
            throw new IllegalArgumentException("expected group=PATH without app and job");
        }
        boolean noTasks = app.isEmpty() && job.isEmpty() && task.isEmpty();
        if (noTasks ? query.first("agent").isEmpty() : app.isPresent() && job.isPresent()) {
            throw new IllegalArgumentException(
                    "expected either app=ID (also for pods) or job=ID, or task=ID, or agent=ID");
        }
        if (noTasks && query.first("since").or(() -> query.first("until")).isPresent()) {
            throw new IllegalArgumentException("since and until are for tasks; use grep for a time in an agent's log");
        }
        String limit = query.first("limit").orElse(String.valueOf(LINES_DEFAULT));
        if (!limit.matches("\\d{1,9}")) {
            throw new IllegalArgumentException("limit '" + limit + "': expected 0 to " + LogQuery.LINES_MAX + " lines");
        }
        LineFilter filter = new LineFilter(
                query.first("grep").orElse(""), query.flag("fixed", false), query.flag("ignoreCase", false));
        filter.compile();
        return new LogQuery(
                new LogQuery.Tasks(
                        app.or(() -> job), task, query.first("container").orElse(""), group),
                query.first("stream").orElse(""),
                query.first("since").map(text -> time("since", text, now)),
                query.first("until").map(text -> time("until", text, now)),
                filter,
                Integer.parseInt(limit),
                Optional.empty());
    }

    private static Instant time(String name, String text, Instant now) {
        Matcher ago = AGO.matcher(text);
        try {
            return ago.matches()
                    ? now.minus(Duration.parse((ago.group(2).equals("d") ? "P" : "PT") + text))
                    : OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    name + " '" + text + "': expected a time span such as 90s, 15m, 2h or 7d,"
                            + " or a time such as 2026-06-01T14:30:00Z",
                    e);
        }
    }
}
