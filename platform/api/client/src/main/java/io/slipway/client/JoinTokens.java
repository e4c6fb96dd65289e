package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/** The tokens with which agents get their certificates: {@code /system/v1/join-tokens}. Thread-safe. */
public final class JoinTokens {
    private static final String PATH = "/system/v1/join-tokens";

    private final ApiClient api;

    JoinTokens(ApiClient api) {
        this.api = api;
    }

    /** All tokens, newest last. */
    public List<JoinToken> list() {
        return api.get(PATH).get("tokens").items().stream().map(JoinToken::new).toList();
    }

    /**
     * Creates a token.
     *
     * @param name the only agent that can use it; empty for any new agent
     * @param expires the validity, such as {@code 1h}
     */
    public JoinToken create(Optional<String> name, String expires) {
        Json body = Json.object().with("role", "agent").with("expires", expires);
        return new JoinToken(api.send("POST", PATH, name.isPresent() ? body.with("name", name.get()) : body));
    }

    /** Creates a token for several agents. */
    public JoinToken create(ReusableToken token) {
        return new JoinToken(api.send("POST", "/system/v1/reusable-join-tokens", token.json()));
    }

    /** The agents that joined with reusable tokens; none in a cluster without TLS. */
    public List<Machine> machines() {
        try {
            return api.get("/system/v1/machines").get("machines").items().stream()
                    .map(Machine::new)
                    .toList();
        } catch (ClientException e) {
            if (e.status() == 404) {
                return List.of();
            }
            throw e;
        }
    }

    /**
     * Revokes a token.
     *
     * @throws ClientException with status 404 if it does not exist
     */
    public void revoke(String id) {
        api.send("DELETE", PATH + "/" + Paths.segment(id), Json.MISSING);
    }
}
