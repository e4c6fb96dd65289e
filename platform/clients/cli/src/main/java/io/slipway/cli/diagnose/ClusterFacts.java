package io.slipway.cli.diagnose;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.loop.Blocking;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Collects information from the API of a cluster. If the cluster stops responding, the remaining requests are skipped.
 */
final class ClusterFacts {
    private static final long ANSWER_SECONDS = 20;
    private static final int AGENTS_MAX = 50;
    private static final String SECRETS = "/secrets/v1/secret/default";
    private static final String LOG = "/logs/v2/component?skip=-2000";
    private static final Map<String, String> PAGES = pages();
    private static final Map<String, String> AGENT_PAGES = Map.of(
            "state.json", "/state",
            "metrics.txt", "/metrics/prometheus",
            "health.json", "/system/health/v1",
            "events.json", "/system/events?limit=1000",
            "process.txt", "/system/process");

    private final HttpTransport transport;
    private final Bundle bundle;
    private final Consumer<String> progress;
    private String error = "";

    ClusterFacts(HttpTransport transport, Bundle bundle, Consumer<String> progress) {
        this.transport = transport;
        this.bundle = bundle;
        this.progress = progress;
    }

    private static Map<String, String> pages() {
        Map<String, String> pages = new LinkedHashMap<>();
        pages.put("cluster/info.json", "/v2/info");
        pages.put("cluster/leader.json", "/v2/leader");
        pages.put("cluster/health.json", "/system/health/v1/report");
        pages.put("cluster/metrics.txt", "/metrics/prometheus");
        pages.put("cluster/metrics-mesos.json", "/mesos/metrics/snapshot");
        pages.put("cluster/process.txt", "/system/process");
        pages.put("cluster/log.txt", "/system/v1" + LOG);
        pages.put("cluster/events.json", "/system/events?limit=1000");
        pages.put("cluster/version.json", "/mesos/version");
        pages.put("cluster/flags.json", "/mesos/flags");
        pages.put("cluster/agents.json", "/mesos/slaves");
        pages.put("cluster/state-summary.json", "/mesos/state-summary");
        pages.put("cluster/allocation.json", "/mesos/allocation");
        pages.put("cluster/apps.json", "/v2/apps");
        pages.put("cluster/groups.json", "/v2/groups");
        pages.put("cluster/deployments.json", "/v2/deployments");
        pages.put("cluster/queue.json", "/v2/queue?embed=lastUnusedOffers");
        return pages;
    }

    void gather() {
        PAGES.forEach((name, path) -> fetch(name, path));
        List<Json> agents = agents();
        for (Json agent : agents.subList(0, Math.min(AGENTS_MAX, agents.size()))) {
            String id = agent.get("id").text("");
            String folder = "agents/" + fileName(agent.get("hostname").text(id)) + "-" + fileName(id) + "/";
            AGENT_PAGES.forEach((name, path) -> fetch(folder + name, "/agent/" + id + path));
            fetch(folder + "log.txt", "/system/v1/agent/" + id + LOG);
        }
        if (agents.size() > AGENTS_MAX) {
            bundle.missing("agents", "only " + AGENTS_MAX + " of " + agents.size() + " agents were queried");
        }
        if (error.isEmpty()) {
            learnSecrets();
        }
    }

    /** The values in the secret store are removed from the archive, wherever a program has printed them. */
    private void learnSecrets() {
        HttpResponse.Full answer = ask(SECRETS + "?list=true");
        if (answer == null || answer.status() != 200) {
            return;
        }
        for (Json path : parsed(answer).get("array").items()) {
            HttpResponse.Full secret = error.isEmpty() ? ask(SECRETS + "/" + path.text("")) : null;
            if (secret != null && secret.status() == 200) {
                parsed(secret).get("value").text().ifPresent(bundle::learn);
            }
        }
    }

    private static Json parsed(HttpResponse.Full answer) {
        try {
            return Json.parse(answer.body());
        } catch (JsonException e) {
            return Json.MISSING;
        }
    }

    private List<Json> agents() {
        HttpResponse.Full answer = error.isEmpty() ? ask("/mesos/slaves") : null;
        return answer == null || answer.status() != 200
                ? List.of()
                : parsed(answer).get("slaves").items();
    }

    private void fetch(String name, String path) {
        if (!error.isEmpty()) {
            bundle.missing(name, "skipped, because the API port did not respond before");
            return;
        }
        progress.accept(name);
        HttpResponse.Full answer = ask(path);
        if (answer == null) {
            bundle.missing(name, "GET " + path + ": " + error);
        } else if (answer.status() != 200) {
            bundle.missing(
                    name,
                    "GET " + path + " returned " + answer.status() + ": "
                            + answer.text().strip());
        } else {
            bundle.add(name, answer.text());
        }
    }

    private HttpResponse.@org.jspecify.annotations.Nullable Full ask(String path) {
        HttpRequest request = HttpRequest.of(
                "GET", path, Headers.of("Accept", path.endsWith(LOG) ? "text/plain" : "application/json"), new byte[0]);
        try {
            return CompletableFuture.supplyAsync(() -> transport.send(request), Blocking.THREADS)
                    .thenCompose(answer -> answer)
                    .get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            error = "no response within " + ANSWER_SECONDS + " s";
        } catch (ExecutionException e) {
            error = String.valueOf(e.getCause() == null ? e : e.getCause().getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            error = "interrupted";
        }
        return null;
    }

    private static String fileName(String text) {
        return text.replaceAll("[^A-Za-z0-9._-]", "_");
    }
}
