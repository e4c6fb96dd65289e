package io.slipway.packages.repository;

import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Locale;

/** Checks the addresses of repositories, and explains why one cannot be reached. Pure. */
final class RepositoryAddress {
    private static final int PORT_MAX = 65_535;

    private RepositoryAddress() {}

    /** @throws CosmosException with the reason, if it cannot be the address of a repository */
    static void check(String text) {
        URI uri;
        try {
            uri = new URI(text);
        } catch (URISyntaxException e) {
            throw new CosmosException(invalid(text, e.getReason()), e);
        }
        String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
        switch (scheme) {
            case "bundle" -> {}
            case "file" -> {
                if (uri.getRawAuthority() != null) {
                    throw new CosmosException(invalid(
                            text, "expected three slashes, such as file:///" + uri.getRawAuthority() + uri.getPath()));
                }
            }
            case "http", "https" -> {
                if (uri.getHost() == null || uri.getPort() > PORT_MAX) {
                    throw new CosmosException(invalid(
                            text, "expected a host and possibly a port, such as https://example.com:8443/repo"));
                }
            }
            default ->
                throw new CosmosException(CosmosError.of(
                                "UnsupportedRepositoryUri",
                                "Repository URI [" + text
                                        + "] uses an unsupported scheme. Only http, https and file are"
                                        + " supported, such as "
                                        + (text.startsWith("/") ? "file://" + text : "https://example.com/repo"))
                        .with("uri", text));
        }
    }

    private static CosmosError invalid(String text, String why) {
        return CosmosError.of("RepositoryUriSyntax", "URI for repository [" + text + "] has invalid syntax: " + why)
                .with("uri", text);
    }

    /** Why a request to a repository failed. */
    static String reason(URI uri, Throwable failure) {
        String server = uri.getRawAuthority();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException || cause instanceof UnknownHostException) {
                return "the masters find no host '" + uri.getHost() + "'; check its name";
            }
        }
        if (failure instanceof ConnectException) {
            return "nothing accepts connections at " + server
                    + "; check the address, and that the masters can reach it";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
