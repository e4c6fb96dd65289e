package io.slipway.cli.auth;

import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Logs out: revokes the token in the cluster and deletes it from this machine. */
@Command(
        name = "logout",
        description = "Logs out: revokes the token of the last login and deletes it from this machine.",
        footer = {"%nExamples:", "  slipway auth logout"})
final class AuthLogout extends ApiCommand {
    AuthLogout(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        SavedClusters clusters = context().clusters();
        Optional<SavedClusters.Cluster> known =
                clusters.at(url()).filter(one -> one.token().isPresent());
        if (known.isPresent()) {
            if (context().ownerToken(url()).isEmpty()) { // its owner has no other way into 'slipway up'
                revoke();
            }
            clusters.removeToken(known.get().name());
        }
        context()
                .ownerToken(url())
                .ifPresent(
                        _ -> terminal().note("You have started this cluster, so commands keep using its own token."));
        if (json()) {
            terminal().json(Json.object().with("url", url()).with("was_logged_in", known.isPresent()));
        } else {
            terminal().line(known.isPresent() ? "Logged out of " + url() + "." : "Not logged in to " + url() + ".");
        }
    }

    private void revoke() {
        try {
            client().accounts().logout();
        } catch (ClientException e) {
            if (e.status() != 401) {
                throw e;
            } // it has expired already
        }
    }
}
