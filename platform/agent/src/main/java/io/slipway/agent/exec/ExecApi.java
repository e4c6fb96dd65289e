package io.slipway.agent.exec;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.Exec;
import io.slipway.client.TaskCommand;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
import io.slipway.mesosapi.TaskId;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * {@code /exec}: commands in tasks, with requests and responses that end, so that they pass every master and proxy. All
 * have the parameter {@code task}. Thread-safe.
 *
 * @param containers finds the container of a task that runs
 */
public record ExecApi(ExecSessions sessions, Function<TaskId, CompletableFuture<Optional<Container>>> containers) {
    /** How long a request for output waits for some. */
    private static final long WAIT_MS = 5000;

    private static final int MAX_SIZE = 10_000;

    /** Adds its routes. */
    public void register(Router router) {
        router.on("POST", "/exec", (request, path) -> start(request, false))
                .on("POST", "/exec-as", (request, path) -> start(request, true))
                .on(
                        "GET",
                        "/exec/{id}",
                        (request, path) -> with(request, path.get("id"), session -> output(request, session)))
                .on(
                        "POST",
                        "/exec/{id}",
                        (request, path) -> with(request, path.get("id"), session -> input(request, session)))
                .on(
                        "PUT",
                        "/exec/{id}",
                        (request, path) -> with(request, path.get("id"), session -> resize(request, session)))
                .on(
                        "DELETE",
                        "/exec/{id}",
                        (request, path) -> with(request, path.get("id"), session -> {
                            sessions.stop(path.get("id"));
                            return done(HttpResponse.empty(204));
                        }));
    }

    /** @param anyUser whether the path is the one for operators, who may choose the user */
    private CompletionStage<HttpResponse> start(HttpRequest request, boolean anyUser) {
        TaskId task = task(request);
        try {
            JsonPart body = JsonPart.root(Json.parse(request.body()));
            Function<Container, HttpResponse> starter = body.get("attach", JsonPart::bool, false)
                    ? container -> attach(task, container)
                    : command(task, body, anyUser);
            return containers
                    .apply(task)
                    .thenApply(found -> found.map(starter)
                            .orElseGet(() -> HttpResponse.message(404, "this agent runs no task '" + task + "'")));
        } catch (JsonException e) {
            return done(HttpResponse.message(400, String.valueOf(e.getMessage())));
        }
    }

    private Function<Container, HttpResponse> command(TaskId task, JsonPart body, boolean anyUser) {
        List<String> command = body.list("command", JsonPart::text);
        if (command.isEmpty() || command.get(0).isEmpty() || command.stream().anyMatch(word -> word.indexOf(0) >= 0)) {
            throw body.wrong("'command' must be a program with its arguments, such as [\"ls\", \"-l\"]");
        }
        String user = body.maybe("user", ExecApi::user);
        if (user != null && !anyUser) {
            throw body.get("user").wrong("only operators can choose it, with POST /exec-as");
        }
        Exec.Terminal terminal = body.maybe("terminal", ExecApi::terminal);
        return container -> started(sessions.start(
                task,
                "run " + command.get(0) + (user == null ? "" : " as " + user),
                streams -> container.exec(new Exec(command, user, terminal, streams, streams))));
    }

    private static String user(JsonPart name) {
        if (!name.text().matches("\\w[\\w.@$-]{0,255}")) {
            throw name.wrong("expected the name or number of a user, such as root");
        }
        return name.text();
    }

    private HttpResponse attach(TaskId task, Container container) {
        if (!container.hasTerminal()) {
            return HttpResponse.message(
                    400,
                    "task '" + task + "' has no terminal to attach to; give its app \"tty\": true,"
                            + " or follow its output with 'slipway app log --follow'");
        }
        return started(sessions.start(task, "attach to its terminal", streams -> {
            container.attach(streams, streams);
            return 0;
        }));
    }

    private static CompletionStage<HttpResponse> resize(HttpRequest request, ExecSession session) {
        try {
            session.resize(terminal(JsonPart.root(Json.parse(request.body()))));
            return done(HttpResponse.empty(204));
        } catch (JsonException e) {
            return done(HttpResponse.message(400, String.valueOf(e.getMessage())));
        }
    }

    private static Exec.Terminal terminal(JsonPart size) {
        return new Exec.Terminal(size(size.get("rows")), size(size.get("columns")));
    }

    private static int size(JsonPart number) {
        if (number.wholeInt() < 0 || number.wholeInt() > MAX_SIZE) {
            throw number.wrong("expected 0 to " + MAX_SIZE);
        }
        return number.wholeInt();
    }

    private static HttpResponse started(Optional<String> id) {
        return id.isEmpty()
                ? HttpResponse.message(
                        429, "this agent runs " + ExecSessions.MAX + " commands already; try again when one has ended")
                : HttpResponse.json(201, JsonCodec.PLAIN.bytes(new TaskCommand.Started(id.get())));
    }

    static TaskId task(HttpRequest request) {
        return new TaskId(
                request.query().first("task").filter(id -> !id.isEmpty()).orElse("none"));
    }

    private CompletionStage<HttpResponse> with(
            HttpRequest request, String id, Function<ExecSession, CompletionStage<HttpResponse>> answer) {
        return sessions.use(task(request), id)
                .map(answer)
                .orElseGet(() -> done(HttpResponse.message(
                        404,
                        "the command is gone: it was stopped, its agent was restarted,"
                                + " or nobody read its output for a minute")));
    }

    private static CompletionStage<HttpResponse> output(HttpRequest request, ExecSession session) {
        String from = request.query().first("from").orElse("0");
        if (!from.matches("[0-9]{1,18}")) {
            return done(HttpResponse.message(400, "from '" + from + "': expected 'next' of the last response, or 0"));
        }
        return session.confirm(Long.parseLong(from))
                .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                .thenApplyAsync(news -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(json(session.read()))));
    }

    private static TaskCommand.Read json(ExecSession.Read read) {
        Optional<ExecSession.End> end = Optional.ofNullable(read.end());
        return new TaskCommand.Read(
                read.next(),
                read.pieces().stream()
                        .map(piece -> new TaskCommand.Piece(
                                piece.error() ? "stderr" : "stdout",
                                Base64.getEncoder().encodeToString(piece.bytes())))
                        .toList(),
                end.filter(one -> one.problem().isEmpty()).map(ExecSession.End::code),
                end.map(ExecSession.End::problem).filter(problem -> !problem.isEmpty()));
    }

    private static CompletionStage<HttpResponse> input(HttpRequest request, ExecSession session) {
        long offset = request.query()
                .first("at")
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElse(Long.MAX_VALUE);
        if (session.offer(request.body(), offset)) {
            return done(HttpResponse.empty(204));
        }
        return done(
                session.hasEnded()
                        ? HttpResponse.message(404, "the command has ended")
                        : HttpResponse.message(429, "the command has not read its earlier input yet; send this again"));
    }

    private static CompletionStage<HttpResponse> done(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
