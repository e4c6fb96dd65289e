package io.slipway.mesoswire;

import io.slipway.http.HttpResponse;

/** A request that cannot be served, with its response. As in Mesos, that is plain text. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    /** @param message for the client */
    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The response to the request. */
    public HttpResponse.Full response() {
        return HttpResponse.text(status, String.valueOf(getMessage()));
    }
}
