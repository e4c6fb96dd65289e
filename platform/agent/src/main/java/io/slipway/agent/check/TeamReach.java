package io.slipway.agent.check;

import io.slipway.agent.container.Container;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.web.ServerCheck;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Keeps the agent from connecting for a task to what is closed to its team. The packet filter lets the agent reach all
 * tasks, so the connection is first tried as the team's user. Thread-safe.
 *
 * @param guarded whether teams are closed and an address may be a task's; an unresolved one always may
 * @param connects whether the team can connect to an address; blocks
 * @param own whether an address is known to be the task's, and needs no trial
 */
public record TeamReach(
        Predicate<InetSocketAddress> guarded, Predicate<InetSocketAddress> connects, Predicate<InetSocketAddress> own)
        implements ServerCheck {
    /** That of a task which is not confined. */
    public static final TeamReach ALL = new TeamReach(any -> false, any -> true, any -> false);

    private static final int CONNECT_MS = 3000;

    /** Returns that of a task with this Unix user. */
    public static TeamReach of(int uid, Predicate<InetSocketAddress> guarded) {
        return new TeamReach(guarded, address -> connectsAs(uid, address), any -> false);
    }

    /** Returns a copy that knows the task's container, and its ports on this host. */
    public TeamReach owning(Container container, String host, IntPredicate ports) {
        return new TeamReach(
                guarded,
                connects,
                address -> container
                        .direct(address.getPort())
                        .map(direct -> direct.getHostString().equals(address.getHostString()))
                        .orElseGet(() -> ports.test(address.getPort())
                                && List.of(host, "127.0.0.1").contains(address.getHostString())));
    }

    /** Returns whether teams are closed to this task. Does not block. */
    public boolean isLimited() {
        return guarded.test(InetSocketAddress.createUnresolved("", 0));
    }

    /** As {@link #check}, without blocking. It is complete at once if there is nothing to try. */
    public CompletableFuture<Void> checkAsync(URI server) {
        return !needsTrial(server)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(
                        () -> {
                            try {
                                check(server);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        Blocking.THREADS);
    }

    /** A client refuses an address without a host or a valid port by itself. */
    private boolean needsTrial(URI server) {
        return isLimited()
                && server.getHost() != null
                && port(server) <= Character.MAX_VALUE
                && !own.test(InetSocketAddress.createUnresolved(server.getHost(), port(server)));
    }

    private static int port(URI server) {
        return server.getPort() >= 0 ? server.getPort() : "https".equalsIgnoreCase(server.getScheme()) ? 443 : 80;
    }

    @Override
    public void check(URI server) throws IOException {
        if (!needsTrial(server)) {
            return;
        }
        // The JVM keeps this answer for the request. A name without one may be known to an HTTP proxy.
        InetSocketAddress address = new InetSocketAddress(server.getHost(), port(server));
        if (address.isUnresolved() || !guarded.test(address) || connects.test(address)) {
            return;
        }
        try (Socket asNode = new Socket(Proxy.NO_PROXY)) {
            asNode.connect(address, CONNECT_MS); // if this fails too, the server is only down
        }
        throw new Refusal(server.getHost() + ":" + address.getPort()
                + " is closed to the task's team; its owner can open it with 'slipway network share'");
    }

    /** The real user stays root, so that the team's processes cannot trace the trial and forge its result. */
    private static boolean connectsAs(int uid, InetSocketAddress address) {
        Subprocess trial = Subprocess.of(
                        "/usr/bin/env",
                        "-i",
                        "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                        "setpriv",
                        "--euid=" + uid,
                        "bash",
                        "--norc",
                        "-pc",
                        "exec 3<>\"/dev/tcp/$0/$1\"",
                        address.getAddress().getHostAddress(),
                        String.valueOf(address.getPort()))
                .timeout(Duration.ofMillis(CONNECT_MS));
        try {
            return trial.run().ok();
        } catch (Subprocess.TimedOutException | InterruptedIOException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot try a connection as the team's user", e);
        }
    }
}
