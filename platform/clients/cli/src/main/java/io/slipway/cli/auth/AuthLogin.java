package io.slipway.cli.auth;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.SavedClusters;
import io.slipway.client.json.Json;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Logs in and saves the token for later commands. */
@Command(
        name = "login",
        description = {
            "Logs in.",
            "The token is saved for this cluster in a file that only you can read (mode 0600), and later"
                    + " commands use it. Programs do not log in: they set SLIPWAY_TOKEN to a token from 'slipway auth"
                    + " token create'."
        },
        footer = {
            "%nExamples:",
            "  slipway auth login",
            "  slipway auth login --user ann --url https://master.example:7070",
            "  slipway auth login --user ann --password-stdin < password.txt"
        })
final class AuthLogin extends ApiCommand {
    @Option(
            names = {"-u", "--user"},
            paramLabel = "UID",
            description = "User id. Default: ask for it.")
    private @Nullable String user;

    @Option(names = "--password-stdin", description = "Read the password from standard input.")
    private boolean passwordFromInput;

    AuthLogin(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (user == null && passwordFromInput) {
            throw CommandException.usage("--password-stdin needs --user");
        }
        String uid = user == null ? askUser() : user;
        String password = passwordFromInput ? context().line() : context().secret("Password of " + uid);
        String token = client().accounts().login(uid, password);
        SavedClusters clusters = context().clusters();
        String name = clusters.at(url()).map(SavedClusters.Cluster::name).orElseGet(() -> addCluster(clusters));
        clusters.putToken(name, token);
        if (json()) {
            terminal().json(Json.object().with("uid", uid).with("cluster", name).with("url", url()));
        } else {
            terminal().line("Logged in to " + url() + " as " + uid + ".");
        }
    }

    private String askUser() {
        terminal().err().print("User: ");
        terminal().err().flush();
        return context().line();
    }

    /** A cluster that was not saved yet is saved under a name made from its address. */
    private String addCluster(SavedClusters clusters) {
        URI master = uri(url());
        String name = master.getHost().replaceAll("[\\[\\]:]", "-").replaceAll("^-+", "")
                + (master.getPort() < 0 ? "" : "-" + master.getPort());
        clusters.put(name, url(), java.util.Optional.empty());
        return name;
    }
}
