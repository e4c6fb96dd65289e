package io.slipway.cli;

import static java.util.Map.entry;

import io.slipway.client.About;
import io.slipway.client.AgentPool;
import io.slipway.client.Alerts;
import io.slipway.client.Auth;
import io.slipway.client.Bundles;
import io.slipway.client.Capacity;
import io.slipway.client.EdgeStatus;
import io.slipway.client.Folders;
import io.slipway.client.Groups;
import io.slipway.client.History;
import io.slipway.client.JoinToken;
import io.slipway.client.Kafka;
import io.slipway.client.LogEncryption;
import io.slipway.client.LogFormat;
import io.slipway.client.Logs;
import io.slipway.client.Machine;
import io.slipway.client.Master;
import io.slipway.client.Network;
import io.slipway.client.Nodes;
import io.slipway.client.Overview;
import io.slipway.client.Policies;
import io.slipway.client.ProblemReport;
import io.slipway.client.Production;
import io.slipway.client.Release;
import io.slipway.client.ReleasePlan;
import io.slipway.client.Secret;
import io.slipway.client.ServiceReports;
import io.slipway.client.ServiceUser;
import io.slipway.client.Spark;
import io.slipway.client.Timeseries;
import io.slipway.client.Volumes;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.testing.Responses;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** A fake front door on the loopback address, with scripted responses over real HTTP. */
final class FakeDoor implements HttpHandler, AutoCloseable {
    /** The responses to these requests are completed. */
    private static final Map<String, Class<? extends Record>> RECORDS = Map.ofEntries(
            entry("GET /slipway/v1/volumes", Volumes.Listing.class),
            entry("GET /slipway/v1/overview/counts", Overview.Counts.class),
            entry("GET /slipway/v1/overview/(services|nodes|tasks)", Overview.Page.class),
            entry("GET /slipway/v1/overview/services/.*", Overview.Service.class),
            entry("GET /service/.*/pod/status", ServiceReports.Nodes.class),
            entry("GET /services/.*/copies", ServiceReports.Verdict.class),
            entry(".* /api/v1/files.*", Timeseries.Upload.class),
            entry("GET .*/dead-letters/open", Timeseries.OpenLetters.class),
            entry("POST .*/dead-letters/replay", Timeseries.Replayed.class),
            entry("GET /slipway/v1/folders", Folders.Listing.class),
            entry("GET /system/v1/policies/effective", Policies.Effective.class),
            entry("GET /slipway/v1/.*/rollback", Groups.Rollback.class),
            entry("POST /slipway/v1/releases[?]dryRun|POST /slipway/v1/releases/plan", ReleasePlan.class),
            entry("POST /slipway/v1/releases", Release.class),
            entry("GET /service/.*/show/topics", Kafka.Topics.class),
            entry("GET /service/.*/show/topic", Kafka.Topic.class),
            entry("GET /service/.*/show/groups", Kafka.Groups.class),
            entry("GET /service/.*/show/group", Kafka.GroupDetails.class),
            entry("GET /service/.*/show/group-reset", Kafka.ResetPlan.class),
            entry("GET /service/.*/show/users", ServiceUser.Listing.class),
            entry("GET /service/.*/show/controllers", Kafka.Quorum.class),
            entry("GET /slipway/v1/problems", ProblemReport.class),
            entry("GET /slipway/v1/releases", Release.Listing.class),
            entry("GET /slipway/v1/releases/.*|POST /slipway/v1/releases/[^/]+/.*", Release.class),
            entry(".* /slipway/v1/network", Network.Status.class),
            entry("GET /slipway/v1/capacity", Capacity.Report.class),
            entry("POST /slipway/v1/capacity/fit", Capacity.Forecast.class),
            entry(".* /slipway/v1/capacity/spread", Capacity.Spread.class),
            entry("GET /slipway/v1/history/.*", History.Chart.class),
            entry("GET /slipway/v1/alerts", Alerts.Listing.class),
            entry("(PUT|PATCH) /slipway/v1/alerts/receivers/.*", Alerts.Receiver.class),
            entry("PUT /slipway/v1/alerts/silences/.*", Alerts.Silence.class),
            entry(".* /slipway/v1/logs", Logs.Page.class),
            entry("GET /slipway/v1/production", Production.Gaps.class),
            entry(".* /system/v1/masters.*", Master.Listing.class),
            entry(".* /system/v1/format.*", LogFormat.class),
            entry(".* /system/v1/encryption", LogEncryption.class),
            entry("GET /system/v1/about", About.class),
            entry("GET /system/v1/join-tokens", JoinToken.Listing.class),
            entry("POST /system/v1/(reusable-)?join-tokens", JoinToken.class),
            entry("GET /system/v1/machines", Machine.Listing.class),
            entry("POST /system/v1/revoked-agents", Nodes.Revocation.class),
            entry("GET /acs/api/v1/auth/whoami", Auth.Account.class),
            entry("GET /acs/api/v1/users", Auth.Users.class),
            entry("GET /acs/api/v1/tokens", Auth.Tokens.class),
            entry("POST /acs/api/v1/tokens", Auth.Token.class),
            entry("GET /secrets/v1/.*", Secret.Content.class),
            entry("GET /package/bundles", Bundles.Listing.class),
            entry("POST /package/bundles", Bundles.Check.class),
            entry("GET /net/v1/routes", EdgeStatus.Listing.class),
            entry("GET /service/[^/]*agents[^/]*/v1/status", AgentPool.Status.class),
            entry("PUT /service/.*/v1/templates/.*", AgentPool.Template.class),
            entry("GET /service/.*/v1/submissions", Spark.Driver.class),
            entry("GET /service/.*/v1/applications", Spark.Application.class),
            entry("GET /service/.*/v1/files/.*", Spark.Upload.class));

