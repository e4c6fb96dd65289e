package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.SavedClusters;
import io.slipway.cli.terminal.Progress;
import io.slipway.cli.terminal.Terminal;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.http.HttpTransport;
import io.slipway.http.LearningTransport;
import io.slipway.runtime.text.TextReader;
import io.slipway.runtime.time.Clock;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The environment of a command.
 *
 * @param terminal the output
 * @param in standard input
 * @param environment the environment variables
 * @param clock the time
 * @param pause waits between requests
 * @param transports creates connections to clusters
 */
public record Context(
        Terminal terminal,
        InputStream in,
        Map<String, String> environment,
        Clock clock,
        Pause pause,
        Transports transports)
        implements Caller {
    /** The URL of the cluster. */
    public static final String URL_VARIABLE = "SLIPWAY_URL";

    /** A token, for programs. */
    public static final String TOKEN_VARIABLE = "SLIPWAY_TOKEN";

    /** The default cluster. */
    public static final String DEFAULT_URL = "http://127.0.0.1:7070";

    /** Creates connections. */
    @FunctionalInterface
    public interface Transports {
        /** @param tls the trusted certificates; empty for those that Java trusts */
        HttpTransport to(URI base, Optional<SSLContext> tls);
    }

    /** The context of this process. */
    public static Context ofProcess() {
        Map<String, String> environment = System.getenv();
        return new Context(
                Terminal.ofProcess(environment),
                System.in,
                environment,
                Clock.system(),
                io.slipway.runtime.time.Pause::unlessInterrupted,
                UrlTransport::new);
    }

    /** The same with another output. */
    public Context with(Terminal other) {
        return new Context(other, in, environment, clock, pause, transports);
    }

    /** The same with another token. */
    Context withToken(String token) {
        Map<String, String> more = new HashMap<>(environment);
        more.put(TOKEN_VARIABLE, token);
        return new Context(terminal, in, Map.copyOf(more), clock, pause, transports);
    }

    /** The URL of the cluster if no option sets one. */
    public String defaultUrl() {
        String configured = environment.get(URL_VARIABLE);
        return configured != null
                ? configured
                : clusters().current().map(SavedClusters.Cluster::url).orElse(DEFAULT_URL);
    }

    /** Whether the environment sets the cluster, one is selected, or the default one is saved. */
    boolean isClusterConfigured() {
        return environment.get(URL_VARIABLE) != null
                || clusters().current().isPresent()
                || clusters().at(DEFAULT_URL).isPresent();
    }

    /** The saved clusters. */
    public SavedClusters clusters() {
        return SavedClusters.of(environment);
    }

    /** Asks for a secret without showing it. @throws CommandException if there is no terminal */
    public String secret(String prompt) {
        return typed(prompt)
                .orElseThrow(() ->
                        CommandException.usage("there is no terminal to ask for the password; use --password-stdin"));
    }

    /** Asks for a secret without showing it; empty if there is no terminal. */
    @SuppressWarnings("SystemConsoleNull") // from Java 22 on there may be a console without a terminal
    public Optional<String> typed(String prompt) {
        Console console = in.equals(System.in) && Terminal.inputIsTyped() ? System.console() : null;
        char[] typed = console == null ? null : console.readPassword("%s: ", prompt);
        return Optional.ofNullable(typed).map(String::new);
    }

    /** Reads one line of standard input, without its end. @throws CommandException if there is none */
    public String line() {
        try {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            int next = in.read();
            boolean any = next >= 0;
            for (; next >= 0 && next != '\n'; next = in.read()) {
                line.write(next);
            }
            if (any) {
                String text = new TextReader()
                        .read("standard input", line.toByteArray())
                        .text();
                return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
            }
        } catch (IOException e) {
            throw new CommandException("cannot read standard input: " + e.getMessage());
        }
        throw CommandException.usage("standard input is empty; expected a line");
    }

    /**
     * Connects to a cluster. Its first request throws {@link CommandException} if the masters are too old.
     *
     * @param urls the URL of a master, or several with commas in between
     * @throws CommandException if one is not an HTTP URL
     */
    public HttpTransport transport(String urls) {
        return transport(urls, Optional.empty());
    }

    /**
     * Connects to a cluster that need not be saved.
     *
     * @param authority the certificates to trust, in PEM format; empty for those that are saved for each URL
     * @throws CommandException if a URL is not valid, or the text contains no certificate
     */
    public HttpTransport transport(String urls, Optional<String> authority) {
        return new VersionCheck(anyMaster(urls, authority), urls);
    }

    private HttpTransport anyMaster(String urls, Optional<String> authority) {
        Optional<SSLContext> tls = authority.map(pem -> CaCertificates.context(pem));
        Optional<SavedClusters.Cluster> saved = savedAs(urls);
        List<HttpTransport> doors = masters(urls).stream()
                .map(url -> connect(url, tls, saved.or(() -> clusters().at(url))))
                .toList();
        return doors.size() == 1 ? doors.get(0) : new FailoverTransport(doors);
    }

    /** These URLs; if a cluster was saved with exactly them, also those of its other masters. */
    public List<String> masters(String urls) {
        return savedAs(urls)
                .map(clusters()::masters)
                .orElseGet(
                        () -> Stream.of(urls.split(",", -1)).map(String::strip).toList());
    }

    /** The first of {@link #masters} that answers, for a browser or another program. */
    public URI answering(String urls) {
        return ApiCommand.uri(masters(urls)
                .get(anyMaster(urls, Optional.empty()) instanceof FailoverTransport several ? several.preferred() : 0));
    }

    private Optional<SavedClusters.Cluster> savedAs(String urls) {
        return clusters().at(urls).filter(known -> known.url().equals(urls));
    }

    private HttpTransport connect(String url, Optional<SSLContext> given, Optional<SavedClusters.Cluster> known) {
        URI uri = ApiCommand.uri(url);

        Optional<SSLContext> tls =
                given.or(() -> known.flatMap(SavedClusters.Cluster::authority).map(CaCertificates::context));
        HttpTransport direct = transports.to(uri, tls);
        HttpTransport plain = known.<HttpTransport>map(cluster -> new LearningTransport(
                        direct,
                        uri,
                        () -> clusters().learnt(cluster),
                        named -> clusters().learn(cluster.name(), named)))
                .orElse(direct);
        return new TokenTransport(plain, () -> token(uri, known));
    }

    /** The token that commands send to a cluster. */
    public Optional<String> token(String urls) {
        return token(ApiCommand.uri(urls), clusters().at(urls));
    }

    private Optional<String> token(URI master, Optional<SavedClusters.Cluster> known) {
        return givenToken()
                .or(() -> clusters().ownerToken(master))
                .or(() -> known.flatMap(SavedClusters.Cluster::token));
    }

    private Optional<String> givenToken() {
        return Optional.ofNullable(environment.get(TOKEN_VARIABLE))
                .filter(text -> !text.isEmpty())
                .map(String::strip);
    }

    /** The token that commands send to a cluster, if it is that of the user who has started it. */
    public Optional<String> ownerToken(String urls) {
        return token(urls).filter(token -> token.startsWith(LoginLink.OWNER_PREFIX));
    }

    /** The address of a page for a browser. For the user's own {@code slipway up}, it logs the browser in. */
    public String link(String page) {
        URI address = ApiCommand.uri(page);
        return ownerToken(address.getScheme() + "://" + address.getRawAuthority())
                .map(token -> LoginLink.to(address, token))
                .orElse(page);
    }

    /** Results go to standard output, and all other events to standard error. */
    @Override
    public void report(Event event) {
        if (!(event instanceof Event.Result || event instanceof Event.Address)) {
            terminal.note(event.text());
        } else if (!event.text().isEmpty()) {
            terminal.line(event.text());
        }
    }

    @Override
    public Display display() {
        Progress progress = terminal.progress();
        return new Display() {
            @Override
            public void show(String text) {
                progress.show(text);
            }

            @Override
            public boolean overwrites() {
                return terminal.live();
            }

            @Override
            public void close() {
                progress.close();
            }
        };
    }
}
