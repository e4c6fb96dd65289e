package io.slipway.access.permissions;

import io.slipway.http.HttpError;
import io.slipway.http.HttpResponse;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Who has sent a request. The gate attaches it to those that it lets pass.
 *
 * @param sender with the permissions at the gate
 * @param present with the current ones; empty once the credentials are no longer valid
 */
public record Requester(Identity sender, Supplier<Optional<Identity>> present) {
    /**
     * The sender with the current permissions.
     *
     * @throws HttpError 503 if the look-up fails. The gate then tells an ended login from a master that reads its log
     */
    public Identity identity() {
        return present.get().orElseThrow(() -> new NotFound(sender.name()));
    }

    private static final class NotFound extends HttpError {
        private static final long serialVersionUID = 1;

        NotFound(String name) {
            super(503, "the roles of " + name + " cannot be looked up now. Try again in a moment");
        }

        @Override
        public HttpResponse answer() {
            HttpResponse answer = super.answer();
            return answer.withHeaders(answer.headers().with("Retry-After", "1"));
        }
    }
}
