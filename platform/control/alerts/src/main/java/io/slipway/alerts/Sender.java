package io.slipway.alerts;

import io.slipway.alerts.message.Message;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Posts messages to receivers. */
@FunctionalInterface
public interface Sender {
    /** Makes one attempt, without blocking. The result always comes, within a time limit. */
    CompletableFuture<Result> send(Message message);

    /**
     * How a request has ended.
     *
     * @param status 0 without a response
     * @param reason in words, without the address or anything that the receiver has written
     * @param excerpt the beginning of an error response, which may repeat a secret
     * @param retryAfter how long the receiver asks to wait
     */
    record Result(int status, String reason, String excerpt, Duration retryAfter) {
        static Result unanswered(String reason) {
            return new Result(0, reason, "", Duration.ZERO);
        }

        public boolean isAccepted() {
            return status / 100 == 2;
        }
    }
}
