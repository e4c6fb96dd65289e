package io.slipway.cli.clusters;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.CaCertificates;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.FailoverTransport;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.RequestErrors;
import io.slipway.http.HttpTransport;
import io.slipway.http.LearningTransport;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.text.TextReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a cluster, and with TLS its certificate authority. */
@Command(
        name = "add",
        description = {
            "Saves a cluster under a name.",
            "Commands learn the addresses of its other masters, and use any that answers.",
            "With https, the fingerprint of its certificate authority is shown for confirmation: compare"
                    + " it with the one that the installer printed. Certificates of other authorities are refused"
                    + " from then on."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "%nExamples:",
            "  slipway cluster add prod https://master.example:7070",
            "  slipway cluster add prod https://master.example:7070 --fingerprint 5B:7F:...",
            "  slipway cluster add prod https://m1:7070,https://m2:7070 --ca ca.pem"
        })
final class ClusterAdd implements Runnable {
    private final Context context;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name for the cluster.")
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "URL",
            description = "URL of the cluster, or the URLs of several masters separated by commas.")
    private String url = "";

    @Option(names = "--ca", paramLabel = "FILE", description = "Certificate of the authority (PEM).")
    private @Nullable Path authority;

    @Option(
            names = "--fingerprint",
            paramLabel = "SHA256",
            description = "Expected fingerprint of the authority, instead of the confirmation.")
    private @Nullable String fingerprint;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    ClusterAdd(Context context) {
        this.context = context;
    }

    @Override
    public void run() {
        URI master = ApiCommand.uri(url);
        boolean secure = "https".equals(master.getScheme());
        Optional<String> pem = secure ? Optional.of(authority(master)) : Optional.empty();
        if (!secure && (authority != null || fingerprint != null)) {
            throw CommandException.usage("--ca and --fingerprint are for https, and " + url + " is not");
        }
        List<URI> named = check(pem);
        SavedClusters clusters = context.clusters();
        boolean again =
                clusters.current().filter(known -> known.name().equals(name)).isPresent();
        boolean current = again || clusters.all().isEmpty();
        clusters.put(name, url, pem);
        if (!named.isEmpty()) {
            clusters.learn(name, named);
        }
        if (current) {
            clusters.use(name);
        }
        if (json) {
            context.terminal()
                    .json(Json.object().with("name", name).with("url", url).with("current", current));
        } else {
            context.terminal()
                    .line("Cluster " + name + " was saved"
                            + (current
                                    ? ", and commands now use it. "
                                    : ". Select it with 'slipway cluster use " + name + "'. ")
                            + "Log in with 'slipway auth login'.");
        }
    }

    private String authority(URI master) {
        String pem = authority == null ? shown(master) : read(authority);
        String found = Pem.fingerprint(CaCertificates.read(pem).get(0));
        if (fingerprint != null) {
            if (!plain(fingerprint).equals(plain(found))) {
                throw new CommandException("the authority of " + master + " has another fingerprint:\n  expected "
                        + fingerprint + "\n  got      " + found
                        + "\nSomeone may be intercepting the connection. Nothing was saved.");
            }
        } else if (authority == null) {
            confirm(master, found);
        }
        return pem;
    }

    private void confirm(URI master, String found) {
        context.terminal().note("The authority of " + master + " has the fingerprint (SHA-256)\n  " + found);
        context.terminal().err().print("Does it match the one that the installer printed? [y/N] ");
        context.terminal().err().flush();
        if (!context.line().strip().toLowerCase(Locale.ROOT).startsWith("y")) {
            throw new CommandException("nothing was saved");
        }
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("^sha-?256:", "").replaceAll("[^0-9a-f]", "");
    }

    private String shown(URI master) {
        SlipwayClient client = new SlipwayClient(
                anyMaster(one -> context.transports().to(one, Optional.of(TrustAllManager.context()))));
        return client.accounts()
                .authority()
                .orElseThrow(() -> new CommandException(
                        master + " has no certificate authority of its own; specify its certificate with --ca FILE"));
    }

    private static String read(Path file) {
        return new TextReader().read(file).text();
    }

    /** Checks that the cluster responds with a certificate from this authority. Returns its masters. */
    private List<URI> check(Optional<String> pem) {
        AtomicReference<List<URI>> named = new AtomicReference<>(List.of());
        Optional<SSLContext> tls = pem.map(CaCertificates::context);
        try {
            var _ = new SlipwayClient(anyMaster(
                            one -> new LearningTransport(context.transports().to(one, tls), one, List::of, named::set)))
                    .accounts()
                    .authority();
            return Objects.requireNonNull(named.get());
        } catch (ClientException e) {
            throw new CommandException(RequestErrors.expired(e, url)
                    .orElse("cannot reach a cluster at " + url + " (" + e.getMessage()
                            + "). Nothing was saved; expected the URL of a master"));
        }
    }

    /** Without any token: the address is not trusted yet. */
    private HttpTransport anyMaster(Function<URI, HttpTransport> connect) {
        return new FailoverTransport(
                Stream.of(url.split(",", -1)).map(ApiCommand::uri).map(connect).toList());
    }
}
