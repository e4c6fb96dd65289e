package io.slipway.cli.quota;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.RoleQuota;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the roles with a quota. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the roles that have a quota, with their usage, limits and guarantees.",
        footer = {"%nExamples:", "  slipway quota list", "  slipway quota list --json"})
final class QuotaList extends ApiCommand {
    QuotaList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<RoleQuota> quotas = client().quotas().list();
        if (json()) {
            terminal().json(Json.array(quotas.stream().map(RoleQuota::json).toList()));
        } else if (quotas.isEmpty()) {
            terminal()
                    .line("No role has a quota, so there are no limits. Set one with 'slipway quota set'; 'slipway"
                            + " top' shows the usage.");
        } else {
            Amounts.table(quotas).print(terminal());
        }
    }
}
