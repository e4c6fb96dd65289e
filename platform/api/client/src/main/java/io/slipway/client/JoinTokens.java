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
        return api.get(PATH, JoinToken.Listing.class).tokens();
    }

    /**
     * Creates a token.
     *
     * @param name the only agent that can use it; empty for any new agent
     * @param expires the validity, such as {@code 1h}
     */
    public JoinToken create(Optional<String> name, String expires) {
        return api.send(
                "POST",
                PATH,
                new JoinToken.Request(Optional.of("agent"), Optional.of(expires), name).json(),
                JoinToken.class);
    }

    /** Creates a token for several agents. */
    public JoinToken create(ReusableToken token) {
        return api.send("POST", "/system/v1/reusable-join-tokens", token.json(), JoinToken.class);
    }

    /** The agents that joined with reusable tokens; none in a cluster without TLS. */
    public List<Machine> machines() {
        return ApiClient.unlessMissing(() ->
                        api.get("/system/v1/machines", Machine.Listing.class).machines())
                .orElse(List.of());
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
