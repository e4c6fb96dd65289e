package io.slipway.runtime.web;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;

/** The login at the ports of a service that has one password for all its clients. Pure. */
public final class ServiceLogin {
    /** The only user of such a service. */
    public static final String USER = "slipway";

    private ServiceLogin() {}

    /** The value of {@code Authorization}. White space around a secret is not part of the password. */
    public static String header(String password) {
        return WebClient.basic(USER + ":" + password.strip());
    }

    /** Whether a value of {@code Authorization} has the password. Clients of InfluxDB send it as a token. */
    public static boolean accepts(String password, String header) {
        String[] shown = header.strip().split(" +", 2);
        return shown.length == 2
                && switch (shown[0].toLowerCase(Locale.ROOT)) {
                    case "basic" -> same(header(password), "Basic " + shown[1]);
                    case "bearer", "token" -> same(password.strip(), shown[1]);
                    default -> false;
                };
    }

    /** Compares in a time that does not depend on the expected text. */
    public static boolean same(String expected, String shown) {
        return MessageDigest.isEqual(shown.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }
}
