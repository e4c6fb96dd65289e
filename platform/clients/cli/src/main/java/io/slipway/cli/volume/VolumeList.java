package io.slipway.cli.volume;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Volumes;
import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.DataGuard;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists volumes. */
@Command(
        name = "list",
        description = "Lists volumes with their real usage, and data that no app has any more.",
        footer = {"%nExamples:", "  slipway volume list /shop", "  slipway volume list --orphans"})
final class VolumeList extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "Only those of this app, pod or group.")
    private String path = "/";

    @Option(names = "--orphans", description = "Only those that no app or pod has.")
    private boolean orphans;

    VolumeList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Volumes.Listing listing = client().volumes().list(Apps.absolute(path), true);
        listing.warnings().forEach(warning -> terminal().note("slipway: warning: " + warning + "."));
        List<Volume> shown = listing.volumes().stream()
                .filter(one -> !orphans || one.state().equals("orphan"))
                .toList();
        if (json()) {
            terminal().json(Json.array(shown.stream().map(Volume::json).toList()));
        } else if (shown.isEmpty()) {
            terminal().line(orphans ? "There are no orphans." : "There are no persistent volumes.");
        } else {
            table(shown, listing.transfers()).print(terminal());
        }
    }

    private static Table table(List<Volume> volumes, List<Volumes.Progress> transfers) {
        Table table = new Table("APP", "INSTANCE", "NODE", "USED", "SIZE", "STATE", "ID");
        for (Volume one : volumes) {
            table.row(
                    one.instance().isEmpty() && one.kind().equals("named") ? users(one) : one.app(),
                    one.instance().map(String::valueOf).orElse("-"),
                    one.host(),
                    one.usedBytes().map(VolumeList::bytes).orElse("?"),
                    one.sizeMb().map(mb -> bytes(mb << 20)).orElse("-"),
                    one.state(),
                    one.id());
            if (!one.names().isEmpty() || one.engine().isPresent()) {
                table.detail("  "
                        + Stream.of(
                                        one.names().stream().limit(1).map(name -> "named " + name),
                                        one.engine().stream().map(name -> "the engine's volume " + name),
                                        one.users().stream().reduce((some, next) -> some + ", " + next).stream()
                                                .map(users -> "mounted by " + users))
                                .flatMap(some -> some)
                                .collect(Collectors.joining("; ")));
            }
            if (!one.note().isEmpty()) {
                table.detail("  " + one.note());
            }
            transfers.stream()
                    .filter(transfer -> transfer.volume().equals(one.id()))
                    .forEach(transfer -> table.detail("  " + transfer.kind() + ": " + transfer.message()));
        }
        return table;
    }

    /** A named volume belongs to a group, which is no app. One word, so that the columns can be split at spaces. */
    private static String users(Volume volume) {
        return volume.users().isEmpty() ? "-" : String.join(",", volume.users());
    }

    static String bytes(long bytes) {
        return DataGuard.bytes(bytes);
    }
}
