package io.slipway.cli.master;

import io.slipway.cli.command.Finalization;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
import io.slipway.client.LogFormat;
import io.slipway.client.Master;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Lists the masters. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the masters: which one leads, how many log entries the others are behind, and when"
                + " each last responded to the leader.",
        footer = {"%nExamples:", "  slipway master list", "  slipway master list --json"})
final class MasterList extends ApiCommand {
    MasterList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Master> masters = client().masters().list();
        if (json()) {
            terminal().json(Json.array(masters.stream().map(Master::json).toList()));
            return;
        }
        Table table = new Table("MASTER", "ROLE", "LAG", "LAST CONTACT", "ADDRESS", "API PORT", "VERSION");
        for (Master master : masters) {
            table.row(
                    master.id(),
                    master.role(),
                    known(master.lag()),
                    contact(master),
                    master.address(),
                    master.url().isEmpty() ? "-" : master.url(),
                    master.version().isEmpty() ? "-" : new Build(master.version(), master.commit()).text());
        }
        table.print(terminal());
        try {
            LogFormat format = client().masters().logFormat();
            if (!format.isFinalized()) {
                terminal().note(Finalization.describe(format, "slipway master finalize"));
            }
        } catch (ClientException e) {
            terminal().note("The format level is not known: " + e.getMessage());
        }
    }

    private static String known(Optional<Long> number) {
        return number.isPresent() ? Format.number(number.get()) : "-";
    }

    private static String contact(Master master) {
        Optional<Long> silent = master.silentMs();
        if (master.role().equals("leader") || silent.isEmpty()) {
            return "-";
        }
        return silent.get() < 1000 ? "now" : Format.duration(Duration.ofSeconds(silent.get() / 1000)) + " ago";
    }
}
