package io.slipway.cli.auth;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.WebBrowser;
import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Logs in and saves the token for later commands. */
@Command(
        name = "login",
        description = {
            "Logs in.",
            "Without --user it uses single sign-on, if the cluster has that.",
            "The token is saved for this cluster in a file that only you can read (mode 0600), and later"
                    + " commands use it. Programs do not log in: they set SLIPWAY_TOKEN to a token from 'slipway auth"
                    + " token create'."
        },
        footer = {
            "%nExamples:",
            "  slipway auth login",
            "  slipway auth login --no-browser",
            "  slipway auth login --user ann --url https://master.example:7070",
            "  slipway auth login --user ann --password-stdin < password.txt"
        })
final class AuthLogin extends ApiCommand {

    @Option(
            names = {"-u", "--user"},
            paramLabel = "UID",
            description = "User id. Default: single sign-on, else ask for it.")
    private @Nullable String user;

    @Option(names = "--password-stdin", description = "Read the password from standard input.")
    private boolean passwordFromInput;

    @Option(names = "--sso", description = "Use single sign-on, and fail if the cluster has none.")
    private boolean sso;

    @Option(
            names = "--no-browser",
            description = "Use single sign-on with a browser on another machine: print an address and ask for a code.")
    private boolean noBrowser;

    AuthLogin(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (user == null && passwordFromInput) {
            throw CommandException.usage("--password-stdin needs --user");
        }
        boolean wantsSso = sso || noBrowser;
        if (wantsSso && user != null) {
            throw CommandException.usage("--user is for local accounts; leave it out for single sign-on");
        }
        if (user == null && client().accounts().hasSso()) {
            Auth.Session login = new BrowserLogin(
                            context(), client().accounts(), context().answering(url()))
                    .run(noBrowser ? Optional.empty() : WebBrowser.of(context().environment()));
            save(login.uid(), login.token());
            return;
        }
        if (wantsSso) {
            throw new CommandException(
                    "this cluster has no single sign-on; an admin sets it up with 'slipway auth sso set'");
        }
        String uid = user == null ? askUser() : user;
        String password = passwordFromInput ? context().line() : context().secret("Password of " + uid);
        save(uid, client().accounts().login(uid, password));
    }

    private void save(String uid, String token) {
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
        clusters.put(name, url(), Optional.empty());
        return name;
    }
}
