package io.slipway.access.tokens;

import java.time.Instant;

/**
 * The claims of a token of this cluster.
 *
 * @param uid the user
 * @param id the id of the token ({@code jti})
 * @param issued in whole seconds
 * @param expires in whole seconds
 * @param stamp the user's stamp at the time of the login; empty for an API token, which is stored by its id
 */
public record Claims(String uid, String id, Instant issued, Instant expires, String stamp) {
    public boolean isApiToken() {
        return stamp.isEmpty();
    }
}
