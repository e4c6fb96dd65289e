package io.slipway.overview.images;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.Images;
import io.slipway.http.RegistryKey;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.PullLogin;
import io.slipway.mesosapi.TaskIdentity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks up secrets for agents, and adds the {@link PullLogin}s for the registries of the cluster and the
 * {@link TaskIdentity} of tasks. Thread-safe; does not block.
 */
public final class RegistryLogins {
    private static final Label REGISTRY = Labels.named("SLIPWAY_REGISTRY");

    private final Function<String, Optional<String>> secrets;
    private final Predicate<PathId> ofOperators;
    private final Function<String, Optional<Instant>> removals;
    private volatile Supplier<Optional<Group>> apps = Optional::empty;
    private volatile Function<TaskIdentity, Optional<String>> identities = any -> Optional.empty();
    private volatile Known known = new Known(null, List.of());

    /** The registries in a tree, sorted. */
    private record Known(@Nullable Group root, List<PathId> registries) {}

    private record Shared(String key, List<String> addresses, Optional<String> certificate) {}

    /**
     * @param ofOperators whether only operators define an app. Any other can claim an address only for its own team
     * @param removals when a team of a name was last removed. A later one has another login, so agents do not give it
     *     their copies of the earlier one's images
     */
    public RegistryLogins(
            Function<String, Optional<String>> secrets,
            Predicate<PathId> ofOperators,
            Function<String, Optional<Instant>> removals) {
        this.removals = removals;
        this.secrets = secrets;
        this.ofOperators = ofOperators;
    }

    /** Sets where the apps come from. The scheduler starts after the master, which needs this object. */
    public void follow(Supplier<Group> root) {
        apps = () -> Optional.of(root.get());
    }

    /** Sets what signs the ID tokens of tasks. */
    public void signWith(Function<TaskIdentity, Optional<String>> signer) {
        identities = signer;
    }

    /** Returns the value of a secret, a Docker configuration for the path of a login, or a new ID token. */
    public Optional<String> find(String path) {
        Optional<TaskIdentity> identity = TaskIdentity.of(path);
        return identity.isPresent()
                ? identities.apply(identity.get())
                : PullLogin.of(path).map(this::configuration).orElseGet(() -> secrets.apply(path));
    }

    /** Those that all teams use. Only they may tell the nodes what to trust. */
    public List<Images.Registry> ofCluster() {
        return registries().stream()
                .filter(ofOperators)
                .flatMap(app -> shared(app).stream()
                        .map(shared -> new Images.Registry(app.toString(), shared.addresses(), shared.certificate())))
                .toList();
    }

    /** The registries with rights by team. */
    public List<PathId> registries() {
        return apps.get().map(this::registries).orElse(List.of());
    }

    private Optional<String> configuration(PullLogin login) {
        String user = RegistryKey.USER_PREFIX
                + login.team()
                + removals.apply(login.team())
                        .map(at -> "/" + at.toEpochMilli())
                        .orElse("");
        return registries().stream()
                .filter(app -> ofOperators.test(app) || app.segments().get(0).equals(login.team()))
                .flatMap(app -> shared(app).stream())
                .filter(shared -> shared.addresses().contains(login.registry()))
                .findFirst()
                .map(shared -> {
                    ObjectNode config = Json.object();
                    config.putObject("auths")
                            .putObject(login.registry())
                            .put("username", user)
                            .put("password", RegistryKey.password(shared.key(), user));
                    return config.toString();
                });
    }

    @SuppressWarnings("ReferenceEquality") // a tree is replaced when it changes, and too large to compare
    private List<PathId> registries(Group root) {
        Known last = known;
        if (last.root() != root) {
            List<PathId> found = new ArrayList<>();
            root.allRunSpecs().forEach(spec -> {
                if (REGISTRY.isOn(spec.labels())) {
                    found.add(spec.id());
                }
            });
            last = new Known(root, found.stream().sorted().toList());
            known = last;
        }
        return last.registries();
    }

    private Optional<Shared> shared(PathId app) {
        try {
            return secrets.apply(app.toString().substring(1) + "/" + RegistryKey.SECRET)
                    .map(text -> JsonCodec.PLAIN.read(Json.parse(text), Shared.class));
        } catch (JsonException changedByHand) {
            return Optional.empty(); // the registry replaces it when it starts
        }
    }
}
