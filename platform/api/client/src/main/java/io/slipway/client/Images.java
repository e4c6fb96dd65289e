package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The container images of agents, and those that apps run. Thread-safe. */
public final class Images {
    private final ApiClient api;

    Images(ApiClient api) {
        this.api = api;
    }

    /**
     * An image that an agent's engine has.
     *
     * @param containers how many containers have it
     */
    public record Image(String id, long bytes, Instant created, long containers, List<String> names) {}

    /** The images of an agent. */
    public record Listing(List<Image> images) {}

    /**
     * A question about an image.
     *
     * @param logins the text of a Docker configuration
     */
    public record Query(String image, Optional<String> logins) implements JsonRecord {}

    /**
     * What the registry of an image has told an agent's engine.
     *
     * @param problem empty if the engine can pull it
     * @param present whether the engine has an image of this name already
     */
    public record Check(String problem, String digest, boolean present, List<String> platforms) {}

    /** The paths that an image declares as {@code VOLUME}s; empty while the agent is still pulling it. */
    public record DeclaredVolumes(Optional<List<String>> volumes) {}

    /**
     * A registry for all teams.
     *
     * @param certificate the one that it has made itself (PEM)
     */
    public record Registry(String app, List<String> addresses, Optional<String> certificate) implements JsonRecord {}

    /** All such registries. */
    public record Registries(List<Registry> registries) {}

    /** The images that all instances of an app or pod run, one for each container that has an image. */
    public record Running(String id, List<ContainerImage> containers) {}

    /** The image of a container, with its digest. */
    public record ContainerImage(String name, String image) {}

    /** The images that definitions, their kept versions and tasks need. */
    public record Needed(List<String> images) {}

    /** When teams were removed, by their names. They may exist again. */
    public record RemovedTeams(Map<String, Instant> removed) {}

    /** The registries for all teams. */
    public List<Registry> registries() {
        return api.get("/slipway/v1/images/registries", Registries.class).registries();
    }

    /** The images of an agent. Fails with the status 409 if it has no engine. */
    public List<Image> list(String agentId) {
        return api.get(path(agentId), Listing.class).images();
    }

    /**
     * Lets an agent ask the registry of an image.
     *
     * @param logins the text of a Docker configuration; otherwise only the agent's own logins are tried
     */
    public Check check(String agentId, String image, Optional<String> logins) {
        return api.send("POST", path(agentId) + "/check", new Query(image, logins).json(), Check.class);
    }

    /**
     * The images that all instances of an app or pod run, each with its digest, by the names of the containers.
     * Fails with the status 409 while it is being changed, if an instance is not healthy, or if instances differ.
     */
    public Map<String, String> running(String id) {
        Map<String, String> images = new LinkedHashMap<>();
        api.get(Paths.below("/slipway/v1/images/running", id), Running.class)
                .containers()
                .forEach(one -> images.put(one.name, one.image));
        return images;
    }

    static String path(String agentId) {
        return "/agent/" + Paths.segment(agentId) + "/images";
    }
}
