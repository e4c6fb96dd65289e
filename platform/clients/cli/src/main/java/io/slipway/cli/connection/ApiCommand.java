package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Deployer;
import io.slipway.deploy.Event;
import io.slipway.deploy.watch.ClusterWarnings;
import io.slipway.deploy.watch.DataGuard;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.text.TextReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that calls the API of a cluster. */
@Command(mixinStandardHelpOptions = true, sortOptions = false, usageHelpAutoWidth = true)
public abstract class ApiCommand implements Callable<Integer> {
    private Context context;
    private @Nullable HttpTransport transport;
    private @Nullable SlipwayClient client;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "URL of the cluster, or the URLs of several masters separated by commas. Default:"
                    + " $SLIPWAY_URL, else the cluster selected with 'slipway cluster use', else"
                    + " http://127.0.0.1:7070.")
    private @Nullable String url;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the token. Default: $SLIPWAY_TOKEN, else the token of 'slipway auth login'.")
    private @Nullable Path tokenFile;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    /** @param context the environment of the command */
    protected ApiCommand(Context context) {
        this.context = context;
    }

    @Override
    public final Integer call() {
        if (tokenFile != null) {
            context = context.withToken(token(tokenFile));
        }
        run();
        return exitCode();
    }

    /** Of a command that has run without an exception. */
    protected int exitCode() {
        return 0;
    }

    private static String token(Path file) {
        String token = new TextReader().read(file).text().strip();
        if (!token.isEmpty()) {
            return token;
        }
        throw CommandException.usage("the token file " + file + " is empty; expected the token on its first line.");
    }

    /** Runs the command. Exceptions are reported to the user. */
    protected abstract void run();

    /** The environment of the command. */
    public final Context context() {
        return context;
    }

    /** The command above this one, such as {@code pod}: apps, pods and jobs share their commands. */
    protected final String noun() {
        return spec == null || spec.parent() == null ? "" : spec.parent().name();
    }

    /** The output of the command. */
    protected final Terminal terminal() {
        return context.terminal();
    }

    /** Whether to print the result as JSON. */
    protected final boolean json() {
        return json;
    }

    /** The current time. */
    protected final Instant now() {
        return context.clock().now();
    }

    /** Whether an option, the environment or a saved cluster says which cluster to use. */
    protected final boolean isClusterConfigured() {
        return url != null || context.isClusterConfigured();
    }

    /** The URL of the cluster, or several with commas in between. */
    public final String url() {
        return url == null ? context.defaultUrl() : url;
    }

    private HttpTransport transport() {
        if (transport == null) {
            transport = context.transport(url());
        }
        return transport;
    }

    /** The client for the cluster. */
    protected final SlipwayClient client() {
        if (client == null) {
            client = new SlipwayClient(
                    transport(), SlipwayClient.DEFAULT_TIMEOUT, new ClusterWarnings(context), context.pause()::pause);
        }
        return client;
    }

    /** Returns the warnings that the cluster has about a request, without showing them. */
    protected final List<String> warningsOf(Consumer<SlipwayClient> request) {
        List<String> warnings = new ArrayList<>();
        request.accept(
                new SlipwayClient(transport(), SlipwayClient.DEFAULT_TIMEOUT, warnings::add, context.pause()::pause));
        return warnings;
    }

    /**
     * Parses the URL of a cluster, or the first one of several with commas in between.
     *
     * @throws CommandException if it is not an HTTP URL
     */
    public static URI uri(String text) {
        try {
            URI uri = new URI(text.split(",", 2)[0].strip());
            boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (http && uri.getHost() != null) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // reported below
        }
        throw CommandException.usage("the address '" + text + "' is not the URL of a cluster; expected a URL such as "
                + Context.DEFAULT_URL);
    }

    /** The library for deployments. It only waits for the masters of a cluster that was configured. */
    protected final Deployer deployer(Caller caller) {
        return new Deployer(transport(), url(), caller, isClusterConfigured());
    }

    /**
     * The same for a command that ends with the result of one release, and prints it as JSON if that is asked for.
     */
    protected final Deployer deployer() {
        return deployer(
                !json
                        ? context
                        : context.reporting(event -> {
                            if (event instanceof Event.Result result) {
                                terminal().json(result.json());
                            } else {
                                terminal().note(event.text());
                            }
                        }));
    }

    /** For a command that deletes data. */
    protected DataGuard guard() {
        return new DataGuard(client(), context().clock().now(), terminal()::note);
    }
}
