package io.slipway.cli.node;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.JoinToken;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the join tokens. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the join tokens of the last few days, without their secrets.",
        footer = {"%nExamples:", "  slipway node token list", "  slipway node token list --json"})
final class TokenList extends ApiCommand {
    TokenList(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<JoinToken> tokens = client().joinTokens().list();
        if (json()) {
            terminal().json(Json.array(tokens.stream().map(JoinToken::json).toList()));
            return;
        }
        Table table = new Table("TOKEN", "STATE", "AGENT", "EXPIRES", "USED BY");
        for (JoinToken token : tokens) {
            table.row(
                    token.id(),
                    token.state(),
                    token.name().isEmpty() ? "any new agent" : token.name(),
                    token.expires().toString(),
                    token.usedBy().isEmpty() ? "-" : token.usedBy());
        }
        table.print(terminal());
    }
}
