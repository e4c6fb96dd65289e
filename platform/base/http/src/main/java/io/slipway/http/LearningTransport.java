package io.slipway.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks a master for the front doors of all, along with other requests. Those get the client's credentials, so it is
 * careful: with TLS their certificates will be checked, and without TLS the master must know itself by the address that
 * the client uses. Through a tunnel or a proxy, the same addresses may be those of strangers.
 *
 * @param address of the master
 * @param known the addresses that were learnt before
 * @param learnt gets the addresses when they have changed; none if the cluster has only one master
 */
public record LearningTransport(
        HttpTransport transport, URI address, Supplier<List<URI>> known, Consumer<List<URI>> learnt)
        implements HttpTransport {
    /** In a request with any value; in the response with the addresses, separated by commas. */
    public static final String FIELD = "X-Slipway-Masters";

    /** In place of an address that the master does not know yet. */
    public static final String UNKNOWN = "?";

    /** Masters answer these themselves. Tasks and agents must not be able to name addresses. */
    private static final List<String> OWN_PATHS =
            List.of("/ping", "/ca/", "/acs/", "/v2/", "/v1/jobs", "/mesos/", "/slipway/", "/system/v1/masters");

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        if (request.path().contains("..") || OWN_PATHS.stream().noneMatch(request.path()::startsWith)) {
            return transport.send(request);
        }
        return transport
                .send(request.withHeaders(request.headers().with(FIELD, UNKNOWN)))
                .thenApply(response -> {
                    response.headers().first(FIELD).ifPresent(this::learn);
                    return response;
                });
    }

    private void learn(String field) {
        List<URI> named = parse(field).stream()
                .filter(door -> door.getScheme().equals(address.getScheme()))
                .toList();
        if (!address.getScheme().equals("https")
                && named.stream().noneMatch(door -> door.getAuthority().equals(address.getAuthority()))) {
            return;
        }
        List<URI> before = known.get();
        List<URI> all = field.contains(UNKNOWN)
                ? Stream.concat(before.stream(), named.stream()).distinct().toList()
                : named.size() > 1 ? named : List.of();
        if (!all.equals(before)) {
            learnt.accept(all);
        }
    }

    /** The valid addresses in a list with commas. */
    public static List<URI> parse(String text) {
        return Stream.of(text.split(","))
                .flatMap(part -> door(part.strip()).stream())
                .toList();
    }

    private static Optional<URI> door(String text) {
        try {
            return Optional.of(new URI(text)).filter(url -> url.getHost() != null && text.matches("https?://[^/?#@]+"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** As {@link #parse} reads it. */
    public static String text(List<URI> doors) {
        return doors.stream().map(URI::toString).collect(Collectors.joining(","));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        return transport.stream(request, listener);
    }
}
