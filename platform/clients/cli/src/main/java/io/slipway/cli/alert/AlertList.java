package io.slipway.cli.alert;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Alerts;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists receivers and silences. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the receivers with their state, and the silences.",
        footer = {"%nExamples:", "  slipway alert list", "  slipway alert list --json"})
final class AlertList extends ApiCommand {
    AlertList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Alerts.Listing all = client().alerts().list();
        if (json()) {
            terminal().json(all.json());
            return;
        }
        if (all.receivers().isEmpty()) {
            terminal().line("There are no receivers. An operator adds one with 'slipway alert add'.");
        } else {
            receivers(all.receivers());
        }
        if (!all.silences().isEmpty()) {
            terminal().line("");
            silences(all.silences());
        }
    }

    private void receivers(List<Alerts.Receiver> receivers) {
        Table table = new Table("RECEIVER", "TYPE", "SERVER", "STATE", "WAITING", "GETS");
        for (Alerts.Receiver one : receivers) {
            table.row(
                    one.name(),
                    one.type(),
                    one.server().orElse("-"),
                    one.state(),
                    Format.number(one.waiting()),
                    one.gets());
            one.failure().map(Alerts.Failure::reason).ifPresent(table::detail);
        }
        table.print(terminal());
    }

    private void silences(List<Alerts.Silence> silences) {
        Table table = new Table("SILENCE", "COVERS", "PROBLEMS", "ENDS IN", "BY", "REASON");
        silences.forEach(one -> table.row(
                one.id(),
                one.covers(),
                Format.number(one.problems().size()),
                Format.duration(Duration.between(now(), one.until())),
                one.by(),
                one.reason()));
        table.print(terminal());
    }
}
