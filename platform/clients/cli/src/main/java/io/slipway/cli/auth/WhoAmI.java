package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import picocli.CommandLine.Command;

/** Shows the current user and its permissions. */
@Command(
        name = "whoami",
        description = "Shows the current user, its permissions, and when the login expires.",
        footer = {"%nExamples:", "  slipway auth whoami"})
final class WhoAmI extends ApiCommand {
    WhoAmI(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Json who = client().accounts().whoami();
        if (json()) {
            terminal().json(who);
            return;
        }
        terminal()
                .line(who.get("uid").text("") + " at " + url() + ", until "
                        + who.get("expires").text("") + (who.get("api_token").flag(false) ? " (API token)" : ""));
        terminal().line("roles: " + UserList.grants(who));
        if (who.get("is_remote").flag(false)) {
            terminal()
                    .line("groups: " + String.join(", ", who.get("groups").texts()) + " (confirmed until "
                            + who.get("confirmed_until").text("") + ")");
        }
    }
}
