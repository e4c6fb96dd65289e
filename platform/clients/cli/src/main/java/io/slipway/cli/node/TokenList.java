package io.slipway.cli.node;

import io.slipway.cli.command.TokenTerms;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.JoinToken;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Lists the join tokens. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the valid join tokens and those of the last few days, without their secrets.",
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
                    agent(token),
                    token.neverExpires() ? "never" : token.expires().toString(),
                    usedBy(token));
        }
        table.print(terminal());
    }

    private static String agent(JoinToken token) {
        if (!token.isReusable()) {
            return token.name().isEmpty() ? "any new agent" : token.name();
        }
        return token.attributes().entrySet().stream()
                .map(one -> " " + one.getKey() + ":" + one.getValue())
                .collect(Collectors.joining("", token.isPublic() ? "public machines" : "machines", ""));
    }

    private static String usedBy(JoinToken token) {
        if (token.isReusable()) {
            return token.used() + " of " + token.uses().map(String::valueOf).orElse(TokenTerms.UNLIMITED);
        }
        return token.usedBy().isEmpty() ? "-" : token.usedBy();
    }
}
