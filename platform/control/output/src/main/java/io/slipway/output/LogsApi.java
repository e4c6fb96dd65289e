package io.slipway.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ServerSentEvents;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.json.Json;
import io.slipway.master.http.MasterAccess;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesoswire.Refusal;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Clock;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The logs API v2 of DC/OS, for {@code dcos task log} and {@code dcos node log}: the last lines of a file as text or
 * JSON, or as events that go on. A node has one log, whichever component is named. Thread-safe.
 *
 * @param agents finds the API of an agent by its id
 * @param ownFiles serves the log of this master
 */
public record LogsApi(
        MasterAccess master,
        Function<String, CompletionStage<Optional<HttpHandler>>> agents,
        HttpHandler ownFiles,
        Clock clock)
        implements HttpHandler {
    /** What it serves. */
    public static final Component COMPONENT = Component.of(
                    "logs", "/system/v1/logs", "/system/v1/leader", "/system/v1/agent")
            .passes(Route.passed("GET", "/system/v1/logs/v2/task/{task}/**", Need.FILES, "files of tasks, by lines")
                    .about((request, path) -> List.of(TaskOwner.pathOf(path.get("task")))))
            .passes(Route.passed(
                    "GET", "/system/v1/logs/v2/component/**", Need.OPERATE, "the log of the leading master"))
            .passes(Route.passed(
                    "GET",
                    "/system/v1/leader/mesos/logs/v2/component/**",
                    Need.OPERATE,
                    "the log of the leading master"))
            .passes(Route.passed(
                    "GET", "/system/v1/agent/{agent}/logs/v2/component/**", Need.OPERATE, "the log of an agent"));

    private static final Pattern TASK = Pattern.compile("/system/v1/logs/v2/task/([^/]+)(?:/file/(.+))?/?");
    private static final Pattern NODE =
            Pattern.compile("/system/v1(?:/leader/mesos|/agent/([^/]+))?/logs/v2/component(?:/[^/]*)?");
    private static final long FOLLOW_MS = 500;

    /** Of a response that ends. */
    private static final int CHARACTERS_MAX = 8 << 20;

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return Polling.guarded(() -> find(request).thenCompose(file -> answer(request, file)));
    }

    private CompletionStage<LogFile> find(HttpRequest request) {
        Matcher task = TASK.matcher(request.path());
        Matcher node = NODE.matcher(request.path());
        if (!request.method().equals("GET") || !(task.matches() || node.matches())) {
            throw new Refusal(
                    404, "expected GET /system/v1/logs/v2/task/ID/file/NAME or /system/v1/agent/ID/logs/v2/component");
        }
        if (task.matches()) {
            return master.view()
                    .thenCompose(
                            view -> ofTask(view, task.group(1), Objects.requireNonNullElse(task.group(2), "stdout")));
        }
        return node.group(1) == null
                ? CompletableFuture.completedStage(new LogFile(ownFiles, MasterLog.PATH))
                : on(node.group(1), "/slave/log");
    }

    private CompletionStage<LogFile> ofTask(MasterView view, String id, String file) {
        Task task = Stream.concat(view.frameworks().stream(), view.ended().stream())
                .flatMap(framework -> Stream.concat(framework.tasks().stream(), framework.completed().stream()))
                .filter(one -> one.id().value().equals(id))
                .findFirst()
                .orElseThrow(() -> new Refusal(404, "there is no task '" + id + "'"));
        ExecutorInfo executor = task.info().executor();
        String holder = executor == null ? id : executor.id().value();
        return on(
                task.agentId().value(), "/framework/" + task.frameworkId() + "/executor/" + holder + "/latest/" + file);
    }

    private CompletionStage<LogFile> on(String agent, String path) {
        return agents.apply(agent)
                .thenApply(found -> new LogFile(
                        found.orElseThrow(() -> new Refusal(404, "there is no agent '" + agent + "'")), path));
    }

    private CompletionStage<HttpResponse> answer(HttpRequest request, LogFile file) {
        String skip = request.query().first("skip").orElse("0");
        if (!skip.matches("0|-[0-9]{1,9}")) {
            throw new Refusal(400, "skip '" + skip + "': expected 0, or -N for the last N lines");
        }
        if (request.query().all("filter").stream().anyMatch(filter -> !filter.isEmpty())) {
            throw new Refusal(400, "filter: the logs are files without fields; filter their lines instead");
        }
        boolean fromEnd = !skip.equals("0") || request.query().all("cursor").contains("END");
        String accept = request.headers().first("Accept").orElse("");
        return (fromEnd ? file.seekLast(-Long.parseLong(skip)) : file.size())
                .thenCompose(size -> accept.contains("text/event-stream")
                        ? CompletableFuture.completedStage(
                                new HttpResponse.Stream(200, ServerSentEvents.HEADERS, sink -> follow(file, sink)))
                        : collect(file, size, accept.contains("application/json"), new StringBuilder()));
    }

    private CompletionStage<HttpResponse> collect(LogFile file, long size, boolean json, StringBuilder text) {
        if (text.length() > CHARACTERS_MAX) {
            throw new Refusal(
                    400,
                    "the file has more than " + CHARACTERS_MAX + " characters; ask for its last lines with skip=-N");
        }
        return file.next(true)
                .thenComposeAsync(
                        lines -> {
                            lines.forEach(line ->
                                    text.append(json ? entry(line) : line).append('\n'));
                            if (!lines.isEmpty() && file.offset() < size) {
                                return collect(file, size, json, text);
                            }
                            return CompletableFuture.completedStage(
                                    json
                                            ? HttpResponse.json(200, text.toString())
                                            : HttpResponse.text(200, text.toString()));
                        },
                        Blocking.THREADS);
    }

    private void follow(LogFile file, HttpResponse.StreamSink sink) {
        Polling.run(
                sink,
                () -> file.next(false).thenApply(lines -> {
                    // A comment shows when the client has gone.
                    String events = lines.isEmpty()
                            ? ":\n"
                            : lines.stream()
                                    .map(line -> "data: " + entry(line) + "\n\n")
                                    .collect(Collectors.joining());
                    return !sink.send(events.getBytes(StandardCharsets.UTF_8)) ? -1 : lines.isEmpty() ? FOLLOW_MS : 0;
                }));
    }

    /** Its time is when it was read; the lines of nodes have their own. */
    private String entry(String line) {
        ObjectNode entry = Json.object().put("realtime_timestamp", clock.now().toEpochMilli() * 1000);
        entry.putObject("fields").put("MESSAGE", line);
        return entry.toString();
    }
}
