package io.slipway.dns.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.dns.Directory;
import io.slipway.dns.copy.ZoneChanges;
import io.slipway.dns.copy.ZoneFeed;
import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.View;
import io.slipway.dns.names.Zone;
import io.slipway.dns.server.DnsServer;
import io.slipway.dns.source.MasterNames;
import io.slipway.dns.source.Names;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The HTTP API v1 of Mesos-DNS. For an unknown name it has one entry of empty texts, as the original has. Thread-safe.
 *
 * @see <a href="https://mesosphere.github.io/mesos-dns/docs/http.html">Mesos-DNS: HTTP interface</a>
 */
public final class MesosDnsApi implements HttpHandler {
    /** What it serves. */
    public static final Component COMPONENT = Component.of("names", "/mesos_dns")
            .passes(Route.passed("GET", MasterNames.PATH, Need.NODE, "names for the DNS servers of agents")
                    .follower(Follower.HERE))
            .passes(Route.passed("GET", ZoneFeed.PATH, Need.NODE, "all names, for agents")
                    .follower(Follower.HERE))
            .passes(Route.passed("GET", ZoneChanges.PATH, Need.NODE, "names for the other masters"))
            .passes(Route.passed(
                            "GET", "/mesos_dns/v1/config|version|resolve", Need.VIEW, "the DNS server of this master")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos_dns/v1/hosts|services/**", Need.VIEW, "the records of a name")
                    .follower(Follower.READ)
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/mesos_dns/v1/**", Need.VIEW, "all names of tasks and nodes")
                    .shows(Shows.NO_DEFINITIONS));

    /** Of the pages with all records, of which a task has about twenty. */
    static final int TASKS_MAX = 20_000;

    private static final String SUFFIX = "." + Zone.ORIGIN + ".";

    private final Router router = new Router();

    /**
     * @param server the DNS server of this master, if it has one
     * @param version of the software
     * @param blocking for the pages with all records
     */
    public MesosDnsApi(
            Directory directory,
            ZoneChanges changes,
            Supplier<Optional<DnsServer>> server,
            String version,
            Executor blocking) {
        Supplier<Zone> zone = directory::zone;
        Names names = Names.of(directory);
        ObjectNode about = Json.object()
                .put("Service", "Mesos-DNS")
                .put("Version", version)
                .put("URL", "");
        router.on("GET", "/v1/version", (request, path) -> done(about))
                .on("GET", "/v1/config", (request, path) -> done(config(server.get())))
                .on(
                        "GET",
                        "/v1/records",
                        (request, path) -> names.find(
                                        request.query().first("name").orElse(""))
                                .handle((found, failure) -> failure == null
                                        ? json(found.toJson())
                                        : HttpResponse.message(503, String.valueOf(failure.getMessage()))))
                .on(
                        "GET",
                        "/v1/changes",
                        (request, path) -> CompletableFuture.supplyAsync(
                                () -> json(changes.since(
                                        request.query().first("since").orElse(""))),
                                blocking))
                .on("GET", "/v1/hosts/{name}", (request, path) -> done(hosts(zone.get(), path.get("name"))))
                .on("GET", "/v1/hosts/{name}/ports", (request, path) -> done(ports(zone.get(), path.get("name"))))
                .on("GET", "/v1/services/{name}", (request, path) -> done(services(zone.get(), path.get("name"))))
                .on("GET", ResolveApi.PATH, (request, path) -> new ResolveApi(server.get()).handle(request))
                .on("GET", "/v1/enumerate", (request, path) -> whole(zone.get(), MesosDnsApi::enumerate, blocking))
                .on("GET", "/v1/axfr", (request, path) -> whole(zone.get(), MesosDnsApi::transfer, blocking));
        COMPONENT.requirePermissions("/mesos_dns", router);
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static CompletionStage<HttpResponse> done(JsonNode json) {
        return CompletableFuture.completedStage(json(json));
    }

    private static HttpResponse json(JsonNode json) {
        return HttpResponse.json(200, Json.bytes(json));
    }

    private static CompletionStage<HttpResponse> whole(Zone zone, Function<Zone, JsonNode> page, Executor blocking) {
        if (zone.entries().size() > TASKS_MAX) {
            return CompletableFuture.completedStage(HttpResponse.message(
                    400,
                    "the cluster has more than " + TASKS_MAX + " tasks and nodes, too many for one page;"
                            + " ask for single names at /v1/hosts and /v1/services"));
        }
        return CompletableFuture.supplyAsync(() -> json(page.apply(zone)), blocking);
    }

    private static String absolute(String name) {
        return name.toLowerCase(Locale.ROOT) + (name.endsWith(".") ? "" : ".");
    }

    /** For a name outside the zones, one that does not exist. */
    private static String relative(String name) {
        String absolute = absolute(name);
        return Zone.ORIGINS.stream()
                .map(origin -> "." + origin + ".")
                .filter(absolute::endsWith)
                .findFirst()
                .map(suffix -> View.ofZone(suffix.substring(1))
                        .mark(absolute.substring(0, absolute.length() - suffix.length())))
                .orElse("");
    }

    private static <T extends Answer> List<T> found(Zone zone, String name, Class<T> type) {
        return zone.find(name).orElse(List.of()).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** The page {@code /v1/config} of a master or an agent. */
    public static JsonNode config(Optional<DnsServer> server) {
        ObjectNode config = Json.object()
                .put("Domain", Zone.ORIGIN)
                .put("HTTPOn", true)
                .put("DNSOn", server.isPresent())
                .put("EnforceRFC952", false);
        server.map(DnsServer::address)
                .ifPresent(
                        address -> config.put("Listener", address.getAddress().getHostAddress())
                                .put("Port", address.getPort()));
        return config.set("IPSources", Json.texts(List.of("host")));
    }

    static JsonNode hosts(Zone zone, String name) {
        ArrayNode hosts = Json.array(
                found(zone, relative(name), Answer.Address.class),
                address -> Json.object().put("host", absolute(name)).put("ip", address.ip()));
        return hosts.isEmpty() ? hosts.add(Json.object().put("host", "").put("ip", "")) : hosts;
    }

    private static JsonNode ports(Zone zone, String name) {
        ArrayNode ports = Json.array();
        for (Entry.Task task : zone.tasksAt(relative(name))) {
            List<Entry.Port> own = Objects.requireNonNullElseGet(
                    task.announced(),
                    () -> task.hostPorts().stream()
                            .map(number -> new Entry.Port(number, "", ""))
                            .toList());
            for (String ip : zone.addresses(task)) {
                own.forEach(port -> ports.addObject()
                        .put("host", absolute(name))
                        .put("ip", ip)
                        .put("port", String.valueOf(port.number()))
                        .put("name", port.name())
                        .put("protocol", port.protocol()));
            }
        }
        return ports;
    }

    static JsonNode services(Zone zone, String name) {
        ArrayNode services = Json.array();
        for (Answer.Service service : found(zone, relative(name), Answer.Service.class)) {
            for (Answer.Address address : found(zone, service.target(), Answer.Address.class)) {
                services.add(service(name, service.target() + SUFFIX, address.ip(), String.valueOf(service.port())));
            }
        }
        return services.isEmpty() ? services.add(service("", "", "", "")) : services;
    }

    private static ObjectNode service(String name, String host, String ip, String port) {
        return Json.object()
                .put("service", name)
                .put("host", host)
                .put("ip", ip)
                .put("port", port);
    }

    private static JsonNode enumerate(Zone zone) {
        Map<String, ArrayNode> tasks = new TreeMap<>();
        for (Entry.Task task : zone.tasks().stream().filter(zone::lists).toList()) {
            ArrayNode records = tasks.computeIfAbsent(task.framework(), name -> Json.array())
                    .addObject()
                    .put("name", task.name())
                    .put("id", task.id())
                    .putArray("records");
            zone.recordsOf(task)
                    .forEach((name, answers) -> answers.forEach(answer -> records.addObject()
                            .put("name", name + SUFFIX)
                            .put("host", text(answer))
                            .put("rtype", type(answer))));
        }
        return Json.object()
                .set(
                        "frameworks",
                        Json.array(
                                tasks.entrySet(),
                                one -> Json.object().put("name", one.getKey()).set("tasks", one.getValue())));
    }

    private static JsonNode transfer(Zone zone) {
        ObjectNode page = Json.object()
                .put("Domain", Zone.ORIGIN)
                .put("Mname", "ns1" + SUFFIX)
                .put("Rname", "root.ns1" + SUFFIX);
        ObjectNode records = page.putObject("Records");
        List.of("As", "AAAAs", "SRVs").forEach(records::putObject);
        zone.records()
                .forEach((name, answers) -> answers.forEach(answer -> records.withObjectProperty(type(answer) + "s")
                        .withArrayProperty(name + SUFFIX)
                        .add(text(answer))));
        return page;
    }

    private static String type(Answer answer) {
        return answer instanceof Answer.Address address ? address.isV6() ? "AAAA" : "A" : "SRV";
    }

    private static String text(Answer answer) {
        return answer instanceof Answer.Service service
                ? service.target() + SUFFIX + ":" + service.port()
                : ((Answer.Address) answer).ip();
    }
}
