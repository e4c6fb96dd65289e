package io.slipway.routing;

import io.slipway.client.Balancers.Grants;
import io.slipway.client.Balancers.Login;
import io.slipway.client.Balancers.TeamHosts;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.runtime.files.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What only load balancers may know: the logins of routes, and the hosts of teams. Thread-safe. */
public final class GrantsApi implements HttpHandler {
    private static final String PATH = "/net/v1/grants";

    private static final Routes<GrantsApi> ROUTES = Routes.of(Route.of(
                    "listEdgeGrants",
                    "GET",
                    PATH,
                    Need.BALANCER,
                    "Lists digests of the logins of routes, and the hosts that are reserved for teams.")
            .returns(200, Grants.class)
            .by((api, request, path) -> CompletableFuture.completedStage(api.list())));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("grants", PATH).serves(ROUTES);

    private static final Pattern LABEL = Pattern.compile("HAPROXY_[0-9]+_LOGIN");

    /** What {@code htpasswd} writes. Taken for a password, such a hash would open the site. */
    private static final Pattern HASHED = Pattern.compile("[^:]*:(\\$(apr1|2[abxy]|[156y])\\$|\\{SHA}).*");

    private static final int LINES_MAX = 100;

    private final Router router = ROUTES.router(this);
    private final EndpointFeed feed;
    private final Function<String, Optional<String>> secrets;
    private final Supplier<Optional<List<TeamHosts>>> teams;

    /**
     * @param secrets the value of a secret
     * @param teams empty until this master has read all teams
     */
    public GrantsApi(
            EndpointFeed feed, Function<String, Optional<String>> secrets, Supplier<Optional<List<TeamHosts>>> teams) {
        this.feed = feed;
        this.secrets = secrets;
        this.teams = teams;
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return router.handle(request).thenApply(response -> response);
    }

    private HttpResponse list() {
        return teams.get()
                .map(all -> HttpResponse.json(200, JsonCodec.PLAIN.bytes(new Grants(logins(), all))))
                .orElseGet(() -> HttpResponse.message(503, "this master has not read all teams yet"));
    }

    private List<Login> logins() {
        return feed.apps().values().stream()
                .flatMap(app -> app.definitions(RunSpec::isBalanced).stream())
                .flatMap(version -> version.labels().entrySet().stream()
                        .filter(label -> LABEL.matcher(label.getKey()).matches())
                        .map(label -> label.getValue().strip())
                        .distinct()
                        .map(name -> login(version, name)))
                .toList();
    }

    /** Only the secrets of the definition count, because whoever has deployed it was allowed to use those. */
    private Login login(RunSpec version, String name) {
        Optional<String> source = Optional.ofNullable(version.secrets().get(name));
        Optional<String> value = source.flatMap(secrets);
        List<String> lines = value.orElse("")
                .replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        String problem = source.isEmpty()
                ? "'" + name + "' is not among its secrets"
                : (value.isEmpty() ? Optional.of("does not exist") : flaw(lines))
                        .map(flaw -> "the secret " + source.get() + " " + flaw)
                        .orElse("");
        Map<Boolean, List<String>> digests = lines.stream()
                .filter(any -> problem.isEmpty())
                .collect(Collectors.partitioningBy(
                        line -> line.contains(":"), Collectors.mapping(Sha256::of, Collectors.toList())));
        return new Login(
                version.id().toString(),
                Timestamps.format(version.versionInfo().lastConfigChangeAt()),
                name,
                digests.getOrDefault(true, List.of()),
                digests.getOrDefault(false, List.of()),
                problem);
    }

    private static Optional<String> flaw(List<String> lines) {
        if (lines.stream().anyMatch(HASHED.asMatchPredicate())) {
            return Optional.of("has a hash from htpasswd; write USER:PASSWORD with the password itself");
        }
        if (lines.stream().anyMatch(line -> line.startsWith("#") || line.endsWith(":"))) {
            return Optional.of("has a line that begins with # or lacks its password; write only USER:PASSWORD lines");
        }
        // A user without a password, or a heading, would be a password that is easy to guess.
        if (lines.size() > 1 && !lines.stream().allMatch(line -> line.contains(":"))) {
            return Optional.of("has several lines, and one is not USER:PASSWORD");
        }
        return lines.isEmpty() || lines.size() > LINES_MAX
                ? Optional.of("has " + lines.size() + " logins; expected 1 to " + LINES_MAX + " lines of USER:PASSWORD")
                : Optional.empty();
    }
}
