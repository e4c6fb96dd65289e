package io.slipway.access.http;

import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Requester;
import io.slipway.access.tokens.Sessions;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** The caller of a request, according to its credentials. */
sealed interface Caller {
    /**
     * A caller with valid credentials.
     *
     * @param token the id of the token; empty for nodes and tasks
     * @param expires when the token expires
     * @param api whether it is an API token, or one from a trust
     * @param cookie whether the token came from a cookie, which browsers send without being asked
     * @param present returns the current identity and permissions, or empty once the credentials are no longer valid.
     *     Reads memory only
     */
    record Known(
            Identity identity,
            String token,
            Instant expires,
            boolean api,
            boolean cookie,
            Supplier<Optional<Identity>> present)
            implements Caller {
        Requester requester() {
            return new Requester(identity, present);
        }

        static Known node(Identity identity) {
            return new Known(identity, "", Instant.MAX, false, false, () -> Optional.of(identity));
        }
    }

    /**
     * A caller without valid credentials.
     *
     * @param why the reason, as text for the user
     * @param doubt whether the token may be valid on a master with newer state
     */
    record Unknown(String why, Sessions.Doubt doubt) implements Caller {
        Unknown(String why) {
            this(why, Sessions.Doubt.NONE);
        }
    }
}
