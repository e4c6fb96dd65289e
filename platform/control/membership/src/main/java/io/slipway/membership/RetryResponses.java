package io.slipway.membership;

import io.slipway.http.HttpResponse;

/** Error responses that tell a client, or a master that forwards for it, whether to send a request again. */
public final class RetryResponses {
    /** Marks the 503 of a master that was asked as the leader and is not: whoever forwarded the request tries again. */
    static final String NOT_LEADING = "X-Slipway-Not-Leading";

    private RetryResponses() {}

    /** 503 with {@code Retry-After}: nothing was done, and the same request may succeed soon. */
    public static HttpResponse.Full retryLater(String reason) {
        HttpResponse.Full response = HttpResponse.message(503, reason);
        return new HttpResponse.Full(503, response.headers().with("Retry-After", "1"), response.body());
    }

    /** As {@link #retryLater}, for what only the leader can do: a follower that gets this asks the next leader. */
    public static HttpResponse notLeading(String reason) {
        HttpResponse.Full response = retryLater(reason);
        return new HttpResponse.Full(503, response.headers().with(NOT_LEADING, "true"), response.body());
    }

    /** 502 without {@code Retry-After}: the request was sent to the leader, and nobody knows whether it was done. */
    static HttpResponse outcomeUnknown(String reason) {
        return HttpResponse.message(
                502,
                "the leader did not answer (" + reason
                        + "). Whether the request took effect is not known; read, then try again.");
    }
}
