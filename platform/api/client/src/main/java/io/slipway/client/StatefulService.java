package io.slipway.client;

import io.slipway.client.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A service with its own plans, such as Kafka: {@code /service/<name>/v1}. The cluster serves this API for apps, and
 * schedulers of the DC/OS service SDK serve it themselves. Thread-safe.
 */
public final class StatefulService {
    private final ApiClient api;
    private final String base;

    /** Always answered by the cluster, also for an app that serves {@link #base} itself. */
    private final String own;

    /** @param name the id of the app, such as {@code kafka} or {@code /data/kafka} */
    StatefulService(ApiClient api, String name) {
        this.api = api;
        this.base = Paths.below("/service", name) + "/v1";
        this.own = Paths.below("/services", name) + "/v1";
    }

    /** The names of its plans. */
    public List<String> plans() {
        return api.get(base + "/plans").texts();
    }

    /** A plan with its phases and steps, whatever its status. */
    public ServicePlan plan(String name) {
        return whole("/plans/" + Paths.segment(name), 417, ServicePlan.class);
    }

    /** @param failed the status that says that the service has a problem, not the request */
    private <T extends Record> T whole(String path, int failed, Class<T> type) {
        try {
            return api.get(base + path, type);
        } catch (ClientException e) {
            if (e.status() == failed && e.body().isObject()) {
                return ApiClient.decode(e.body(), type, base + path);
            }
            throw e;
        }
    }

    /** Starts a plan. */
    public Json start(String plan, Map<String, String> parameters) {
        return api.send("POST", base + "/plans/" + Paths.segment(plan) + "/start", json(parameters));
    }

    private static Json json(Map<String, String> parameters) {
        Json body = Json.object();
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            body = body.with(parameter.getKey(), parameter.getValue());
        }
        return body;
    }

    /**
     * Changes a plan that was started.
     *
     * @param command such as {@code interrupt}, {@code continue} or {@code forceComplete}
     * @param phase name or id; empty for all
     * @param step name or id; empty for all
     */
    public Json change(String plan, String command, String phase, String step) {
        String query = phase.isEmpty() ? "" : "?phase=" + Paths.segment(phase);
        return api.send(
                "POST",
                base + "/plans/" + Paths.segment(plan) + "/" + command + query
                        + (step.isEmpty() ? "" : "&step=" + Paths.segment(step)),
                Json.MISSING);
    }

    /** Its nodes, with the status of their tasks. */
    public ServiceReports.Nodes pods() {
        return api.get(base + "/pod/status", ServiceReports.Nodes.class);
    }

    /**
     * Pauses a node: an idle task keeps its place.
     *
     * @param force also if the other nodes need it
     */
    public Json pause(String pod, boolean force) {
        return api.send(
                "POST", base + "/pod/" + Paths.segment(pod) + "/pause" + (force ? "?force=true" : ""), Json.MISSING);
    }

    /** Starts a paused node again. */
    public Json resume(String pod) {
        return api.send("POST", base + "/pod/" + Paths.segment(pod) + "/resume", Json.MISSING);
    }

    /**
     * Why its nodes on a host must not stop now; empty if they may.
     *
     * @param allowUnavailable whether data may be unavailable that has no replica on another host
     */
    public List<String> whyNeeded(String host, boolean allowUnavailable) {
        return api.get(
                        own + "/hosts/" + Paths.segment(host) + "/may-stop?allow_unavailable=" + allowUnavailable,
                        ServiceReports.Verdict.class)
                .reasons();
    }

    /** Why its nodes on a host have not caught up with the others; empty if they have. */
    public List<String> whyBehind(String host) {
        return api.get(own + "/hosts/" + Paths.segment(host) + "/in-sync", ServiceReports.Verdict.class)
                .reasons();
    }

    /** Why a node may have the only copy of some data; empty if other nodes have all of it. */
    public List<String> whyOnlyCopy(long instance) {
        return api.get(own + "/instances/" + instance + "/copies", ServiceReports.Verdict.class)
                .reasons();
    }

    /** Whether it is healthy, and the reasons if not. */
    public ServiceReports.Health health() {
        return whole("/health", 500, ServiceReports.Health.class);
    }

    /** Why agents cannot run its missing nodes. */
    public ServiceReports.Offers offers() {
        return api.get(base + "/debug/offers", ServiceReports.Offers.class);
    }

    /** The names of its endpoints. */
    public List<String> endpoints() {
        return api.get(base + "/endpoints").texts();
    }

    /** The addresses of an endpoint. */
    public ServiceReports.Endpoint endpoint(String name) {
        return api.get(base + "/endpoints/" + Paths.segment(name), ServiceReports.Endpoint.class);
    }

    /**
     * A report of the service itself, such as {@code topics} of Kafka.
     *
     * @param parameters letters, digits, dots, dashes, underscores and commas
     */
    public Json report(String name, Map<String, String> parameters) {
        String query = parameters.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + Paths.value(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return api.get(base + "/show/" + Paths.segment(name) + (query.isEmpty() ? "" : "?" + query));
    }

    /** The same as a record, such as one of {@link Kafka}. */
    public <T extends Record> T report(String name, Map<String, String> parameters, Class<T> type) {
        return ApiClient.decode(report(name, parameters), type, base + "/show/" + name);
    }

    /** The users of Kafka or PostgreSQL. */
    public List<ServiceUser> users() {
        return report("users", Map.of(), ServiceUser.Listing.class).users();
    }

    /** What the plan {@code configure} would delete with these parameters, in words. */
    public List<String> deletions(Map<String, String> parameters) {
        byte[] bytes = json(parameters).toString().getBytes(StandardCharsets.UTF_8);
        return report(
                        "deletions",
                        Map.of("values", Base64.getUrlEncoder().withoutPadding().encodeToString(bytes)),
                        ServiceReports.Deletions.class)
                .losses();
    }

    /** The present configuration. */
    public Json configuration() {
        return api.get(base + "/configurations/target");
    }

    /** The ids of all configurations. */
    public List<String> configurations() {
        return api.get(base + "/configurations").texts();
    }

    /** An earlier configuration. */
    public Json configuration(String id) {
        return api.get(base + "/configurations/" + Paths.segment(id));
    }
}
