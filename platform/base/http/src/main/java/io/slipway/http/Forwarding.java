package io.slipway.http;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Which header fields are passed on with a request or a response. Pure. */
public final class Forwarding {
    /** Fields of one connection (RFC 9110 section 7.6.1). */
    private static final Pattern HOP_BY_HOP = Pattern.compile(
            "connection|keep-alive|proxy-(authenticate|authorization|connection)|te|trailer|transfer-encoding|upgrade");
    /** They describe the way to the first node, which has checked them. */
    private static final Pattern CHECKED = Pattern.compile("host|origin|referer|x-forwarded-for|sec-.*");

    private Forwarding() {}

    /** For any server: without the fields of the connection, including those that {@code Connection} names. */
    public static Headers endToEnd(Headers fields) {
        List<String> named = List.of(String.join(",", fields.all("Connection"))
                .strip()
                .toLowerCase(Locale.ROOT)
                .split("\\s*,\\s*"));
        return fields.without(HOP_BY_HOP.asMatchPredicate().or(named::contains));
    }

    /** For another node. A client cannot use {@code Connection} to remove fields that this node has added. */
    public static Headers toNode(Headers fields) {
        return fields.without(HOP_BY_HOP.asMatchPredicate().or(CHECKED.asMatchPredicate()));
    }

    /** A node's response for the client; this server sets its own date. */
    public static HttpResponse toClient(HttpResponse response) {
        return response.withHeaders(endToEnd(response.headers()).without("date"::equals));
    }
}
