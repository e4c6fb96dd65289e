package io.slipway.dns.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The nodes and names that DC/OS lists beside Mesos: for {@code dcos node}, and for scripts. Thread-safe. */
public record NodesApi(Supplier<Zone> zone) implements HttpHandler {
    /** What it serves. */
    public static final Component COMPONENT = Component.of(
                    "nodes", "/net/v1/nodes", "/net/v1/hosts", "/net/v1/services", "/exhibitor")
            .passes(Route.passed("GET", "/net/v1/nodes", Need.VIEW, "addresses of nodes")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/net/v1/hosts|services/**", Need.VIEW, "addresses and SRV records of a name")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed(
                            "GET",
                            "/exhibitor/exhibitor/v1/cluster/status",
                            Need.VIEW,
                            "the masters, as Exhibitor lists them")
                    .shows(Shows.NO_DEFINITIONS));

    private static final Pattern NAME = Pattern.compile("/net/v1/(hosts|services)/([^/]+)");
    private static final int SERVING = 3;

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        Matcher name = NAME.matcher(request.path());
        if (name.matches()) {
            JsonNode found = name.group(1).equals("hosts")
                    ? MesosDnsApi.hosts(zone.get(), name.group(2))
                    : MesosDnsApi.services(zone.get(), name.group(2));
            return CompletableFuture.completedStage(HttpResponse.json(200, Json.bytes(found)));
        }
        return CompletableFuture.completedStage(
                switch (request.path()) {
                    case "/net/v1/nodes" -> HttpResponse.json(200, Json.bytes(nodes(zone.get())));
                    case "/exhibitor/exhibitor/v1/cluster/status" ->
                        HttpResponse.json(200, Json.bytes(masters(zone.get())));
                    default ->
                        HttpResponse.message(
                                404,
                                "expected /net/v1/nodes, /net/v1/hosts/NAME, /net/v1/services/NAME or"
                                        + " /exhibitor/exhibitor/v1/cluster/status");
                });
    }

    private static JsonNode nodes(Zone zone) {
        List<String> hosts = Stream.concat(zone.masters().stream(), zone.agents().stream())
                .map(Entry.Located::host)
                .distinct()
                .toList();
        return Json.array(
                hosts,
                host -> Json.object()
                        .put("hostname", host)
                        .put(
                                "private_ip",
                                zone.addresses(host).stream().findFirst().orElse(""))
                        .set("public_ips", Json.texts(zone.addresses(host))));
    }

    private static JsonNode masters(Zone zone) {
        return Json.array(
                zone.masters(),
                master -> Json.object()
                        .put("hostname", master.host())
                        .put("isLeader", master.leads())
                        .put("code", master.answers() ? SERVING : 1)
                        .put("description", master.answers() ? "serving" : "down"));
    }
}
