package io.slipway.universe.cassandra.shell;

import com.datastax.driver.core.Cluster;
import com.datastax.driver.core.ConsistencyLevel;
import com.datastax.driver.core.Host;
import com.datastax.driver.core.HostDistance;
import com.datastax.driver.core.ProtocolVersion;
import com.datastax.driver.core.QueryOptions;
import com.datastax.driver.core.ResultSet;
import com.datastax.driver.core.Session;
import com.datastax.driver.core.SimpleStatement;
import com.datastax.driver.core.SocketOptions;
import com.datastax.driver.core.exceptions.DriverException;
import com.datastax.driver.core.policies.FallthroughRetryPolicy;
import com.datastax.driver.core.policies.RoundRobinPolicy;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.web.ServiceLogin;
import io.slipway.universe.cassandra.login.ClientPassword;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the statements of one user at this node, with the driver that is a part of Cassandra. Not thread-safe. */
public final class CqlShell {
    private static final int TIMEOUT_MS = 120_000;
    private static final int PAGE_ROWS = 25;

    private final Session session;
    private final PrintStream out;
    private final PrintStream err;
    private ConsistencyLevel consistency = ConsistencyLevel.ONE;

    private CqlShell(Session session, PrintStream out, PrintStream err) {
        this.session = session;
        this.out = out;
        this.err = err;
    }

    /** Runs a shell to its end, and returns its exit code. */
    public static int run(
            InetSocketAddress node,
            Optional<ClientPassword> password,
            List<String> arguments,
            InputStream in,
            OutputStream out,
            PrintStream err)
            throws IOException {
        ShellOptions options = ShellOptions.parse(arguments);
        Cluster cluster = Cluster.builder()
                .addContactPointsWithPorts(node)
                .withLoadBalancingPolicy(only(node))
                .withRetryPolicy(FallthroughRetryPolicy.INSTANCE)
                .withProtocolVersion(ProtocolVersion.V4)
                .withQueryOptions(new QueryOptions().setMetadataEnabled(false).setFetchSize(PAGE_ROWS))
                .withSocketOptions(
                        new SocketOptions().setConnectTimeoutMillis(TIMEOUT_MS).setReadTimeoutMillis(TIMEOUT_MS))
                .withCredentials(
                        ServiceLogin.USER, password.map(ClientPassword::value).orElse(""))
                .withoutMetrics()
                .build();
        try {
            Session session = cluster.connect();
            options.keyspace().ifPresent(keyspace -> session.execute("USE " + keyspace));
            Reader input = options.statements()
                    .<Reader>map(StringReader::new)
                    .orElseGet(() -> new InputStreamReader(in, StandardCharsets.UTF_8));
            return new CqlShell(session, new PrintStream(out, false, StandardCharsets.UTF_8), err)
                    .read(input, options.typed());
        } finally {
            Daemons.start("shell-close", cluster::close); // takes seconds
        }
    }

    private static RoundRobinPolicy only(InetSocketAddress node) {
        return new RoundRobinPolicy() {
            @Override
            public HostDistance distance(Host host) {
                return host.getEndPoint().resolve().equals(node) ? HostDistance.LOCAL : HostDistance.IGNORED;
            }
        };
    }

    /** A script ends at its first error. */
    private int read(Reader input, boolean typed) throws IOException {
        Statements statements = new Statements(input, typed ? this::prompt : begun -> {});
        while (!out.checkError()) {
            String statement = statements.next().orElse("exit");
            if (statement.matches("(?i)exit|quit")) {
                return 0;
            }
            try {
                execute(statement);
            } catch (DriverException | IllegalArgumentException e) {
                out.flush();
                err.println((typed ? "Error: " : "Error in the statement that ends in line " + statements.line() + ": ")
                        + e.getMessage());
                if (!typed) {
                    break;
                }
            }
        }
        return 1;
    }

    private void prompt(boolean begun) {
        String keyspace = session.getLoggedKeyspace();
        out.print(begun ? " ... " : keyspace == null ? "cql> " : "cql:" + keyspace + "> ");
        out.flush();
    }

    private void execute(String statement) {
        String[] words = statement.toUpperCase(Locale.ROOT).split("\\s+", 2);
        switch (words[0]) {
            case "HELP" -> out.println(ShellOptions.HELP);
            case "CONSISTENCY" -> {
                consistency = words.length == 1 ? consistency : level(words[1]);
                out.println("The consistency level is " + consistency + ".");
            }
            case "COPY", "SOURCE", "CAPTURE", "TRACING", "PAGING", "EXPAND", "SHOW", "LOGIN" ->
                throw new IllegalArgumentException(
                        words[0] + " is a command of cqlsh, not CQL. Run cqlsh with an address from"
                                + " 'slipway service SERVICE endpoints cql'.");
            default -> {
                ResultSet result = session.execute(new SimpleStatement(statement).setConsistencyLevel(consistency));
                ResultText.print(result, out);
                out.flush();
                result.getExecutionInfo().getWarnings().forEach(warning -> err.println("Warning: " + warning));
            }
        }
    }

    private static ConsistencyLevel level(String name) {
        return Stream.of(ConsistencyLevel.values())
                .filter(level -> level.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no consistency level " + name
                        + "; expected one of " + List.of(ConsistencyLevel.values())));
    }
}
