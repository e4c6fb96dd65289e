package io.slipway.node.process;

import io.slipway.runtime.jdk.LaunchMechanism;
import java.io.PrintWriter;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node until a signal or a failure, and reports its state to systemd. Exit codes: 0 stopped by a signal, 1 could
 * not start or cannot continue, 4 refused by the masters. (The JVM itself exits with 3 when it is out of memory.)
 */
public final class Daemon {
    /** The exit code of an agent that the masters refuse. */
    static final int REFUSED = 4;

    private Daemon() {}

    /**
     * Why a process ends without a signal.
     *
     * @param exitCode the exit code of the process
     * @param reason what went wrong, and what to do
     */
    public record Failure(int exitCode, String reason) {
        /** Something failed; a restart may help. */
        public static Failure broken(String reason) {
            return new Failure(1, reason);
        }

        /** The masters refuse this agent. A restart does not help until the configuration is changed. */
        public static Failure refused(String reason) {
            return new Failure(REFUSED, reason);
        }
    }

    /** Starts a node. */
    @FunctionalInterface
    public interface Starter {
        /** @param onFailure to be called when the node, once started, cannot continue */
        Node start(Consumer<Failure> onFailure);
    }

    /**
     * Runs a node until it fails and returns the exit code. After a signal this method does not return: the process
     * exits.
     *
     * @param command the name of the command, for messages
     * @param onStop called when the process begins to stop
     */
    public static int run(String command, PrintWriter err, SystemdNotifier systemd, Starter starter, Runnable onStop) {
        LaunchMechanism.choose();
        CountDownLatch failed = new CountDownLatch(1);
        AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
        Node node;
        try {
            node = starter.start(reason -> {
                failure.compareAndSet(null, reason);
                failed.countDown();
            });
        } catch (NodeException e) {
            err.println(command + ": " + e.getMessage());
            err.flush();
            return e.exitCode();
        }
        Thread onSignal = new Thread(
                () -> {
                    systemd.stopping();
                    onStop.run();
                    node.close();
                    Failure why = failure.get();
                    Runtime.getRuntime().halt(why == null ? 0 : why.exitCode());
                },
                "shutdown");
        Runtime.getRuntime().addShutdownHook(onSignal);
        systemd.ready("serving " + node.url());
        try {
            failed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Failure why = failure.get();
        err.println(command + ": " + (why == null ? "interrupted" : why.reason()));
        err.flush();
        return why == null ? 1 : why.exitCode(); // the shutdown hook closes the node
    }
}
