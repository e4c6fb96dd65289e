package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Auth;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The issuer of the ID tokens of tasks. */
@Command(
        name = "identity",
        description = "Shows or changes the issuer of the ID tokens that tasks get by the field identity.",
        footer = {
            "%nExamples:",
            "  slipway auth identity",
            "  slipway auth identity --issuer https://cluster.example.com/acs/identity"
        })
final class AuthIdentity extends ApiCommand {

    @Option(
            names = "--issuer",
            paramLabel = "URL",
            description = "Where others find the keys. Tasks get tokens with it at their next renewal.")
    private @Nullable String issuer;

    @Option(names = "--rotate", description = "Sign with a new key. The one before stays valid until the next time.")
    private boolean rotate;

    AuthIdentity(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Auth.Discovery described = issuer == null && !rotate
                ? client().accounts().identity()
                : client().accounts().changeIdentity(Optional.ofNullable(issuer), rotate);
        if (json()) {
            terminal().json(described.json());
            return;
        }
        String url = described.issuer();
        terminal().line("issuer:    " + url);
        terminal().line("discovery: " + url + "/.well-known/openid-configuration");
        terminal().line("keys:      " + described.keys());
    }
}
