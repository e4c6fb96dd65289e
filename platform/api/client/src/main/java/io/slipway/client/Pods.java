package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Pods: {@code /v2/pods}. Thread-safe. */
public final class Pods {
    private static final String PODS = "/v2/pods";

    private final ApiClient api;

    Pods(ApiClient api) {
        this.api = api;
    }

    /** All pods with their instances. */
    public List<Pod> list() {
        return api.get(PODS + "/::status").items().stream().map(Pod::new).toList();
    }

    /** The pod with this id; empty if it does not exist. */
    public Optional<Pod> find(String id) {
        String absolute = id.startsWith("/") ? id : "/" + id;
        return list().stream().filter(pod -> pod.id().equals(absolute)).findFirst();
    }

    /**
     * The definition of a pod with the tasks, counts and deployments that an app has, for code that follows both. One
     * task stands for each instance. Empty if the pod does not exist.
     */
    public Optional<App> findAsApp(String id) {
        try {
            Json status = api.get(Paths.ofId(PODS, id) + "::status?embed=tasks");
            Map<String, Json> fields = new LinkedHashMap<>(status.get("spec").fields());
            fields.putAll(status.get("progress").fields());
            return Optional.of(new App(Json.object(fields)));
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The versions, newest first. */
    public List<String> versions(String id) {
        return api.get(Paths.ofId(PODS, id) + "::versions").texts();
    }

    /** The definition of a version. */
    public Json version(String id, String version) {
        return api.get(Paths.ofId(PODS, id) + "::versions/" + Paths.segment(version));
    }

    /** Creates a pod. */
    public Change create(Json definition) {
        return api.deploy("POST", PODS, definition, "");
    }

    /** Replaces the definition of a pod. */
    public Change replace(String id, Json definition, boolean force) {
        return api.deploy("PUT", Paths.ofId(PODS, id) + "?force=" + force, definition, "");
    }

    /** Changes the number of instances. It is refused if somebody else has changed the pod since it was read. */
    public Change scale(Pod pod, int instances, boolean force) {
        Json scaling = Json.object().with("kind", "fixed").with("instances", instances);
        return change(pod, "scaling", scaling, force);
    }

    /** Sets the field {@code autoscale}; an empty object removes it. It is refused like {@link #scale}. */
    public Change autoscale(Pod pod, Json policy, boolean force) {
        return change(pod, "autoscale", policy, force);
    }

    private Change change(Pod pod, String field, Json value, boolean force) {
        return api.deploy(
                "PUT",
                Paths.ofId(PODS, pod.id()) + "?force=" + force,
                pod.definition().with(field, value),
                pod.definition().get("version").text(""));
    }

    /** Stops an instance, if it exists. The pod starts it again, with its volumes. */
    public void kill(String id, String instance) {
        try {
            Json unused =
                    api.send("DELETE", Paths.ofId(PODS, id) + "::instances/" + Paths.segment(instance), Json.MISSING);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    /** Deletes a pod. */
    public Change remove(String id, boolean force) {
        return remove(id, force, false);
    }

    /** Deletes a pod; with {@code wipe} also its persistent volumes. */
    public Change remove(String id, boolean force, boolean wipe) {
        String query = "?force=" + force + (wipe ? "&wipe=true" : "");
        return Change.of(api.change("DELETE", Paths.ofId(PODS, id) + query, Json.MISSING));
    }
}
