package io.slipway.access.http;

import io.slipway.http.HttpRequest;
import io.slipway.http.Peer;

/**
 * The address of the client that sent a request. A master that forwards a request, identified by its certificate, is
 * trusted to name the original client.
 */
final class ClientAddress {
    private static final String FORWARDED_FOR = "X-Forwarded-For";

    private ClientAddress() {}

    /** Whether another master forwarded this request. That master has already checked the request's origin. */
    static boolean isForwarded(HttpRequest request) {
        return request.peer().filter(peer -> peer.role() == Peer.Role.MASTER).isPresent();
    }

    static String of(HttpRequest request) {
        return isForwarded(request)
                ? request.headers().first(FORWARDED_FOR).orElse(request.remoteAddress())
                : request.remoteAddress();
    }
}
