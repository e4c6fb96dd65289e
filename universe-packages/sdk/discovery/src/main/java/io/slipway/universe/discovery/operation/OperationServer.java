package io.slipway.universe.discovery.operation;

import com.sun.net.httpserver.HttpExchange;
import io.slipway.client.NodeOperations;
import io.slipway.client.NodeOperations.Step;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.client.json.JsonRecord;
import io.slipway.runtime.loop.Daemons;
import io.slipway.universe.discovery.TaskConnection;
import io.slipway.universe.discovery.health.HealthServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Lets plans run the operations of a node, at its health port:
 *
 * <pre>
 * GET  /operations        {"operations":["cleanup"],"running":"ID"}
 * POST /operations        {"step":"ID"}: starts the step, or stops it if the operator does not want it any more
 * GET  /operations/ID     {"step":"ID","operation":"cleanup","status":"RUNNING","result":"",
 *                          "progress":{"done":2,"total":5,"unit":"tables"}}
 * GET  /questions/NAME    {"yes":false,"reason":"orders-3 has 2 of 3 replicas in sync"}
 * </pre>
 *
 * <p>Anybody can reach this port, so a request only names a step. What to do is read from the cluster, which records
 * steps for those who may change the app. An unknown step, or one of another node, is refused with 403. While another
 * step runs, the response is 409. Requests are answered on other threads than health checks, so that these do not wait.
 */
public final class OperationServer {
    static final String PATH = "/operations";
    private static final int MAX_BODY = 4096;
    private static final int MAX_WAITING = 32;

    private final String app;
    private final int instance;
    private final Operations operations;
    private final Questions questions;
    private final StepSource steps;

    OperationServer(String app, int instance, Map<String, NodeOperation> operations, StepSource steps) {
        this.app = app;
        this.instance = instance;
        this.operations = new Operations(operations);
        this.questions = new Questions(operations);
        this.steps = steps;
    }

    /**
     * Serves the operations of this task's node.
     *
     * @param server the node's server for health checks
     * @param environment of the task, with the address of the cluster
     * @param app the id of the task's app
     * @param instance the index of the task's instance
     * @param operations by name, such as {@code cleanup}
     * @throws io.slipway.universe.discovery.DiscoveryException if the address of the cluster is missing or invalid
     */
    public static void serve(
            HealthServer server,
            Map<String, String> environment,
            String app,
            int instance,
            Map<String, NodeOperation> operations) {
        new OperationServer(app, instance, operations, StepSource.of(TaskConnection.of(environment))).at(server);
    }

    void at(HealthServer server) {
        serve(server, PATH, this::answer);
        serve(server, Questions.PATH, this::answerQuestion);
    }

    /** Answers a request. May block. */
    private interface Responder {
        Answer answer(HttpExchange exchange) throws IOException;
    }

    /** Each path has a thread of its own, so that a slow question does not delay the start of an operation. */
    private static void serve(HealthServer server, String path, Responder responder) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(MAX_WAITING), Daemons.named(path.substring(1)));
        server.serve(path, exchange -> enqueue(exchange, executor, responder));
    }

    private static void enqueue(HttpExchange exchange, Executor executor, Responder responder) throws IOException {
        try {
            executor.execute(() -> {
                try {
                    respond(exchange, responder);
                } catch (IOException e) {
                    exchange.close(); // the client has gone
                }
            });
        } catch (RejectedExecutionException e) {
            send(exchange, new Answer(503, problem("too many requests are waiting; try again")));
        }
    }

    private record Answer(int status, JsonRecord body) {}

    private static void respond(HttpExchange exchange, Responder responder) throws IOException {
        Answer answer;
        try {
            answer = responder.answer(exchange);
        } catch (RuntimeException e) {
            answer = new Answer(503, problem(String.valueOf(e.getMessage())));
        }
        send(exchange, answer);
    }

    private Answer answerQuestion(HttpExchange exchange) {
        String path = exchange.getRequestURI().getPath();
        String name = path.startsWith(Questions.PATH + "/") ? path.substring(Questions.PATH.length() + 1) : "";
        String query = exchange.getRequestURI().getQuery();
        try {
            return questions
                    .ask(name, query == null ? "" : query)
                    .map(json -> new Answer(200, json))
                    .orElseGet(() -> new Answer(404, problem("this node does not know the question '" + name + "'")));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer(503, problem("interrupted"));
        }
    }

    private Answer answer(HttpExchange exchange) throws IOException {
        return answer(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                exchange.getRequestBody().readNBytes(MAX_BODY + 1));
    }

    private Answer answer(String method, String path, byte[] body) {
        if (method.equals("POST") && path.equals(PATH)) {
            return start(body);
        }
        if (!method.equals("GET")) {
            return new Answer(405, problem("use GET, or POST " + PATH + " with {\"step\":\"ID\"}"));
        }
        if (path.equals(PATH)) {
            return new Answer(
                    200,
                    new NodeOperations.Listing(
                            Optional.of(List.copyOf(operations.all().keySet())), operations.current()));
        }
        String id = path.startsWith(PATH + "/") ? path.substring(PATH.length() + 1) : "";
        return operations
                .find(id)
                .map(run -> new Answer(200, run.report()))
                .orElseGet(() -> new Answer(404, problem("this process has not started a step '" + id + "'")));
    }

    private Answer start(byte[] body) {
        String id = body.length > MAX_BODY ? "" : stepId(body);
        if (!id.matches("[A-Za-z0-9._-]{1,200}")) {
            return new Answer(400, problem("expected {\"step\":\"ID\"} with the id of a step of a plan"));
        }
        Optional<Step> found = steps.find(id);
        if (found.isEmpty()) {
            return new Answer(403, problem("the cluster has no step '" + id + "'; start a plan to create one"));
        }
        Step step = found.get();
        if (!step.id().equals(id) || !step.app().equals(app) || step.instance() != instance) {
            return new Answer(
                    403,
                    problem("step '" + id + "' is for instance " + step.instance() + " of " + step.app()
                            + ", and this is instance " + instance + " of " + app));
        }
        try {
            return operations
                    .follow(step)
                    .map(run -> new Answer(202, run.report()))
                    .orElseGet(() -> new Answer(
                            409,
                            problem("this node runs step '"
                                    + operations.current().orElse("") + "'; one at a time")));
        } catch (IllegalArgumentException e) {
            return new Answer(404, problem(String.valueOf(e.getMessage())));
        }
    }

    private static String stepId(byte[] body) {
        try {
            return Json.parse(body).as(NodeOperations.Start.class).step();
        } catch (JsonException e) {
            return "";
        }
    }

    private static NodeOperations.Failure problem(String reason) {
        return new NodeOperations.Failure(reason);
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        try (exchange) {
            byte[] bytes = (answer.body().json() + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
