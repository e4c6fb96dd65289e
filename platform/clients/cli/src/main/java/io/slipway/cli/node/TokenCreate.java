package io.slipway.cli.node;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.TokenTerms;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.JoinToken;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a join token. */
@Command(
        name = "create",
        description = {
            "Creates a join token.",
            "One agent can use it once, before it expires, to get its certificate. The token is shown only"
                    + " once: write it to the file that the agent's join-token-file setting names.",
            "With --uses several agents can use it. The masters give them the token's pool and attributes, and"
                    + " forget those without volumes that stay away."
        },
        footer = {
            "%nExamples:",
            "  slipway node token create",
            "  slipway node token create --expires 15m --name 10.0.0.7",
            "  slipway node token create --uses unlimited --expires never --pool ci",
            "  slipway node token create --json | jq -r .token > /etc/slipway/join-token   with umask 077"
        })
final class TokenCreate extends ApiCommand {
    @Option(
            names = "--expires",
            paramLabel = "SPAN",
            defaultValue = "1h",
            description =
                    "Lifetime of the token, at most 30d; with --uses also longer, or never. Default: ${DEFAULT-VALUE}.")
    private String expires = "1h";

    @Option(
            names = "--name",
            paramLabel = "HOSTNAME",
            description = "Hostname of the only agent that may use the token. Required if an agent with this"
                    + " hostname was admitted before, for example when its machine was reinstalled.")
    private @Nullable String name;

    @Option(
            names = "--uses",
            paramLabel = "NUMBER",
            description = "Make it reusable, for this many agents or unlimited. The following options need this one.")
    private @Nullable String uses;

    @Mixin
    private TokenTerms terms = new TokenTerms();

    TokenCreate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        JoinToken made = create();
        if (json()) {
            terminal().json(made.json());
            return;
        }
        String validity = made.isReusable()
                ? TokenTerms.validity(made)
                : "for " + (name == null ? "one new agent" : name) + " until " + made.expires();
        terminal().line("Join token " + made.id() + ", valid " + validity + ":");
        terminal().line("");
        terminal().line("  " + made.token());
        terminal().line("");
        terminal().line("On the agent, save it in a file that only the agent's user can read, and set in agent.conf:");
        terminal().line("  join-token-file = that file");
        terminal().line("  ca-fingerprint = " + made.caFingerprint());
    }

    private JoinToken create() {
        if (uses == null) {
            if (terms.areGiven()) {
                throw CommandException.usage(
                        "--pool, --attribute, --public and --forget-after are for reusable tokens; add --uses");
            }
            return client().joinTokens().create(Optional.ofNullable(name), expires);
        }
        if (name != null) {
            throw CommandException.usage(
                    "--name " + name + " is for one agent, and --uses for several; give one of them");
        }
        return client().joinTokens().create(terms.request(uses, expires));
    }
}
