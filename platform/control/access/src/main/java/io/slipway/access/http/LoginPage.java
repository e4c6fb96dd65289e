package io.slipway.access.http;

import io.slipway.access.tokens.Sessions;
import io.slipway.http.Headers;
import io.slipway.http.HtmlPage;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The login form. Browsers without a login get it at the address that they requested. They send this address with the
 * form ({@code Referer}), and {@link LoginRedirect} returns to it.
 *
 * @param sso whether it also offers single sign-on
 * @param owner whether {@code slipway open} logs a browser in
 */
record LoginPage(boolean sso, boolean owner) {
    LoginPage(Sessions sessions) {
        this(sessions.hasProvider(), sessions.hasOwner());
    }

    private static final HtmlPage PAGE = HtmlPage.load(LoginPage.class, "login.html");

    /** Whether a browser requests a page. Programs, and scripts and images in pages, accept other types. */
    static boolean isPageRequest(HttpRequest request) {
        return request.method().equals("GET")
                && request.headers().first("Accept").orElse("").contains("text/html");
    }

    /** The response to a request for a page that needs a login. */
    HttpResponse.Full loginRequired(HttpRequest request) {
        HttpResponse.Full form = form(401, "", "", LoginRedirect.of(request));
        return new HttpResponse.Full(401, form.headers().with("WWW-Authenticate", "acsjwt"), form.body());
    }

    /**
     * The form.
     *
     * @param problem why the last attempt failed; may be empty
     * @param uid the user name of the last attempt; may be empty
     * @param destination where to go after the login
     */
    HttpResponse.Full form(int status, String problem, String uid, String destination) {
        HttpResponse.Full page = PAGE.response(
                status,
                Map.of(
                        "problem",
                        problem,
                        "destination",
                        destination,
                        "uid",
                        uid,
                        "sso",
                        sso ? "" : "hidden",
                        "owner",
                        owner ? "" : "hidden",
                        "query",
                        URLEncoder.encode(destination, StandardCharsets.UTF_8)));
        Headers headers = page.headers().with("Cache-Control", "no-store").with("Referrer-Policy", "same-origin");
        return new HttpResponse.Full(status, headers, page.body());
    }
}
