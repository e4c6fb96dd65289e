package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.packages.options.Dependency;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Connects one installation to the packages that it uses, and finds those that use it. Each choice becomes a stored
 * option, so a package that is installed later changes nothing. Pure.
 *
 * @param id of the installation
 * @param installed the packages that the caller sees
 * @param apps the ids of these, and of the other existing apps that the options name
 * @param isTeam whether a top-level name is that of a team
 * @param warnings for the user
 */
record Neighbours(
        String id, List<Installed> installed, Set<String> apps, Predicate<String> isTeam, Consumer<String> warnings) {

    /** The options of a new installation, with the apps and secrets that the user has left open. */
    ObjectNode connect(List<Dependency> dependencies, ObjectNode given) {
        ObjectNode options = given.deepCopy();
        for (Dependency needed : dependencies) {
            if (needed.isInCluster(options)) {
                if (needed.value(options, Dependency.APP).isEmpty()) {
                    choose(needed).ifPresent(app -> use(needed, app, options));
                }
                complete(needed, options);
            }
        }
        return options;
    }

    /**
     * The options after an update. Only an option in the request leads away from an app beside the installation.
     *
     * @param before the stored options
     * @param sent those of the request
     * @param merged what both give
     */
    ObjectNode reconnect(List<Dependency> dependencies, JsonNode before, JsonNode sent, ObjectNode merged) {
        ObjectNode options = merged.deepCopy();
        for (Dependency needed : dependencies) {
            if (!needed.isInCluster(options)) {
                continue;
            }
            String earlier = needed.app(before);
            if (needed.value(options, Dependency.APP).isEmpty()
                    && !earlier.equals(needed.defaultApp())
                    && top(earlier).equals(top(id))) {
                use(needed, earlier, options);
            }
            for (String name : needed.passedSecrets().keySet()) {
                if (needed.value(sent, name).isEmpty() && needed.isSet(before, name)) {
                    ObjectNode section = options.withObjectProperty(needed.section());
                    if (needed.app(options).equals(earlier)) {
                        section.put(name, needed.value(before, name).orElseThrow());
                    } else {
                        section.remove(name);
                    }
                }
            }
            complete(needed, options);
        }
        return options;
    }

    /** Empty for the default. Outside teams that comes first. */
    private Optional<String> choose(Dependency needed) {
        boolean team = isTeam.test(top(id));
        boolean shared = apps.contains(needed.defaultApp());
        if (folder(id).isEmpty() || (shared && !team)) {
            return Optional.empty();
        }
        for (String folder = folder(id); !folder.isEmpty(); folder = folder(folder)) {
            String prefix = folder + "/";
            List<String> found = installed.stream()
                    .filter(one -> one.packageName().equals(needed.packageName()))
                    .map(Installed::id)
                    .filter(other -> other.startsWith(prefix))
                    .toList();
            if (found.contains(folder + needed.defaultApp())) {
                return Optional.of(folder + needed.defaultApp());
            }
            if (found.size() == 1) {
                return Optional.of(found.get(0));
            }
            if (found.size() > 1) {
                throw new CosmosException(CosmosError.of(
                        "AmbiguousDependency",
                        id + " could use " + String.join(" or ", found) + "; choose one with the option "
                                + needed.option(Dependency.APP)));
            }
        }
        return team && !shared ? Optional.of(folder(id) + needed.defaultApp()) : Optional.empty();
    }

    private void use(Dependency needed, String app, ObjectNode options) {
        needed.defaultsFor(app).forEach((name, value) -> setUnlessGiven(needed, options, name, value));
        if (apps.contains(needed.defaultApp())) {
            warnings.accept(id + " uses " + app + ", not " + needed.defaultApp() + "; the option "
                    + needed.option(Dependency.APP) + " changes that");
        }
    }

    private static void setUnlessGiven(Dependency needed, ObjectNode options, String name, String value) {
        if (needed.value(options, name).isEmpty()) {
            options.withObjectProperty(needed.section()).put(name, value);
        }
    }

    /** Passes the secrets of the chosen app, and says what would keep the package from using it. */
    private void complete(Dependency needed, ObjectNode options) {
        String app = needed.app(options);
        if (!apps.contains(app) && (needed.isRequired() || !app.endsWith(needed.defaultApp()))) {
            warnings.accept(id + " waits for " + app
                    + ", which does not exist. Install it with 'slipway package install " + needed.packageName()
                    + (app.equals(needed.defaultApp()) ? "" : " --set service.name=" + app.substring(1))
                    + "', or set the option " + needed.option(Dependency.APP));
        }
        Optional<JsonNode> server = installed.stream()
                .filter(one -> one.id().equals(app))
                .map(one -> one.apps().get(0))
                .findFirst();
        if (server.isEmpty() || needed.hasOwnClient(options)) {
            return;
        }
        needed.passedSecrets().forEach((option, secret) -> {
            String path = Logins.source(server.get(), secret);
            if (isBeside(app) && ("/" + path).startsWith(app + "/")) {
                setUnlessGiven(needed, options, option, path);
            }
        });
        missingLogin(needed, options, server.get())
                .ifPresent(remedy -> warnings.accept(id + " cannot log in at " + app + ": " + remedy));
    }

    /**
     * Checks that the packages which use this one know its password.
     *
     * @param rendered its app
     * @param switching whether it has served without a login until now
     * @throws CosmosException if the switch would lock out a package beside it. Others only give a warning, so that
     *     no team can keep another one's service open
     */
    void checkClients(JsonNode rendered, boolean switching) {
        List<String> lockedOut = new ArrayList<>();
        for (Installed client : installed) {
            ObjectNode options = client.options().orElseGet(JsonNodeFactory.instance::objectNode);
            Dependency.in(client.definition().path("config")).stream()
                    .filter(needed ->
                            needed.isInCluster(options) && needed.app(options).equals(id))
                    .flatMap(needed -> missingLogin(needed, options, rendered).stream())
                    .map(remedy -> client.id() + " cannot log in at " + id + ": " + remedy
                            + " ('slipway package update " + client.packageName() + " --app-id " + client.id() + "')")
                    .forEach(switching && isBeside(client.id()) ? lockedOut::add : warnings);
        }
        if (!lockedOut.isEmpty()) {
            throw new CosmosException(CosmosError.of(
                    "ClientsLockedOut",
                    "The login of " + id + " is not switched on yet; only its password was created. "
                            + String.join(". ", lockedOut) + ". Then repeat this update"));
        }
    }

    /** What the client needs before it can log in at the server; empty if nothing. */
    private static Optional<String> missingLogin(Dependency needed, JsonNode options, JsonNode server) {
        String secret = Logins.secretName(server);
        if (secret.isEmpty() || needed.hasOwnClient(options)) {
            return Optional.empty();
        }
        Optional<String> option = needed.passedSecrets().entrySet().stream()
                .filter(one -> one.getValue().equals(secret))
                .map(Map.Entry::getKey)
                .findFirst();
        if (option.isEmpty()) {
            return Optional.of(
                    needed.properties().has("client")
                            ? "it needs the option " + needed.option("client")
                            : "it needs a release that has an option for the password");
        }
        return option.filter(name -> !needed.isSet(options, name))
                .map(name -> "it needs --set " + needed.option(name) + "=" + Logins.source(server, secret));
    }

    /** Whether the same people manage both: they share a top-level path, or both are at the top and no teams. */
    private boolean isBeside(String other) {
        return top(other).equals(top(id))
                || Stream.of(id, other).allMatch(one -> folder(one).isEmpty() && !isTeam.test(top(one)));
    }

    private static String folder(String id) {
        return id.substring(0, id.lastIndexOf('/'));
    }

    private static String top(String id) {
        return id.split("/", -1)[1];
    }
}
