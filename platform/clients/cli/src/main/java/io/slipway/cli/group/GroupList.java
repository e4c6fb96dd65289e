package io.slipway.cli.group;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.math.BigDecimal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists groups. */
@Command(
        name = "list",
        aliases = "ls",
        description = {
            "Lists groups, with the apps and pods at any depth below each, and what all their instances ask for."
        },
        footer = {"%nExamples:", "  slipway group list", "  slipway group list /shop"})
final class GroupList extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "GROUP", description = "Only list this group and those below it.")
    private String id = "/";

    GroupList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Total> totals = Group.get(client(), id).all().map(Total::of).toList();
        if (json()) {
            terminal().json(Json.array(totals.stream().map(Total::json).toList()));
            return;
        }
        Table table = new Table("GROUP", "APPS", "PODS", "INSTANCES", "CPUS", "MEM");
        totals.forEach(total -> table.row(
                total.id,
                Format.number(total.apps),
                Format.number(total.pods),
                Format.number(total.instances),
                Format.decimal(total.cpus),
                Format.mebibytes(total.memMib)));
        table.print(terminal());
    }

    private record Total(String id, int apps, int pods, long instances, double cpus, double memMib) {
        static Total of(Group group) {
            List<App> apps = group.apps();
            List<Pod> pods = group.pods();
            return new Total(
                    group.id(),
                    apps.size(),
                    pods.size(),
                    apps.stream().mapToLong(App::wanted).sum()
                            + pods.stream().mapToLong(Pod::wanted).sum(),
                    apps.stream().mapToDouble(app -> app.wanted() * app.cpus()).sum()
                            + pods.stream()
                                    .mapToDouble(pod -> pod.wanted() * pod.cpus())
                                    .sum(),
                    apps.stream()
                                    .mapToDouble(app -> app.wanted() * app.memMib())
                                    .sum()
                            + pods.stream()
                                    .mapToDouble(pod -> pod.wanted() * pod.memMib())
                                    .sum());
        }

        Json json() {
            return Json.object()
                    .with("id", id)
                    .with("apps", apps)
                    .with("pods", pods)
                    .with("instances", instances)
                    .with("cpus", Json.of(BigDecimal.valueOf(Math.round(cpus * 1000), 3)))
                    .with("mem", Json.of(BigDecimal.valueOf(Math.round(memMib * 1000), 3)));
        }
    }
}
