package io.slipway.cli.auth;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** API tokens. */
@Command(
        name = "token",
        description = {
            "Prints your token, or manages API tokens: long-lived tokens for programs, with a name and an expiry date.",
            "Without a subcommand, it prints the token that commands send: that of your login, or of your 'slipway up'."
        },
        footer = {
            "%nExamples:",
            "  curl -H \"Authorization: Bearer $(slipway auth token)\" http://127.0.0.1:7070/v2/apps"
        },
        subcommands = {TokenCommand.Create.class, TokenCommand.ListAll.class, TokenCommand.Revoke.class})
final class TokenCommand extends ApiCommand {
    TokenCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String token = context()
                .token(url())
                .orElseThrow(() -> new CommandException("you have no token for " + url()
                        + ". Log in with 'slipway auth login', or start a cluster there with 'slipway up'."
                        + " A cluster without logins needs none."));
        if (json()) {
            terminal().json(Json.object().with("token", token));
        } else {
            terminal().line(token);
        }
    }

    /** Creates a token. */
    @Command(
            name = "create",
            description = {
                "Creates an API token and prints it once.",
                "Programs set SLIPWAY_TOKEN to it, or send it as 'Authorization: token=...'."
            },
            footer = {
                "%nExamples:",
                "  slipway auth token create jenkins --expires 30d",
                "  slipway auth token create deploy --for ci > token.txt",
                "  slipway auth token create pipeline --for ci:shop:deploy"
            })
    static final class Create extends ApiCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the token.")
        private String name = "";

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                defaultValue = "90d",
                description = "Lifetime, such as 12h or 30d, at most 366d. Default: ${DEFAULT-VALUE}.")
        private String expires = "90d";

        @Option(
                names = "--for",
                paramLabel = "UID",
                description = "User that the token is for: any for admins, a CI account for owners. Default: you.")
        private @Nullable String uid;

        Create(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            Auth.Token token = client().accounts().newToken(name, expires, Optional.ofNullable(uid));
            if (json()) {
                terminal().json(token.json());
                return;
            }
            terminal()
                    .note("Token '" + name + "' (id " + token.id() + ") is valid until " + token.expires()
                            + ". It is shown only once:");
            terminal().line(token.token());
        }
    }

    /** Lists the tokens. */
    @Command(
            name = "list",
            aliases = "ls",
            description = {
                "Lists your API tokens, or everyone's if you are an admin.",
                "The token values are never shown."
            },
            footer = {"%nExamples:", "  slipway auth token list", "  slipway auth token list --all"})
    static final class ListAll extends ApiCommand {
        @Option(names = "--all", description = "List the tokens of all users (admins only).")
        private boolean all;

        ListAll(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            List<Auth.Token> tokens = client().accounts().tokens(all);
            if (json()) {
                terminal().json(Json.records(tokens));
                return;
            }
            Table table = new Table("NAME", "USER", "CREATED", "EXPIRES", "ID", "LAST USED");
            for (Auth.Token token : tokens) {
                table.row(
                        token.name(),
                        token.uid(),
                        token.created().toString(),
                        token.expires().toString(),
                        token.id(),
                        token.used().map(Instant::toString).orElse("-"));
            }
            table.print(terminal());
        }
    }

    /** Revokes one token, or all tokens of a user. */
    @Command(
            name = "revoke",
            description = {
                "Revokes a token, or all tokens of a user with --all-of.",
                "Admins can revoke any token, including those of logins: their ids are in the audit log."
            },
            footer = {"%nExamples:", "  slipway auth token revoke 3f2a9c...", "  slipway auth token revoke --all-of ann"
            })
    static final class Revoke extends ApiCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "Id of the token, as 'slipway auth token list' shows it.")
        private @Nullable String id;

        @Option(
                names = "--all-of",
                paramLabel = "UID",
                description = "Revoke all tokens of this user, including logins (admins only).")
        private @Nullable String uid;

        Revoke(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            if (id != null && uid == null) {
                client().accounts().endToken(id);
            } else if (uid != null && id == null) {
                client().accounts().endTokens(uid);
            } else {
                throw CommandException.usage("expected the id of a token, or --all-of UID");
            }
            String what = id != null ? "Token " + id + " was" : "All tokens of " + uid + " were";
            if (json()) {
                terminal().json(Json.object().with("revoked", id != null ? id : String.valueOf(uid)));
            } else {
                terminal().line(what + " revoked.");
            }
        }
    }
}
