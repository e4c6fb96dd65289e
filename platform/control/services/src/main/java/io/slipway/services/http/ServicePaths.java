package io.slipway.services.http;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.services.plan.ServiceSpec;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests for {@code /service/APP/v1/...} that the cluster answers itself, and gives them the path of {@link
 * ServicesApi}. An app that serves its own paths below {@code /service/NAME}, such as a scheduler of the DC/OS service
 * SDK, keeps them, unless it has the label {@value ServiceSpec#LABEL}. Thread-safe.
 */
public final class ServicePaths {
    private static final Pattern PATH = Pattern.compile(
            "/+service/+(.+)"
                    + "(/v1/(?:plans|pod|hosts|endpoints|configurations|show|health|debug|state|topics|brokers)(?:/.*)?"
                    + "|/v2/debug/offers)",
            Pattern.DOTALL);

    private final EndpointFeed feed;

    /** How many apps without plans serve a name themselves. */
    private final Map<String, Integer> served = new ConcurrentHashMap<>();

    /** Follows the apps of a feed. */
    public ServicePaths(EndpointFeed feed) {
        this.feed = feed;
        feed.subscribe(this::changed);
    }

    private void changed(PersistentMap<PathId, AppEndpoints> before, PersistentMap<PathId, AppEndpoints> after) {
        before.changesTo(after, (id, old, now) -> {
            String oldName = served(old);
            String newName = served(now);
            if (!oldName.equals(newName)) {
                count(newName, 1);
                count(oldName, -1);
            }
        });
    }

    /** The name that an app without plans serves itself; empty for none. */
    private static String served(@Nullable AppEndpoints app) {
        Map<String, String> labels = app == null ? Map.of() : app.app().labels();
        return labels.containsKey(ServiceSpec.LABEL) ? "" : ServiceLabels.name(labels);
    }

    private void count(String name, int difference) {
        if (!name.isEmpty()) {
            served.merge(name, difference, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    /** The path at {@link ServicesApi}; empty if the request is for an app or something else. */
    public Optional<String> find(String path) {
        Matcher matcher = path.startsWith("/") ? PATH.matcher(path) : PATH.matcher("");
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String app = matcher.group(1);
        AppEndpoints owner = feed.apps().get(PathId.absolute("/" + app));
        return owner == null || owner.app() instanceof PodDefinition || isServedByAnApp(app, owner)
                ? Optional.empty()
                : Optional.of(ServicesApi.PREFIX + "/" + app + matcher.group(2));
    }

    /** The paths of a stateful app cannot be taken by another app, even if that had the name first. */
    private boolean isServedByAnApp(String path, AppEndpoints owner) {
        boolean stateful = owner.app().isResident() || owner.app().labels().containsKey(ServiceSpec.LABEL);
        Predicate<String> taken = stateful ? served(owner)::equals : served::containsKey;
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            if (taken.test(path.substring(0, end))) {
                return true;
            }
        }
        return taken.test(path);
    }

    /** Passes requests on, with the other path if there is one. */
    public HttpHandler inFrontOf(HttpHandler inside) {
        return request -> pass(request, inside);
    }

    private CompletionStage<? extends HttpResponse> pass(HttpRequest request, HttpHandler inside) {
        return inside.handle(find(request.path()).map(request::withPath).orElse(request));
    }
}
