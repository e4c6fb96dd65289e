package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Format;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Files;
import io.slipway.client.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the files in the sandbox of a task. */
@Command(
        name = "files",
        description = "Lists the files in the sandbox of an app's task.",
        footer = {
            "%nExamples:",
            "  slipway app files /shop/cart",
            "  slipway app files /shop/cart logs",
            "  slipway app cp /shop/cart logs/today.log"
        })
final class AppFiles extends ApiCommand {
    private static final double MEBI = 1 << 20;

    @Parameters(paramLabel = "APP", index = "0", description = "Id of the app.")
    private String id = "";

    @Parameters(paramLabel = "FOLDER", index = "1", arity = "0..1", description = "Folder in the sandbox.")
    private String folder = "";

    @Option(names = "--task", paramLabel = "TASK", description = "Id of the task. The beginning is enough.")
    private @Nullable String task;

    AppFiles(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Sandbox sandbox = Sandbox.of(client(), id, task);
        String path = sandbox.path(folder);
        List<Files.Entry> entries = client().files().browse(sandbox.agentId(), path);
        if (json()) {
            terminal()
                    .json(Json.array(entries.stream()
                            .map(entry ->
                                    Json.object().with("path", entry.path()).with("size", entry.size()))
                            .toList()));
            return;
        }
        Table table = new Table("FILE", "SIZE");
        entries.forEach(entry -> table.row(
                entry.path().substring(entry.path().lastIndexOf('/') + 1),
                entry.size() < 10_000 ? entry.size() + " B" : Format.mebibytes(entry.size() / MEBI)));
        table.print(terminal());
    }
}
