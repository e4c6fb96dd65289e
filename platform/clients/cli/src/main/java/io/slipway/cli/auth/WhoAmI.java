package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Auth;
import java.util.List;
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
        Auth.Account who = client().accounts().whoami();
        if (json()) {
            terminal().json(who.json());
            return;
        }
        terminal()
                .line(who.uid() + " at " + url() + ", until " + who.expires() + (who.apiToken() ? " (API token)" : ""));
        terminal().line("roles: " + UserList.grants(who.grants().orElse(List.of()), who.origin()));
        if (who.origin().isRemote()) {
            terminal()
                    .line("groups: " + String.join(", ", who.origin().groups().orElse(List.of())) + " (confirmed until "
                            + who.origin().confirmedUntil().orElseThrow() + ")");
        }
    }
}
