package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Files;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the files in the sandbox of a task. */
@Command(
        name = "files",
        description = "Lists the files in the sandbox of the ${PARENT-COMMAND-NAME}'s task.",
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} files /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} files /shop/cart logs",
            "  slipway ${PARENT-COMMAND-NAME} cp /shop/cart logs/today.log"
        })
public final class AppFiles extends ApiCommand {
    private static final double MEBI = 1 << 20;

    @Parameters(paramLabel = "ID", index = "0", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Parameters(paramLabel = "FOLDER", index = "1", arity = "0..1", description = "Folder in the sandbox.")
    private String folder = "";

    @Mixin
    private TaskChoice choice = new TaskChoice();

    AppFiles(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Sandbox sandbox = Sandbox.of(client(), choice.placed(Workload.get(client(), noun(), id)));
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
