package io.slipway.http;

import io.slipway.runtime.codes.ErrorCode;

/** Error responses that tell a client, or a master that forwards for it, whether to send a request again. */
public final class RetryResponses {
    /** Marks the 503 of a master that was asked as the leader and is not: whoever forwarded the request tries again. */
    public static final String NOT_LEADING = "X-Slipway-Not-Leading";

    private RetryResponses() {}

    /** 503 with {@code Retry-After}: nothing was done, and the same request may succeed soon. */
    public static HttpResponse.Full retryLater(String reason) {
        HttpResponse.Full response = HttpResponse.message(503, reason);
        return new HttpResponse.Full(503, response.headers().with("Retry-After", "1"), response.body());
    }

    /** As {@link #retryLater}, for what a component has failed with. */
    public static HttpResponse unavailable(RuntimeException cause) {
        return retryLater("this master cannot answer now: " + cause.getMessage() + ". Try again.");
    }

    /** As {@link #retryLater}, for what only the leader can do: a follower that gets this asks the next leader. */
    public static HttpResponse notLeading(String reason) {
        return HttpResponse.error(503, ErrorCode.NOT_LEADING, reason)
                .withHeaders(retryLater(reason).headers().with(NOT_LEADING, "true"));
    }

    /** 502 without {@code Retry-After}: the request was sent to the leader, and nobody knows whether it was done. */
    public static HttpResponse outcomeUnknown(String reason) {
        return HttpResponse.message(
                502,
                "the leader did not answer (" + reason
                        + "). Whether the request took effect is not known; read, then try again.");
    }
}
