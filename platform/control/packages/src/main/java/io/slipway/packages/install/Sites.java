package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Team;
import io.slipway.client.Vips;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.cluster.ClusterTarget;
import io.slipway.compose.group.Ids;
import io.slipway.compose.template.Address;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.packages.render.Rendering;
import io.slipway.packages.template.Site;
import io.slipway.packages.template.TemplatePackage;
import io.slipway.runtime.loop.Blocking;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the cluster, as the user, what the translation of a Compose template has to know. Thread-safe.
 *
 * @param api the API port of this master
 * @param beyondBaseline the powers that an app needs and the baseline policy lacks
 * @param isFinalized whether all agents fill in secrets; one of an earlier release would use the placeholders as
 *     passwords
 */
public record Sites(
        HttpTransport api, Function<AppDefinition, List<String>> beyondBaseline, BooleanSupplier isFinalized) {
    private static final int FIRST_UNPRIVILEGED = 1024;
    private static final int UNPRIVILEGED_OFFSET = 8000;

    /**
     * Adds the site and the missing hosts to the order for a template. Any other order stays as it is.
     *
     * @param before the options so far; missing for a new installation
     */
    public CompletableFuture<Rendering.Order> locate(Caller caller, Rendering.Order order, JsonNode before) {
        return TemplatePackage.of(order.definition())
                .map(compose ->
                        CompletableFuture.supplyAsync(() -> locate(caller, compose, order, before), Blocking.THREADS))
                .orElseGet(() -> CompletableFuture.completedFuture(order));
    }

    private Rendering.Order locate(Caller caller, TemplatePackage compose, Rendering.Order order, JsonNode before) {
        if (!isFinalized.getAsBoolean()) {
            throw refusal("Compose templates need a cluster whose upgrade is finalized; see 'slipway help upgrading'");
        }
        String id = compose.id(order.options(), order.appId());
        ObjectNode options =
                Objects.requireNonNullElseGet(order.options(), Json::object).deepCopy();
        SlipwayClient client = new SlipwayClient(new AsCaller(api, caller.authorization()));
        try {
            ClusterFacts facts =
                    ClusterFacts.of(client, id, !client.accounts().ownPaths().isEmpty(), List.of());
            addHosts(options, before, compose.addresses(), facts, client);
            Map<String, List<String>> needs = needs(compose, id, options, new Site(Optional.of(facts.asConfined())));
            List<String> powers =
                    needs.values().stream().flatMap(List::stream).distinct().toList();
            // Each power is named, so that a later template cannot take more.
            if (!facts.confined()
                    && !List.of(options.at("/service/allow").asText().split(" *, *"))
                            .containsAll(powers)) {
                throw refusal(String.join(". ", inWords(needs))
                        + ". That can give it control of its node; to accept it, add --set service.allow="
                        + String.join(",", powers));
            }
            Site site = new Site(Optional.of(facts));
            inWords(needs).forEach(caller.warnings());
            compose.translate(id, options, site).warnings().forEach(caller.warnings());
            return new Rendering.Order(order.definition(), order.sourceUri(), options, order.appId(), site);
        } catch (ClientException e) {
            throw new CosmosException(
                    CosmosError.of("MasterBadResponse", String.valueOf(e.getMessage()))
                            .withStatus(e.status() >= 400 ? e.status() : 502),
                    e);
        }
    }

    /** Adds to a template what it needs beyond the baseline policy, or why it cannot be installed. */
    public PackageDefinition described(PackageDefinition definition) {
        return TemplatePackage.of(definition)
                .map(this::notes)
                .filter(notes -> !notes.isEmpty())
                .map(notes -> new PackageDefinition(definition.json().deepCopy().put("preInstallNotes", notes)))
                .orElse(definition);
    }

    private String notes(TemplatePackage compose) {
        try {
            return String.join("\n", inWords(needs(compose, compose.id(null, null), null, Site.ASSUMED)));
        } catch (CosmosException e) {
            return e.error().message();
        }
    }

    /** The powers beyond the baseline, by the apps that need any. */
    private Map<String, List<String>> needs(
            TemplatePackage compose, String id, @Nullable ObjectNode options, Site site) {
        Map<String, List<String>> needs = new TreeMap<>();
        AppChanges.apps(id, compose.render(id, options, site))
                .forEach((app, json) -> AppChanges.parsed(app, json)
                        .map(beyondBaseline)
                        .filter(powers -> !powers.isEmpty())
                        .ifPresent(powers -> needs.put(app, powers)));
        return needs;
    }

    private static List<String> inWords(Map<String, List<String>> needs) {
        return needs.entrySet().stream()
                .map(app -> app.getKey() + " needs more than the baseline policy allows: "
                        + String.join(", ", app.getValue()))
                .toList();
    }

    /** The choice becomes an option, so that no update moves a host. */
    private static void addHosts(
            ObjectNode options, JsonNode before, List<Address> addresses, ClusterFacts facts, SlipwayClient client) {
        String own = facts.group()
                .replaceFirst("^/[^/]+/", "")
                .replaceFirst("^/", "")
                .replaceAll("[/.]", "-");
        for (Address address : addresses) {
            ObjectNode hosts = options.withObjectProperty("hosts");
            String label =
                    address.name().equals(addresses.getFirst().name()) ? own : Ids.of(address.name()) + "-" + own;
            if (!hosts.hasNonNull(address.name())) {
                hosts.put(
                        address.name(),
                        Optional.ofNullable(before.path("hosts")
                                        .path(address.name())
                                        .textValue())
                                .or(() -> facts.local() && facts.edge().isEmpty()
                                        ? Optional.of(freeAddress(address.port(), hosts, client))
                                        : domain(facts, client).map(domain -> label + "." + domain))
                                .orElseThrow(() -> refusal(facts.group() + " needs a host name. Add --set hosts."
                                        + address.name() + "=" + label
                                        + ".example.com, or install it in a team with a host such as *.example.com")));
            }
        }
    }

    private static Optional<String> domain(ClusterFacts facts, SlipwayClient client) {
        String team = facts.group().split("/", -1)[1];
        return ClusterFacts.ifOffered(() -> client.teams().get(team).names(), List.<Team.Name>of()).stream()
                .filter(name -> name.reservedFor().equals(Optional.of(team))
                        && name.name().contains("*."))
                .map(name -> name.name().replaceFirst(".*\\*\\.", ""))
                .findFirst()
                .or(() -> Optional.of(facts.group().lastIndexOf('/') > 0 ? team + ".localhost" : "localhost")
                        .filter(_ -> facts.local()));
    }

    private static String freeAddress(int inside, ObjectNode hosts, SlipwayClient client) {
        Set<String> taken =
                client.vips().table().vips().stream().map(Vips.Vip::key).collect(Collectors.toSet());
        return IntStream.rangeClosed(
                        inside < FIRST_UNPRIVILEGED ? inside + UNPRIVILEGED_OFFSET : inside, Character.MAX_VALUE)
                .filter(port -> !taken.contains("127.0.0.1:" + port + "/tcp")
                        && ClusterTarget.obstacleAt(port).isEmpty())
                .mapToObj(port -> "localhost:" + port)
                .filter(host ->
                        hosts.valueStream().noneMatch(other -> other.asText().equals(host)))
                .findFirst()
                .orElseThrow(() -> refusal("no port from " + inside + " on is free"));
    }

    private static CosmosException refusal(String why) {
        return new CosmosException(CosmosError.of("TemplateRefused", why));
    }

    private record AsCaller(HttpTransport api, String authorization) implements HttpTransport {
        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            return api.send(authorized(request));
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            return api.stream(authorized(request), listener);
        }

        private HttpRequest authorized(HttpRequest request) {
            return authorization.isEmpty()
                    ? request
                    : request.withHeaders(request.headers().with("Authorization", authorization));
        }
    }
}
