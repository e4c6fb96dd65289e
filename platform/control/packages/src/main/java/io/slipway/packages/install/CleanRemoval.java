package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.packages.render.PackageLabels;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.web.WebClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes services that have to release their resources first, such as those made with the DC/OS SDK, or
 * to delete their data in other services. It restarts the
 * service with {@code SDK_UNINSTALL=true}. The service then ends its tasks and unreserves its resources. When its plan
 * {@code deploy} is complete, the app is deleted. The state of a removal is stored in the app, so a new leader can
 * continue it. Thread-safe.
 */
public final class CleanRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(CleanRemoval.class);
    private static final String LABEL = "DCOS_COMMONS_UNINSTALL";
    private static final String VERSION = "DCOS_COMMONS_API_VERSION";
    private static final String VARIABLE = "SDK_UNINSTALL";

    /** The environment variable that marks the persistent data for deletion. */
    private static final String WIPE = "SLIPWAY_WIPE";

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private final Upstream marathon;
    private final EventLoop loop;
    private final Duration period;
    private final HttpClient client =
            WebClient.plain().connectTimeout(ANSWER_LIMIT).build();
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private volatile boolean leads;

    /**
     * Checks the running removals on an event loop.
     *
     * @param marathon the scheduler's API, called as the package manager itself to delete apps whose removal users
     *     started
     * @param period the time between two checks of a plan
     */
    public CleanRemoval(HttpTransport marathon, EventLoop loop, Duration period) {
        this.marathon = new Upstream(marathon, "Marathon");
        this.loop = loop;
        this.period = period;
    }

    /** Whether the service supports this kind of removal, according to its labels, and is running. */
    static boolean isSupported(JsonNode app) {
        return app.path("labels").has(LABEL) && Endpoint.runs(app);
    }

    /** Restarts the service for its removal, on behalf of the caller. */
    CompletableFuture<Void> start(Upstream asCaller, Caller caller, JsonNode app, boolean wipe) {
        ObjectNode environment = app.path("env") instanceof ObjectNode present ? present.deepCopy() : Json.object();
        environment.put(VARIABLE, "true");
        if (wipe) {
            environment.put(WIPE, "true");
        }
        String id = app.path("id").asText();
        JsonNode change = Json.object().set("env", environment);
        return asCaller.send(caller, "PUT", "/v2/apps" + id + "?force=true", change)
                .thenAccept(done -> track(id));
    }

    /** Continues the removals that a previous leader started. */
    public void resume() {
        leads = true;
        findRunning();
    }

    private void findRunning() {
        marathon.get(new Caller(""), "/v2/apps?label=" + PackageLabels.NAME).whenComplete((answer, failure) -> {
            if (!leads) {
                return;
            }
            if (failure != null) {
                loop.schedule(period, this::findRunning);
                return;
            }
            for (JsonNode app : answer.path("apps")) {
                if (app.path("env").path(VARIABLE).asText().equals("true")
                        && (app.path("labels").has(LABEL) || app.path("env").has(WIPE))) {
                    track(app.path("id").asText());
                }
            }
        });
    }

    /** Stops checking removals, because this master no longer leads. */
    public void stop() {
        leads = false;
        running.clear();
    }

    private void track(String id) {
        if (running.add(id)) {
            LOG.info("service {} cleans up; its app is deleted when it has done so", id);
            loop.schedule(period, () -> check(id));
        }
    }

    private void check(String id) {
        if (!running.contains(id)) {
            return;
        }
        marathon.get(new Caller(""), "/v2/apps" + id + "?embed=app.tasks")
                .thenCompose(answer -> check(id, answer.path("app")))
                .whenComplete((done, failure) -> {
                    if (Boolean.TRUE.equals(done) || Upstream.statusOf(failure) == 404) {
                        running.remove(id);
                    } else {
                        loop.schedule(period, () -> check(id));
                    }
                });
    }

    private CompletableFuture<Boolean> check(String id, JsonNode app) {
        if (!app.path("env").path(VARIABLE).asText().equals("true")) {
            return CompletableFuture.completedFuture(true); // a user has cancelled the removal
        }
        Optional<URI> server = Endpoint.of(app);
        if (server.isEmpty() || !app.path("deployments").isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        String version = app.path("labels").path(VERSION).asText("v1");
        // Resolving it would let a label that begins with a slash name another host.
        return complete(URI.create(server.get() + "/" + version + "/plans/deploy"))
                .thenCompose(complete -> {
                    if (!complete) {
                        return CompletableFuture.completedFuture(false);
                    }
                    LOG.info("service {} has cleaned up; its app is deleted", id);
                    String wipe = app.path("env").has(WIPE) ? "&wipe=true" : "";
                    return removed(app)
                            .thenCompose(path -> marathon.send(
                                    new Caller(""), "DELETE", path + "?force=true" + wipe, MissingNode.getInstance()))
                            .thenApply(deleted -> true);
                });
    }

    /** The app, or its package's group if that has nothing else: users can write any group into the label. */
    private CompletableFuture<String> removed(JsonNode app) {
        String id = app.path("id").asText();
        String group = id.substring(0, id.lastIndexOf('/'));
        if (group.isEmpty()
                || !app.path("labels").path(PackageLabels.GROUP).asText().equals(group)) {
            return CompletableFuture.completedFuture("/v2/apps" + id);
        }
        return marathon.get(new Caller(""), "/v2/groups" + group).thenApply(found -> {
            boolean alone = found.path("apps").size() == 1
                    && found.path("pods").isEmpty()
                    && found.path("groups").isEmpty();
            return alone ? "/v2/groups" + group : "/v2/apps" + id;
        });
    }

    private CompletableFuture<Boolean> complete(URI plan) {
        HttpRequest request = HttpRequest.newBuilder(plan).timeout(ANSWER_LIMIT).build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .orTimeout(2 * ANSWER_LIMIT.toSeconds(), TimeUnit.SECONDS) // the timeout of the request only covers the
                // time until the response starts
                .thenApply(CleanRemoval::isComplete);
    }

    private static boolean isComplete(HttpResponse<String> answer) {
        try {
            return answer.statusCode() == 200
                    && Json.parse(answer.body()).path("status").asText().equals("COMPLETE");
        } catch (JsonException e) {
            return false;
        }
    }
}
