package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Lists users and service accounts with their roles. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists users and service accounts with their roles.",
        footer = {"%nExamples:", "  slipway auth user list", "  slipway auth user list --json"})
final class UserList extends ApiCommand {
    UserList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Auth.User> users = client().accounts().users();
        if (json()) {
            terminal().json(Json.records(users));
            return;
        }
        Table table = new Table("USER", "KIND", "ROLES", "DESCRIPTION");
        for (Auth.User user : users) {
            table.row(
                    user.uid(),
                    user.service() ? "service" : "person",
                    grants(user.grants(), user.origin()),
                    user.description());
        }
        table.print(terminal());
    }

    /** As {@code --role} takes it. A role that could have a path says that it has none. */
    static String grant(Auth.Grant grant) {
        String role = grant.role().orElse("");
        String path = grant.path().orElse("/");
        if (!path.equals("/")) {
            return role + ":" + path;
        }
        return role.equals("viewer") || role.equals("developer") ? role + " (all teams)" : role;
    }

    static String grants(List<Auth.Grant> own, Auth.Origin origin) {
        String grants = Stream.concat(own.stream(), origin.groupGrants().orElse(List.of()).stream())
                .map(UserList::grant)
                .distinct()
                .collect(Collectors.joining(", "));
        return grants.isEmpty() ? "none" : grants;
    }
}
