package io.slipway.http;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * A request with its body.
 *
 * @param method upper case
 * @param path decoded, starting with a slash, without the query; handlers mounted below a prefix only get the rest
 * @param query the parameters
 * @param headers the header fields
 * @param body the bytes; may be empty. Not copied, so handlers must not change them
 * @param remoteAddress the client's address without its port; {@code loopback} within a process
 * @param peer the node that sent the request, if its connection has a certificate that the server trusts; empty for all
 *     others. Based on the connection only: nothing in a request can set it
 * @param attached values that handlers of this process pass to the next ones, by type; never sent over the network
 */
public record HttpRequest(
        String method,
        String path,
        Query query,
        Headers headers,
        byte[] body,
        String remoteAddress,
        Optional<Peer> peer,
        Map<Class<?>, Object> attached) {

    /** Copies the map. */
    public HttpRequest {
        attached = Map.copyOf(attached);
    }

    /** A request from {@code peer}, without attachments. */
    public HttpRequest(
            String method,
            String path,
            Query query,
            Headers headers,
            byte[] body,
            String remoteAddress,
            Optional<Peer> peer) {
        this(method, path, query, headers, body, remoteAddress, peer, Map.of());
    }

    /** A request without a client certificate. */
    public HttpRequest(String method, String path, Query query, Headers headers, byte[] body, String remoteAddress) {
        this(method, path, query, headers, body, remoteAddress, Optional.empty());
    }

    /** A request from within this process. */
    public static HttpRequest of(String method, String pathAndQuery, Headers headers, byte[] body) {
        int mark = pathAndQuery.indexOf('?');
        String path = mark < 0 ? pathAndQuery : pathAndQuery.substring(0, mark);
        Query query = mark < 0 ? Query.NONE : Query.parse(pathAndQuery.substring(mark + 1));
        return new HttpRequest(method, path, query, headers, body, "loopback");
    }

    /** A GET without a body. */
    public static HttpRequest get(String pathAndQuery) {
        return of("GET", pathAndQuery, Headers.NONE, new byte[0]);
    }

    /** A request with a JSON body. */
    public static HttpRequest json(String method, String pathAndQuery, String body) {
        return of(
                method,
                pathAndQuery,
                Headers.of("Content-Type", "application/json"),
                body.getBytes(StandardCharsets.UTF_8));
    }

    /** A copy with another path. */
    public HttpRequest withPath(String other) {
        return new HttpRequest(method, other, query, headers, body, remoteAddress, peer, attached);
    }

    /** A copy with another method. */
    public HttpRequest withMethod(String other) {
        return new HttpRequest(other, path, query, headers, body, remoteAddress, peer, attached);
    }

    /** A copy with other header fields. */
    public HttpRequest withHeaders(Headers others) {
        return new HttpRequest(method, path, query, others, body, remoteAddress, peer, attached);
    }

    /** A copy that comes from another node. */
    public HttpRequest withPeer(Peer node) {
        return new HttpRequest(method, path, query, headers, body, remoteAddress, Optional.of(node), attached);
    }

    /** A copy with an attachment, which replaces the one of the same type. */
    public <T> HttpRequest with(Class<T> type, T value) {
        Map<Class<?>, Object> all = new LinkedHashMap<>(attached);
        all.put(type, value);
        return new HttpRequest(method, path, query, headers, body, remoteAddress, peer, all);
    }

    /** The attachment of this type. */
    public <T> Optional<T> attached(Class<T> type) {
        return Optional.ofNullable(attached.get(type)).map(type::cast);
    }

    /** The body as UTF-8. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** Its address at the server {@code base}, percent-encoded (RFC 3986 section 2.1). */
    public URI url(String base) {
        StringJoiner parameters = new StringJoiner("&", "?", "").setEmptyValue("");
        query.values()
                .forEach((name, values) -> values.forEach(value -> parameters.add(encode(name) + "=" + encode(value))));
        return URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base)
                + encode(path).replace("%2F", "/")
                + parameters);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
