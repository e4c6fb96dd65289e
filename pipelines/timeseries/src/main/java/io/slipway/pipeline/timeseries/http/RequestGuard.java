package io.slipway.pipeline.timeseries.http;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests that other websites send through a user's browser: requests whose {@code Host} is not a name of this
 * server (DNS rebinding), and requests whose {@code Origin} is another site.
 */
public final class RequestGuard {
    /**
     * The header of requests that the cluster's front door forwards after checking their {@code Host}. Scripts in
     * browsers cannot set headers with this prefix.
     */
    public static final String CHECKED_HEADER = "Sec-Slipway-Door";

    /** The cluster's DNS answers for the first two, and Docker for the last. */
    private static final List<String> OWN_DOMAINS = List.of(".mesos", ".thisdcos.directory", ".docker.internal");

    private final Set<String> names = new HashSet<>(Set.of("localhost", "::1"));

    /** Accepts loopback addresses, {@code localhost}, the cluster's names and {@code names}. */
    public RequestGuard(Collection<String> names) {
        names.forEach(name -> this.names.add(bare(name.toLowerCase(Locale.ROOT))));
    }

    /**
     * Returns why a request is refused, or null if it is accepted.
     *
     * @param host the header {@code Host}
     * @param origin the header {@code Origin}
     * @param isChecked whether the request has the header {@value #CHECKED_HEADER}
     */
    public @Nullable String refusal(@Nullable String host, @Nullable String origin, boolean isChecked) {
        if (host == null || !(isChecked || isKnown(nameOf(host)))) {
            return "Host '" + host + "' is not a name of this server; to allow it, add it to ALLOWED_HOSTS"
                    + " (the option service.allowed-hosts of the package)";
        }
        if (origin != null && !isSameOrigin(origin, host)) {
            return "Origin '" + origin + "' is not the same site as '" + host + "'";
        }
        return null;
    }

    private boolean isKnown(String name) {
        return names.contains(name)
                || OWN_DOMAINS.stream().anyMatch(name::endsWith)
                || name.matches("127\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}");
    }

    /** Whether host and port are the same. */
    private static boolean isSameOrigin(String origin, String host) {
        int scheme = origin.indexOf("://");
        if (scheme < 0) {
            return false;
        }
        String authority = origin.substring(scheme + 3);
        return authority.equalsIgnoreCase(host);
    }

    /** Returns the name without the port. */
    private static String nameOf(String host) {
        String text = host.strip().toLowerCase(Locale.ROOT);
        if (text.startsWith("[")) {
            int end = text.indexOf(']');
            return end < 0 ? text : text.substring(1, end);
        }
        int colon = text.indexOf(':');
        String name = colon < 0 ? text : text.substring(0, colon);
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }

    private static String bare(String name) {
        return name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    }
}
