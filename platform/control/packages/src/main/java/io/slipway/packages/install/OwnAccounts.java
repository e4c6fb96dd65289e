package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.options.OptionsSchema;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The accounts of packages that start tasks themselves, which the token of a task cannot. If an admin installs one
 * without {@code service.account-token}, it gets an account that is a developer of its own path.
 *
 * @param isAdmin whether an {@code Authorization} field is that of an admin; never without logins
 * @param newToken creates the account for the id of a package, and returns its only token
 */
public record OwnAccounts(Predicate<String> isAdmin, Function<String, CompletableFuture<String>> newToken) {
    /** For a cluster without logins. */
    public static final OwnAccounts NONE = new OwnAccounts(_ -> false, _ -> new CompletableFuture<>());

    private static final String OPTION = "/service/account-token";

    /** The path of the secret with the token. */
    static String secret(String id) {
        return id.substring(1) + "/own-account";
    }

    /** Adds the option if it is left out. An update keeps it, whoever asks for it. */
    ObjectNode addTo(ObjectNode options, JsonNode before, Caller caller, String id, PackageDefinition definition) {
        boolean wanted = definition
                .config()
                .filter(schema -> schema.at("/properties/service/properties/account-token")
                        .has(OptionsSchema.OWN_ACCOUNT))
                .isPresent();
        if (!wanted
                || !options.at(OPTION).isMissingNode()
                || !(before.at(OPTION).asText().equals(secret(id)) || isAdmin.test(caller.authorization()))) {
            return options;
        }
        ObjectNode with = options.deepCopy();
        ObjectNode service = with.withObjectProperty("service").put("account-token", secret(id));
        if (!service.has("role")) {
            service.put("role", id.split("/", -1)[1]); // a developer's framework can have no other
        }
        return with;
    }
}
