package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ServiceUser;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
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
        List<ServiceUser> users = service.users();
        if (json()) {
            terminal().json(Json.records(users));
            return;
        }
        Table table = new Table("USER", "READS", "WRITES", "GROUPS", "LIMITS");
        for (ServiceUser user : users) {
            ServiceUser.Authorization access = user.authorization();
            boolean all = access.superUser();
            table.row(
                    user.name(),
                    all ? "everything" : String.join(",", access.read()),
                    all ? "everything" : String.join(",", access.write()),
                    all ? "all" : String.join(",", access.groups().orElse(List.of())),
                    limits(user.rates()));
        }
        table.print(terminal());
    }

    private static String limits(ServiceUser.Rates quotas) {
        List<String> limits = new ArrayList<>();
        long writes = quotas.producerByteRate();
        long reads = quotas.consumerByteRate();
        if (writes > 0) {
            limits.add("writes " + writes + " bytes/s");
        }
        if (reads > 0) {
            limits.add("reads " + reads + " bytes/s");
        }
        return String.join(", ", limits);
    }
}
