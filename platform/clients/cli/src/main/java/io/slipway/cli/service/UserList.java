package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** Lists the users. */
@Command(
        name = "list",
        aliases = "ls",
        customSynopsis = "slipway service SERVICE user list [OPTIONS]",
        description = "Lists users with their permissions and limits.",
        footer = {"%nExamples:", "  slipway service kafka user list", "  slipway service kafka user list --json"})
final class UserList extends UserCall {
    UserList(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        List<Json> users = service.report("users", Map.of()).get("users").items();
        if (json()) {
            terminal().json(Json.array(users));
            return;
        }
        Table table = new Table("USER", "READS", "WRITES", "GROUPS", "LIMITS");
        for (Json user : users) {
            Json access = user.get("authorization");
            boolean all = access.get("superUser").flag(false);
            table.row(
                    user.get("name").text(""),
                    all ? "everything" : String.join(",", access.get("read").texts()),
                    all ? "everything" : String.join(",", access.get("write").texts()),
                    all ? "all" : String.join(",", access.get("groups").texts()),
                    limits(user.get("quotas")));
        }
        table.print(terminal());
    }

    private static String limits(Json quotas) {
        List<String> limits = new ArrayList<>();
        long writes = quotas.get("producerByteRate").number(0);
        long reads = quotas.get("consumerByteRate").number(0);
        if (writes > 0) {
            limits.add("writes " + writes + " bytes/s");
        }
        if (reads > 0) {
            limits.add("reads " + reads + " bytes/s");
        }
        return String.join(", ", limits);
    }
}
