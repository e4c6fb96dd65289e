package io.slipway.routing;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.PathId;
import java.util.Optional;

/** Decides who may use the services of apps. Thread-safe. */
public interface ServiceAccess {
    /** Whether a request may go to a service. */
    sealed interface Decision {
        /**
         * It may.
         *
         * @param fields what the service gets
         * @param added to its response
         * @param guest whether the caller has no role for the service, so that the front door does not vouch for it
         */
        record Allowed(Headers fields, Headers added, boolean guest) implements Decision {
            public Allowed(Headers fields) {
                this(fields, Headers.NONE, false);
            }
        }

        /** It may not. */
        record Denied(HttpResponse response) implements Decision {}
    }

    /**
     * Checks a request.
     *
     * @param app whose service it is for
     * @param ownLogin whether the service has its own login, so that everyone may connect
     */
    Decision check(HttpRequest request, PathId app, boolean ownLogin);

    /** Whether a header field of a response would set the front door's own session cookie. */
    boolean setsSessionCookie(String name, String value);

    /** The value of a secret of a service, for its {@link io.slipway.http.DoorProof}. */
    default Optional<String> secret(String path) {
        return Optional.empty();
    }
}
