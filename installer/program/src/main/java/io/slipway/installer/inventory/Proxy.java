package io.slipway.installer.inventory;

import java.util.List;

/**
 * The proxy for daemons; empty texts for none.
 *
 * @param http for {@code http:} URLs
 * @param https for {@code https:} URLs
 * @param none hosts that are reached without it
 */
public record Proxy(String http, String https, List<String> none) {
    /** No proxy. */
    public static final Proxy NONE = new Proxy("", "", List.of());

    /** Makes a defensive copy. */
    public Proxy {
        none = List.copyOf(none);
    }

    /** Whether there is one. */
    public boolean isSet() {
        return !http.isEmpty() || !https.isEmpty();
    }
}
