package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.options.OptionsSchema;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The accounts of packages that need more than the token of a task. If an admin installs one without {@code
 * service.account-token}, it gets the account that the schema of this option names: a {@code developer} of its own
 * path, or a {@code viewer} of all teams.
 *
 * @param isAdmin whether an {@code Authorization} field is that of an admin; never without logins
 * @param isTeam whether a top-level name is that of a team
 * @param newToken creates the account for the id of a package and a role, and returns its only token
 */
public record OwnAccounts(
        Predicate<String> isAdmin,
        Predicate<String> isTeam,
        BiFunction<String, String, CompletableFuture<String>> newToken) {
    /** For a cluster without logins. */
    public static final OwnAccounts NONE = new OwnAccounts(_ -> false, _ -> false, (_, _) -> new CompletableFuture<>());

    private static final String OPTION = "/service/account-token";
    private static final String DEVELOPER = "developer";
    private static final String VIEWER = "viewer";

    /** The path of the secret with the token. */
    static String secret(String id, String role) {
        return id.substring(1) + (role.equals(VIEWER) ? "/own-viewer" : "/own-account");
    }

    /** The roles that a caller can give to a package. A team would read the token of a viewer of all others. */
    List<String> roles(Caller caller, String id) {
        if (!isAdmin.test(caller.authorization())) {
            return List.of();
        }
        return isTeam.test(topLevel(id)) ? List.of(DEVELOPER) : List.of(DEVELOPER, VIEWER);
    }

    /**
     * Adds the option if it is left out. An update keeps it, whoever asks for it, and adds no viewer, because the
     * installation may be open.
     *
     * @param before missing for a new installation
     */
    ObjectNode addTo(ObjectNode options, JsonNode before, Caller caller, String id, PackageDefinition definition) {
        String role = definition
                .config()
                .map(schema -> schema.at("/properties/service/properties/account-token")
                        .path(OptionsSchema.OWN_ACCOUNT)
                        .asText())
                .orElse("");
        boolean given = (role.equals(DEVELOPER) || before.isMissingNode())
                && roles(caller, id).contains(role);
        if (!options.at(OPTION).isMissingNode()
                || !(given || before.at(OPTION).asText().equals(secret(id, role)))) {
            return options;
        }
        ObjectNode with = options.deepCopy();
        ObjectNode service = with.withObjectProperty("service").put("account-token", secret(id, role));
        if (role.equals(DEVELOPER) && !service.has("role")) {
            service.put("role", topLevel(id)); // a developer's framework can have no other
        }
        return with;
    }

    private static String topLevel(String id) {
        return id.split("/", -1)[1];
    }
}
