package io.slipway.cli.forward;

import io.slipway.cli.app.TaskChoice;
import io.slipway.cli.app.Workload;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Task;
import io.slipway.client.TaskCommand;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Forwards local ports to a task. */
@Command(
        name = "port-forward",
        description = {
            "Forwards ports of this machine to a task of an app, a pod or a job.",
            "It needs the permissions of 'slipway app exec', and runs until Ctrl-C."
        },
        footer = {
            "%nExamples:",
            "  slipway port-forward /shop/db 5432",
            "  slipway port-forward /shop/web 8080:80 :9090",
            "  slipway port-forward /shop/api 8080:PORT0"
        })
public final class PortForward extends ApiCommand {
    private static final Pattern PORTS = Pattern.compile("(?:(\\d{0,5}):)?([\\w-]+)");
    private static final int PORT_MAX = 65_535;

    @Parameters(index = "0", paramLabel = "APP", description = "Id of the app, pod or job.")
    private String id = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "[LOCAL:]PORT",
            description = "The task's port: a number, its name, or a variable such as PORT0. The local port is the"
                    + " same number if that is free; ':PORT' takes any.")
    private List<String> ports = new ArrayList<>();

    @Mixin
    private TaskChoice choice = new TaskChoice();

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "Where to listen; whoever reaches it needs no login. Default: 127.0.0.1.")
    private String address = "127.0.0.1";

    private final Set<ForwardedConnection> open = ConcurrentHashMap.newKeySet();

    /** @param local null for that of the task if possible, 0 for any */
    private record Forward(@Nullable Integer local, String remote) {}

    PortForward(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<Forward> wanted = ports.stream().map(PortForward::parse).toList();
        System.setProperty("http.maxConnections", "128"); // else most requests of many connections need a handshake
        Task task = choice.running(Workload.get(client(), noun(), id));
        wanted.forEach(forward -> check(task, forward.remote()));
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> open.forEach(ForwardedConnection::close), "close-forwards"));
        try (Selector selector = Selector.open()) {
            try {
                for (Forward forward : wanted) {
                    listen(selector, forward, task);
                }
                accept(selector, new AtomicReference<>(task));
            } finally {
                for (SelectionKey key : selector.keys()) {
                    key.channel().close();
                }
            }
        } catch (IOException | UnresolvedAddressException e) {
            throw new CommandException("cannot listen at " + address + ": "
                    + Objects.requireNonNullElse(e.getMessage(), "no such address") + ".");
        }
    }

    private static Forward parse(String text) {
        Matcher parts = PORTS.matcher(text);
        if (!parts.matches() || (parts.group(1) != null && Integer.parseInt("0" + parts.group(1)) > PORT_MAX)) {
            throw CommandException.usage(
                    "'" + text + "' is not a TCP port; expected one such as 5432, 8080:80 or 8080:http.");
        }
        return new Forward(parts.group(1) == null ? null : Integer.valueOf("0" + parts.group(1)), parts.group(2));
    }

    private void check(Task task, String port) {
        try {
            client().checkPort(task.agentId(), task.id(), port);
        } catch (IOException e) {
            throw new CommandException(e.getMessage() + ".");
        } catch (ClientException e) {
            throw e.status() == 404 ? new CommandException("the node of task " + task.id() + " is not connected.") : e;
        }
    }

    private void listen(Selector selector, Forward forward, Task task) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT, forward.remote());
        int same = forward.remote().matches("\\d{1,5}") ? Integer.parseInt(forward.remote()) : 0;
        try {
            server.bind(new InetSocketAddress(address, Objects.requireNonNullElse(forward.local(), same)));
        } catch (BindException e) {
            if (forward.local() != null) {
                throw new IOException(
                        "port " + forward.local() + ": " + e.getMessage() + "; choose another, or any with :"
                                + forward.remote(),
                        e);
            }
            terminal().note("slipway: port " + same + " is not available on this machine; using another.");
            server.bind(new InetSocketAddress(address, 0));
        }
        int port = server.socket().getLocalPort();
        terminal()
                .line(
                        json()
                                ? Json.object()
                                        .with("address", address)
                                        .with("localPort", port)
                                        .with("port", forward.remote())
                                        .with("task", task.id())
                                        .toString()
                                : "Forwarding " + address + ":" + port + " to port " + forward.remote() + " of task "
                                        + task.id());
        terminal().out().flush();
    }

    private void accept(Selector selector, AtomicReference<Task> task) throws IOException {
        while (!Thread.currentThread().isInterrupted()) {
            selector.select();
            for (SelectionKey key : selector.selectedKeys()) {
                SocketChannel local = ((ServerSocketChannel) key.channel()).accept();
                if (local != null) {
                    Daemons.start("forward", () -> serve(local.socket(), task, (String) key.attachment()));
                }
            }
            selector.selectedKeys().clear();
        }
    }

    private void serve(Socket local, AtomicReference<Task> task, String port) {
        try (local) {
            ForwardedConnection connection = new ForwardedConnection(context(), local, connect(task, port));
            open.add(connection);
            try {
                connection.run();
            } finally {
                open.remove(connection);
            }
        } catch (IOException | ClientException | CommandException | DeployException e) {
            boolean closed = e instanceof ClientException gone && gone.status() == 404;
            terminal()
                    .note("slipway: a connection has ended: "
                            + (closed ? "it was reset, or the task's agent was restarted" : e.getMessage()));
        }
    }

    /** All connections go to one task; when that has ended, to the next. */
    private TaskCommand connect(AtomicReference<Task> task, String port) {
        Task known = Objects.requireNonNull(task.get());
        try {
            return client().connect(known.agentId(), known.id(), port);
        } catch (ClientException e) {
            Task next = e.status() == 429 ? known : choice.running(Workload.get(client(), noun(), id));
            if (next.equals(known)) {
                throw e;
            }
            if (task.compareAndSet(known, next)) {
                terminal().note("Forwarding to task " + next.id() + " from now on.");
            }
            return client().connect(next.agentId(), next.id(), port);
        }
    }
}
