package io.slipway.cli.auth;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Auth;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Logs in without a stored token. */
@Command(
        name = "exchange",
        description = {
            "Exchanges the ID token of a CI system or a task for a short-lived token, and prints that.",
            "It reads SLIPWAY_ID_TOKEN, else the file in SLIPWAY_IDENTITY_FILE, else standard input."
        },
        footer = {
            "%nExamples:",
            "  export SLIPWAY_TOKEN=$(slipway auth exchange)",
            "  slipway auth exchange --trust shop-main --preview /shop/pr-7 < id-token"
        })
final class AuthExchange extends ApiCommand {

    @Option(names = "--trust", paramLabel = "NAME", description = "The trust to use, if several match.")
    private @Nullable String trust;

    @Option(names = "--preview", paramLabel = "PATH", description = "Limit the new token to this preview.")
    private @Nullable String preview;

    AuthExchange(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Auth.Exchanged login = client().accounts()
                .exchange(idToken().strip(), Optional.ofNullable(trust), Optional.ofNullable(preview));
        if (json()) {
            terminal().json(login.json());
            return;
        }
        terminal()
                .note("This token of " + login.uid()
                        + login.preview().map(path -> " for " + path).orElse("") + " is valid until "
                        + login.expires() + ".");
        terminal().line(login.token());
    }

    private String idToken() {
        String given = context().environment().getOrDefault("SLIPWAY_ID_TOKEN", "");
        String file = context().environment().getOrDefault("SLIPWAY_IDENTITY_FILE", "");
        return !given.isEmpty()
                ? given
                : file.isEmpty()
                        ? context().line()
                        : new TextReader().read(Path.of(file)).text();
    }
}
