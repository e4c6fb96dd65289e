package io.slipway.cli.quota;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.RoleQuota;
import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets the limits and guarantees of a role. */
@Command(
        name = "set",
        description = {
            "Sets the limits and guarantees of a role.",
            "Values that are not given stay unchanged. If a limit is lower than the current usage, running"
                    + " tasks continue, but the role gets nothing new until it is below the limit."
        },
        footer = {
            "%nExamples:",
            "  slipway quota set jenkins --cpus 8 --mem 16g",
            "  slipway quota set jenkins --guarantee cpus=2,mem=4g   reserve resources for builds",
            "  slipway quota set jenkins --borrow-cpus 32            let builds borrow idle CPUs",
            "  slipway quota set jenkins --mem none                  remove the memory limit"
        })
final class QuotaSet extends ApiCommand {
    @Parameters(paramLabel = "ROLE", description = "Role, such as jenkins.")
    private String role = "";

    @Mixin
    private QuotaOptions given = new QuotaOptions();

    @Option(
            names = "--force",
            description = "Set the quota even if the role already uses more, or if the cluster does not have the"
                    + " guaranteed resources.")
    private boolean force;

    QuotaSet(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (given.isEmpty()) {
            throw CommandException.usage("nothing to set: give --cpus, --mem, --disk, --gpus or --guarantee");
        }
        RoleQuota before = find();
        try {
            client().quotas()
                    .replace(
                            before,
                            Amounts.merged(amounts(before, "limit"), given.limits()),
                            Amounts.merged(amounts(before, "guarantee"), given.guarantees()),
                            force);
        } catch (ClientException e) {
            if (e.status() != 409) {
                throw e;
            }
            throw new CommandException(String.valueOf(e.getMessage()).replace("'force'", "--force") + ".");
        }
        print(find());
    }

    private void print(RoleQuota quota) {
        if (json()) {
            terminal().json(quota.json());
            return;
        }
        Amounts.table(List.of(quota)).print(terminal());
        if (quota.json().get("frameworks").items().isEmpty()) {
            terminal()
                    .note("No framework has the role " + role
                            + " at the moment; the quota applies as soon as there is one.");
        }
    }

    /** The role with its current quota; empty for a new role. */
    private RoleQuota find() {
        return client().quotas().roles().stream()
                .filter(quota -> quota.role().equals(role))
                .findFirst()
                .orElseGet(() -> new RoleQuota(Json.object().with("name", role)));
    }

    /** Also those of resources for which there is no option. */
    private static Map<String, BigDecimal> amounts(RoleQuota quota, String kind) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        quota.json()
                .at("quota", kind)
                .fields()
                .forEach((name, amount) -> amounts.put(name, amount.number().orElseThrow()));
        return amounts;
    }
}
