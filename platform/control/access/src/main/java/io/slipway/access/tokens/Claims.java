package io.slipway.access.tokens;

import io.slipway.access.permissions.Identity;
import io.slipway.access.users.User;
import io.slipway.marathonapi.PathId;
import java.time.Instant;

/**
 * The claims of a token of this cluster.
 *
 * @param uid the user
 * @param id the id of the token ({@code jti})
 * @param issued in whole seconds
 * @param expires in whole seconds
 * @param stamp the user's stamp at the time of the login; empty for an API token, which is stored by its id
 * @param trust the name of the trust that it was exchanged by; else empty
 * @param preview the only path that it is for; empty for all rights of its user
 */
public record Claims(
        String uid, String id, Instant issued, Instant expires, String stamp, String trust, String preview) {

    /** Of a token that was not exchanged. */
    public Claims(String uid, String id, Instant issued, Instant expires, String stamp) {
        this(uid, id, issued, expires, stamp, "", "");
    }

    /** The caller that its user is with this token. */
    public Identity identity(User user) {
        return preview.isEmpty() ? user.identity() : user.identity().inPreview(PathId.absolute(preview));
    }

    public boolean isApiToken() {
        return stamp.isEmpty();
    }
}