    static final String VERSION = "GET /dcos-metadata/dcos-version.json";

    /** Without the requests for the {@link #VERSION}, which every command makes first. */
    final List<HttpRequest> asked = new ArrayList<>();

    int versionsAsked;
    private final Map<String, Function<HttpRequest, HttpResponse>> answers = new LinkedHashMap<>();
    private final HttpServer server;

    FakeDoor() {
        server = HttpServer.start(HttpServerConfig.loopback(0), this);
        on("GET /v2/info", 200, "{\"name\":\"marathon\",\"version\":\"0.1.0\"}");
        on(VERSION, 200, "{\"slipway-version\":\"0.4.0\"}");
        on("GET /v2/queue", 200, "{\"queue\":[]}");
        on("GET /v2/deployments", 200, "[]");
        on("GET /v2/apps", 200, "{\"apps\":[]}");
        on("GET /mesos/slaves", 200, "{\"slaves\":[]}");
        on("GET /v2/pods/::status", 200, "[]");
        on("GET /v1/jobs", 200, "[]");
        on("POST /package/list", 200, "{}");
        on("POST /slipway/v1/capacity/fit", 200, "{\"fits\":true}");
        Stream.of(
                        "volumes",
                        "problems",
                        "releases",
                        "network",
                        "overview/counts",
                        "overview/services",
                        "overview/nodes",
                        "overview/tasks")
                .forEach(list -> on("GET /slipway/v1/" + list, 200, "{}"));
    }

    /** Sets the response to {@code METHOD /path}. */
    synchronized FakeDoor on(String request, int status, String json) {
        return on(request, http -> HttpResponse.json(status, json));
    }

    synchronized FakeDoor on(String request, Function<HttpRequest, HttpResponse> answer) {
        answers.put(request, answer);
        return this;
    }

    String url() {
        return "http://127.0.0.1:" + server.port();
    }

    /** The request bodies of {@code METHOD /path}, in order. */
    synchronized List<String> bodies(String request) {
        return asked.stream()
                .filter(http -> (http.method() + " " + http.path()).equals(request))
                .map(HttpRequest::text)
                .toList();
    }

    @Override
    public synchronized CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        String name = request.method() + " " + request.path();
        if (name.equals(VERSION)) {
            versionsAsked++;
        } else {
            asked.add(request);
        }
        Function<HttpRequest, HttpResponse> answer = answers.get(name);
        return CompletableFuture.completedFuture(
                answer == null
                        ? HttpResponse.json(404, "{\"message\":\"" + name + " is not there\"}")
                        : completed(
                                name + (request.query().flag("dryRun", false) ? "?dryRun" : ""),
                                answer.apply(request)));
    }

    private static HttpResponse completed(String request, HttpResponse response) {
        return RECORDS.entrySet().stream()
                .filter(route -> request.matches(route.getKey()))
                .findFirst()
                .<HttpResponse>map(route ->
                        response instanceof HttpResponse.Full full && full.status() < 300 && full.body().length > 0
                                ? new HttpResponse.Full(
                                        full.status(),
                                        full.headers(),
                                        Responses.complete(full.text(), route.getValue())
                                                .getBytes(StandardCharsets.UTF_8))
                                : response)
                .orElse(response);
    }

    @Override
    public void close() {
        server.close();
    }
}
