package io.slipway.cli.secret;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the names of the secrets. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the names of the secrets, never their values.",
        footer = {"%nExamples:", "  slipway secret list", "  slipway secret list shop"})
final class SecretList extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "FOLDER", description = "Only list secrets below this folder.")
    private String folder = "";

    SecretList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String prefix = folder.replaceAll("^/+|/+$", "");
        List<String> paths = client().secrets().list(prefix).stream()
                .map(path -> prefix.isEmpty() ? path : prefix + "/" + path)
                .toList();
        if (json()) {
            terminal().json(Json.texts(paths));
        } else if (paths.isEmpty()) {
            terminal().note("There are no secrets" + (prefix.isEmpty() ? "" : " below " + prefix) + ".");
        } else {
            paths.forEach(terminal()::line);
        }
    }
}
