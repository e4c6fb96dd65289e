package io.slipway.output.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.logs.search.LogQuery;
import io.slipway.agent.logs.search.LogResult;
import io.slipway.agent.logs.search.SearchApi;
import io.slipway.client.Logs;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.ParsedBody;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code GET /slipway/v1/logs} returns the newest matching lines; {@code POST} with the cursor of an answer returns
 * those after it. The master keeps nothing between them. Thread-safe.
 *
 * @param registered finds an agent without a snapshot of the cluster
 * @param agents finds the API of a registered agent
 */
public record LogSearchApi(
        Supplier<CompletableFuture<MasterView>> cluster,
        Function<AgentId, CompletableFuture<Optional<AgentInfo>>> registered,
        Function<AgentInfo, CompletionStage<Optional<HttpHandler>>> agents,
        Clock clock)
        implements HttpHandler {
    private static final String PATH = "/slipway/v1/logs";

    private static final Routes<LogSearchApi> ROUTES = Routes.of(
            route("searchLogs", "GET", "Searches the output of tasks.").by((api, request, path) -> api.search(request)),
            route("followLogs", "POST", "Returns the lines after the cursor of the last answer.")
                    .reads(Logs.Cursor.class)
                    .by((api, request, path) -> api.search(request)));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("log search", PATH).serves(ROUTES);

    private static final int AGENTS_AT_ONCE = 16;
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(12);

    /** No further agent is asked after this time, so that clients get an answer before they give up. */
    private static final Duration ASKING_LIMIT = Duration.ofSeconds(12);

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return ROUTES.router(this).handle(request).thenApply(response -> response);
    }

    private static Route.Builder route(String name, String method, String what) {
        return Route.of(name, method, PATH, Need.FILES, what)
                .about((request, path) -> List.of(LogParameters.owner(request.query())))
                .query(LogParameters.all())
                .returns(200, Logs.Page.class);
    }

    private CompletionStage<HttpResponse> search(HttpRequest request) {
        Search search;
        Optional<AgentId> only;
        try {
            search = new Search(LogParameters.read(request.query(), clock.now()), cursor(request));
            only = request.query().first("agent").map(AgentId::new);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedStage(HttpResponse.message(400, String.valueOf(e.getMessage())));
        }
        return search.run(only).thenApply(page -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(page)));
    }

    private static Optional<Logs.Cursor> cursor(HttpRequest request) {
        if (request.method().equals("GET")) {
            return Optional.empty();
        }
        if (request.query().first("until").isPresent()) {
            throw new IllegalArgumentException("a search with until cannot be followed");
        }
        try {
            return Optional.of(
                    JsonCodec.PLAIN.read(ParsedBody.take(request, JsonNode.class, Json::parse), Logs.Cursor.class));
        } catch (JsonException e) {
            throw new IllegalArgumentException(
                    "expected the cursor of the last answer as the body: " + e.getMessage(), e);
        }
    }

    private final class Search {
        private final LogQuery query;
        private final Optional<Logs.Cursor> cursor;
        private final MergedAnswers answers;
        private final Queue<AgentInfo> waiting = new ConcurrentLinkedQueue<>();
        private final long endNanos = clock.nanoTime() + ASKING_LIMIT.toNanos();

        Search(LogQuery query, Optional<Logs.Cursor> cursor) {
            this.query = query;
            this.cursor = cursor;
            this.answers = new MergedAnswers(query.limit(), cursor, clock.now());
        }

        /** Commands poll each stream of each task at its agent, and a snapshot copies all tasks of the cluster. */
        CompletableFuture<Logs.Page> run(Optional<AgentId> only) {
            return only.map(registered)
                    .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()))
                    .thenComposeAsync(
                            known -> known.isPresent()
                                    ? ask(known.get(), Math.max(1, query.limit()))
                                            .thenApply(done -> answers.page())
                                    : cluster.get()
                                            .thenComposeAsync(
                                                    view -> run(view, only.map(AgentId::value)), Blocking.THREADS),
                            Blocking.THREADS);
        }

        /** Masters forget ended tasks, so a search asks all agents. New lines only come from tasks that they know. */
        private CompletableFuture<Logs.Page> run(MasterView view, Optional<String> only) {
            Set<String> likely = only.map(Set::of).orElseGet(() -> agentsWithTasks(view));
            Map<String, AgentInfo> present = new HashMap<>();
            Map<String, String> absent = new HashMap<>();
            view.agents().forEach(agent -> present.put(agent.id().value(), agent.info()));
            view.awaited().forEach((id, info) -> present.put(id.value(), info));
            view.unreachable()
                    .forEach(agent -> absent.put(
                            String.valueOf(agent.info().id()), agent.info().hostname()));
            Set<String> asked = new LinkedHashSet<>(likely);
            if (only.isEmpty() && cursor.isEmpty()) {
                asked.addAll(present.keySet());
                asked.addAll(absent.keySet());
            }
            for (String id : asked) {
                if (present.containsKey(id)) {
                    waiting.add(present.get(id));
                } else if (absent.containsKey(id)) {
                    answers.missing(absent.get(id), "unreachable", "the agent is unreachable");
                } else if (cursor.isEmpty()) {
                    answers.missing(id, "deleted", "the agent is no longer part of the cluster");
                }
            }
            int share = Math.max(1, query.limit() / Math.max(1, waiting.size()));
            return CompletableFuture.allOf(Stream.generate(() -> askNext(share))
                            .limit(AGENTS_AT_ONCE)
                            .toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> answers.page());
        }

        private Set<String> agentsWithTasks(MasterView view) {
            String start = query.tasks().idStart();
            Set<String> ids = view.frameworks().stream()
                    .flatMap(framework -> Stream.of(
                            framework.tasks(), framework.executors(), framework.unreachable(), framework.completed()))
                    .flatMap(List::stream)
                    .filter(task -> task.id().value().startsWith(start)
                            && query.tasks()
                                    .include(
                                            task.id().value(),
                                            TaskOwner.ofTask(task.id().value())))
                    .map(task -> task.agentId().value())
                    .collect(Collectors.toCollection(HashSet::new));
            cursor.ifPresent(before -> before.agents().keySet().stream()
                    .filter(id -> !before.of(id).positions().isEmpty())
                    .forEach(ids::add));
            return ids;
        }

        private CompletableFuture<Void> askNext(int share) {
            AgentInfo agent = waiting.poll();
            while (agent != null && clock.nanoTime() - endNanos > 0) {
                answers.missing(
                        agent.hostname(),
                        "time-limit",
                        "the time was over before the agent was asked; ask for a shorter period");
                agent = waiting.poll();
            }
            return agent == null
                    ? CompletableFuture.completedFuture(null)
                    : ask(agent, share).thenComposeAsync(done -> askNext(share), Blocking.THREADS);
        }

        private CompletableFuture<Void> ask(AgentInfo agent, int share) {
            LogQuery own = cursor.map(before -> query.after(before.of(String.valueOf(agent.id())), share))
                    .orElse(query);
            HttpRequest request = HttpRequest.of(
                    "POST",
                    query.tasks().group() ? SearchApi.GROUP_PATH : SearchApi.PATH,
                    Headers.of("Content-Type", "application/json"),
                    JsonCodec.PLAIN.bytes(own));
            return agents.apply(agent)
                    .thenCompose(
                            api -> api.orElseThrow(() -> new IllegalStateException("there is no route to the agent"))
                                    .handle(request))
                    .toCompletableFuture()
                    .orTimeout(ANSWER_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .thenAcceptAsync(response -> answered(agent, (HttpResponse.Full) response), Blocking.THREADS)
                    .exceptionally(failure -> {
                        Throwable cause = Failures.cause(failure);
                        answers.missing(
                                agent.hostname(),
                                "unreachable",
                                cause instanceof TimeoutException
                                        ? "the agent has not answered within " + ANSWER_LIMIT.toSeconds() + " s"
                                        : String.valueOf(cause.getMessage()));
                        return null;
                    });
        }

        private void answered(AgentInfo agent, HttpResponse.Full response) {
            if (response.status() == 200) {
                answers.add(String.valueOf(agent.id()), JsonCodec.PLAIN.read(response.body(), LogResult.class));
            } else {
                answers.missing(
                        agent.hostname(),
                        "unreachable",
                        Json.parse(response.body()).path("message").asText("status " + response.status()));
            }
        }
    }
}
