package io.slipway.universe.sparkmanager;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the Spark service in the address of a master. */
final class ServiceAddresses {
    private static final Pattern MASTER = Pattern.compile("(?:spark\\+)?slipway://([^/?#]+)(/[^?#]*)?");
    private static final String SERVICE = "/service/spark";

    private ServiceAddresses() {}

    static boolean isMaster(String master) {
        return master.startsWith("slipway://") || master.startsWith("spark+slipway://");
    }

    /**
     * The addresses of the service's API at each master of the cluster.
     *
     * @param master such as {@code slipway://m1:7070,m2:7070}, with a path if the service has another name
     * @throws IllegalArgumentException if it has another form
     */
    static List<URI> of(String master) {
        Matcher parts = MASTER.matcher(master);
        if (!parts.matches()) {
            throw invalid(master, null);
        }
        String given = parts.group(2) == null ? "" : parts.group(2).replaceFirst("/+$", "");
        String path = given.isEmpty() ? SERVICE : given;
        try {
            return Arrays.stream(parts.group(1).split(","))
                    .map(host -> checked(master, URI.create("http://" + host.strip() + path)))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw invalid(master, e);
        }
    }

    private static URI checked(String master, URI address) {
        if (address.getHost() == null) {
            throw invalid(master, null);
        }
        return address;
    }

    private static IllegalArgumentException invalid(String master, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "the master '" + master + "' is invalid, expected the address of a cluster such as slipway://host:7070,"
                        + " or with several masters slipway://host1:7070,host2:7070",
                cause);
    }
}
