package io.slipway.access.http;

import io.slipway.http.HttpRequest;
import io.slipway.http.Query;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The page to which a browser returns after the login: always a path of this site, with its query. Other addresses, and
 * paths that would log out again, are replaced by {@code /}.
 */
final class LoginRedirect {
    static final String HOME = "/";

    private static final int LENGTH_MAX = 4000;

    /**
     * After the first slash, a second one would start the name of another host. Browsers treat a backslash as a slash.
     */
    private static final Pattern PATH = Pattern.compile("/(?![/\\\\])[\\x21-\\x7e&&[^\\\\]]*");

    private static final Pattern LOGIN_PATHS = Pattern.compile("/(login([/?#].*)?|acs/.*)");

    private LoginRedirect() {}

    /** The path and query of a request. The query of requests to services is not parsed, and therefore missing. */
    static String of(HttpRequest request) {
        StringJoiner path = new StringJoiner("/");
        for (String segment : request.path().split("/", -1)) {
            path.add(encoded(segment));
        }
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        request.query()
                .values()
                .forEach((name, values) -> values.forEach(value -> query.add(encoded(name) + "=" + encoded(value))));
        return checked(path + query.toString());
    }

    /** The page that contained the form. If that was the login page itself: the address in the form. */
    static String after(HttpRequest request, Query form) {
        String page =
                request.headers().first("Referer").map(LoginRedirect::local).orElse(HOME);
        return page.equals(HOME) ? checked(form.first("to").orElse("")) : page;
    }

    private static String local(String address) {
        int path = address.indexOf('/', address.indexOf("://") + "://".length());
        return path < 0 ? HOME : checked(address.substring(path));
    }

    static String checked(String target) {
        boolean valid = target.length() <= LENGTH_MAX
                && PATH.matcher(target).matches()
                && !LOGIN_PATHS.matcher(target).matches();
        return valid ? target : HOME;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
