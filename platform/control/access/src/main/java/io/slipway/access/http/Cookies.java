package io.slipway.access.http;

import io.slipway.http.Headers;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The cookie with a browser's token, and the protection against requests that other sites make with it (CSRF). */
final class Cookies {
    /** The name that DC/OS uses. */
    static final String NAME = "dcos-acs-auth-cookie";

    private Cookies() {}

    /** The token in the cookie of a request. */
    static Optional<String> token(Headers headers) {
        return value(headers, NAME);
    }

    /** The last one counts. A page at another port can add one with a longer path, which browsers send first. */
    static Optional<String> value(Headers headers, String name) {
        return headers.all("Cookie").stream()
                .flatMap(field -> Arrays.stream(field.split(";")))
                .map(String::strip)
                .filter(pair -> pair.startsWith(name + "="))
                .reduce((earlier, later) -> later)
                .map(pair -> pair.substring(name.length() + 1))
                .filter(value -> !value.isEmpty());
    }

    /** A {@code Cookie} field without the token; empty if it has no other cookies. */
    static String without(String field) {
        return Arrays.stream(field.split(";"))
                .map(String::strip)
                .filter(pair -> !pair.isEmpty() && !pair.startsWith(NAME + "="))
                .collect(Collectors.joining("; "));
    }

    /**
     * The value of {@code Set-Cookie}. With SameSite=Lax, browsers send the cookie when a user follows a link from
     * another site, but not with other requests that another site causes. Such a link can only read: see {@link
     * #isOwnPage}.
     *
     * @param secure whether the browser sends the cookie over TLS only
     */
    static String set(String token, Duration life, boolean secure) {
        return NAME + "=" + token + "; Path=/; Max-Age=" + life.toSeconds() + "; HttpOnly; SameSite=Lax"
                + (secure ? "; Secure" : "");
    }

    static String cleared(boolean secure) {
        return NAME + "=; Path=/; Max-Age=0; HttpOnly; SameSite=Lax" + (secure ? "; Secure" : "");
    }

    /**
     * Whether a page of this site made the request, or a program that set a field which pages of other sites cannot set
     * ({@code X-Requested-With}).
     */
    static boolean isOwnPage(Headers headers) {
        Optional<String> site = headers.first("Sec-Fetch-Site");
        if (site.isPresent()) {
            return site.get().equals("same-origin");
        }
        if (headers.first("X-Requested-With").isPresent()) {
            return true;
        }
        String host = headers.first("Host").orElse("").toLowerCase(Locale.ROOT);
        return !host.isEmpty()
                && headers.first("Origin")
                        .map(Cookies::authority)
                        .filter(host::equals)
                        .isPresent();
    }

    /** Whether the browser reports that the request comes from another site. */
    static boolean isFromElsewhere(Headers headers) {
        return headers.first("Sec-Fetch-Site")
                .map(site -> !site.equals("same-origin") && !site.equals("none"))
                .orElseGet(() -> headers.first("Referer")
                        .filter(page -> !authority(page)
                                .equals(headers.first("Host").orElse("").toLowerCase(Locale.ROOT)))
                        .isPresent());
    }

    private static String authority(String origin) {
        try {
            String authority = URI.create(origin).getRawAuthority();
            return authority == null ? "" : authority.toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
