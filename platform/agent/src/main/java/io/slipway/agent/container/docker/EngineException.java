package io.slipway.agent.container.docker;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The engine has refused a request, or has not answered. The message is for users. */
final class EngineException extends IOException {
    private final int status;

    /** @param status of the response; 0 without one */
    EngineException(int status, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    /** Whether there was no complete answer, so the request may or may not have had an effect. */
    boolean isUnanswered() {
        return status == 0;
    }

    boolean isNotFound() {
        return status == 404;
    }
}
