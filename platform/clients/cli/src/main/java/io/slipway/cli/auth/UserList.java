package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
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
        List<Json> users = client().accounts().users();
        if (json()) {
            terminal().json(Json.array(users));
            return;
        }
        Table table = new Table("USER", "KIND", "ROLES", "DESCRIPTION");
        for (Json user : users) {
            table.row(
                    user.get("uid").text(""),
                    user.get("is_service").flag(false) ? "service" : "person",
                    grants(user),
                    user.get("description").text(""));
        }
        table.print(terminal());
    }

    /** As {@code --role} takes it. A role that could have a path says that it has none. */
    static String grant(Json grant) {
        String role = grant.get("role").text("");
        String path = grant.get("path").text("/");
        if (!path.equals("/")) {
            return role + ":" + path;
        }
        return role.equals("viewer") || role.equals("developer") ? role + " (all teams)" : role;
    }

    static String grants(Json user) {
        String grants = Stream.of("grants", "group_grants")
                .flatMap(field -> user.get(field).items().stream())
                .map(UserList::grant)
                .distinct()
                .collect(Collectors.joining(", "));
        return grants.isEmpty() ? "none" : grants;
    }
}
