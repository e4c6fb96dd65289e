package io.slipway.cli.connection;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Links that log a browser in with the token of the user who has started {@code slipway up}. */
public final class LoginLink {
    /** How such a token begins. */
    public static final String OWNER_PREFIX = "owner-";

    private LoginLink() {}

    /** The link that logs in and then leads to a page of the cluster. */
    public static String to(URI page, String token) {
        String target = page.getRawPath() + (page.getRawQuery() == null ? "" : "?" + page.getRawQuery());
        return page.resolve("/login") + "?token=" + token + "&to="
                + URLEncoder.encode(target, StandardCharsets.UTF_8).replace("%2F", "/");
    }
}
