package io.slipway.client;

import io.slipway.client.json.Json;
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
    public record Image(String id, List<String> names, long bytes, long containers) {}

    /**
     * What the registry of an image has told an agent's engine.
     *
     * @param problem empty if the engine can pull it
     * @param present whether the engine has an image of this name already
     */
    public record Check(String problem, String digest, boolean present) {}

    /** The registries for all teams, each with {@code app}, {@code addresses} and maybe its own {@code certificate}. */
    public List<Json> registries() {
        return api.get("/slipway/v1/images/registries").get("registries").items();
    }

    /** The images of an agent. Fails with the status 409 if it has no engine. */
    public List<Image> list(String agentId) {
        return api.get(path(agentId)).get("images").items().stream()
                .map(image -> new Image(
                        image.get("id").text(""),
                        image.get("names").texts(),
                        image.get("bytes").number(0),
                        image.get("containers").number(0)))
                .toList();
    }

    /**
     * Lets an agent ask the registry of an image.
     *
     * @param logins the text of a Docker configuration; otherwise only the agent's own logins are tried
     */
    public Check check(String agentId, String image, Optional<String> logins) {
        Json body = Json.object().with("image", image);
        Json check = api.send(
                "POST",
                path(agentId) + "/check",
                logins.map(text -> body.with("logins", text)).orElse(body));
        return new Check(
                check.get("problem").text(""),
                check.get("digest").text(""),
                check.get("present").flag(false));
    }

    /**
     * The images that all instances of an app or pod run, each with its digest, by the names of the containers. Fails
     * with the status 409 while it is being changed, if an instance is not healthy, or if instances differ.
     */
    public Map<String, String> running(String id) {
        Map<String, String> images = new LinkedHashMap<>();
        api.get(Paths.below("/slipway/v1/images/running", id))
                .get("containers")
                .items()
                .forEach(one ->
                        images.put(one.get("name").text(""), one.get("image").text("")));
        return images;
    }

    private static String path(String agentId) {
        return "/agent/" + Paths.segment(agentId) + "/images";
    }
}
