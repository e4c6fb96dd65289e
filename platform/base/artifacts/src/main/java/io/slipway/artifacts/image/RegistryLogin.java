package io.slipway.artifacts.image;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The credentials for a registry.
 *
 * @param identityToken what some registries issue in place of a password; empty without one
 */
public record RegistryLogin(String user, String password, String identityToken) {
    private static final JsonMapper JSON = new JsonMapper();

    /**
     * Finds the login for a registry in a file that {@code docker login} wrote: {@code config.json} or the older {@code
     * .dockercfg}. It never asks a {@link CredentialHelper}.
     *
     * @param source where the text is from, for messages
     * @throws IllegalArgumentException if it is not such a file; the message has nothing of its content
     */
    public static Optional<RegistryLogin> find(byte[] config, String registry, String source) {
        JsonNode json = parse(config, registry, source);
        return entries(json.has("auths") ? json.path("auths") : json, registry)
                .flatMap(entry -> of(entry.getValue(), "the login for " + registry + " in " + source).stream())
                .findFirst();
    }

    static JsonNode parse(byte[] config, String registry, String source) {
        JsonNode json;
        try {
            json = JSON.readTree(config);
        } catch (IOException e) {
            json = JSON.missingNode(); // the exception may quote a password
        }
        if (!json.isObject()) {
            throw new IllegalArgumentException(source + " is not a Docker configuration; expected JSON such as"
                    + " {\"auths\":{\"" + registry + "\":{\"username\":\"...\",\"password\":\"...\"}}}");
        }
        return json;
    }

    /** The entries for a registry in an object whose keys are hosts or URLs. */
    static Stream<Map.Entry<String, JsonNode>> entries(JsonNode byServer, String registry) {
        return byServer.properties().stream()
                .filter(entry -> ImageName.registry(
                                entry.getKey().replaceFirst("^https?://", "").replaceFirst("/.*", ""))
                        .equals(registry));
    }

    private static Optional<RegistryLogin> of(JsonNode entry, String what) {
        String token = entry.path("identitytoken").asText("");
        String auth = entry.path("auth").asText("");
        if (auth.isEmpty()) {
            String user = entry.path("username").asText("");
            return user.isEmpty() && token.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new RegistryLogin(user, entry.path("password").asText(""), token));
        }
        String pair;
        try {
            pair = new String(Base64.getMimeDecoder().decode(auth), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            pair = "";
        }
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException(what + " is not valid; expected USER:PASSWORD in Base64 as 'auth'");
        }
        // 'echo user:password | base64' includes the end of the line.
        return Optional.of(new RegistryLogin(
                pair.substring(0, colon), pair.substring(colon + 1).replaceFirst("\r?\n$", ""), token));
    }

    /** The value of the header {@code Authorization}. */
    String basic() {
        return WebClient.basic(user + ":" + password);
    }

    @Override
    public String toString() {
        return "login of " + user;
    }
}
