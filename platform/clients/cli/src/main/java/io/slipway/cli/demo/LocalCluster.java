package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.Poller;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The cluster for a demo: an existing one, or one that the demo starts on this machine. */
final class LocalCluster {
    private static final int LOG_LINES = 10;

    private final Context context;
    private final SlipwayClient client;
    private final URI url;
    private final ClusterProcess cluster;
    private final Duration limit;

    /** @param limit maximum time for the start */
    LocalCluster(Context context, SlipwayClient client, URI url, ClusterProcess cluster, Duration limit) {
        this.context = context;
        this.client = client;
        this.url = url;
        this.cluster = cluster;
        this.limit = limit;
    }

    URI url() {
        return url;
    }

    /**
     * Starts a cluster if none responds.
     *
     * @param launcher the program that starts Slipway; null if unknown
     * @return whether a cluster was started
     */
    boolean start(@Nullable String launcher) {
        if (client.answers()) {
            context.terminal().note("cluster: running at " + url);
            return false;
        }
        if (client.listens()) {
            awaitCluster(() -> true);
            return false;
        }
        if (launcher == null) {
            throw new CommandException("cannot reach a cluster at " + url
                    + ", and this program was not started by its launcher, so it cannot start one."
                    + " Start one with 'slipway up' in another window.");
        }
        if (!isLocal()) {
            throw new CommandException(
                    "cannot reach a cluster at " + url + ", and it is not on this machine: start it there.");
        }
        cluster.start(launcher, url);
        awaitCluster(() -> cluster.running().isPresent());
        context.terminal().note("cluster: started at " + url + " (log: " + cluster.log() + ")");
        return true;
    }

    /** Waits for a cluster that is starting, unless its process has ended. */
    private void awaitCluster(BooleanSupplier alive) {
        new Poller(context)
                .until(
                        "the cluster to start",
                        limit,
                        () -> {
                            if (client.answers()) {
                                return Poller.Status.done("");
                            }
                            if (!alive.getAsBoolean()) {
                                throw new CommandException("the cluster stopped while starting. " + lastLines());
                            }
                            return Poller.Status.pending("cluster: starting (log: " + cluster.log() + ")");
                        },
                        this::lastLines);
    }

    private String lastLines() {
        return "The last lines of " + cluster.log() + ":\n" + String.join("\n", cluster.lastLines(LOG_LINES));
    }

    private boolean isLocal() {
        String host = url.getHost();
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }

    /**
     * Stops the cluster that a demo has started, unless it runs other apps.
     *
     * @param answers whether a cluster responded before the clean-up
     * @return whether a cluster was stopped
     */
    boolean stopUnlessUsed(boolean answers) {
        List<String> others =
                answers ? client.apps().list().stream().map(App::id).toList() : List.of();
        if (!others.isEmpty()) {
            cluster.running()
                    .ifPresent(process -> context.terminal()
                            .note("the cluster keeps running, because it also runs " + String.join(", ", others)
                                    + "; 'kill " + process.pid() + "' stops it"));
            return false;
        }
        boolean stopped = cluster.stop();
        if (stopped) {
            context.terminal().note("stopped the cluster that the demo had started");
        }
        return stopped;
    }
}
