package io.slipway.universe.jenkins.guard;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.security.ProtectionDomain;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Delays the only build of an agent until the pool has closed the node to other builds. Jenkins and Hudson have no API
 * for nodes that run a single build, and a short build can end before the pool sees it. But each build makes the agent
 * load certain classes for the first time, and loading them is delayed here. No class is changed.
 *
 * <p>Must not use other classes of the project: its jar only contains this one.
 */
public final class BuildGuard implements ClassFileTransformer {
    /**
     * Classes that an agent loads for a build but not to connect: for reading its variables at the start, for its first
     * process, and for killing left-over processes at the end.
     */
    private static final Set<String> BUILD_CLASSES =
            Set.of("hudson/EnvVars$GetEnvVars", "java/lang/ProcessImpl", "hudson/Launcher$RemoteLauncher$KillTask");

    private static final int CLOSED = 200;
    private static final int NO_BUILD = 204;
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int RESPONSE_TIMEOUT_MS = 40_000;
    /** After this time the build continues even if the pool has not responded. */
    private static final long MAX_DELAY_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final long RETRY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String pool;
    private volatile boolean isClosed;

    private BuildGuard(String pool) {
        this.pool = pool;
    }

    /**
     * Called by the JVM before the agent's main method.
     *
     * @param pool the URL to notify that a build may have started
     */
    public static void premain(String pool, Instrumentation instrumentation) {
        instrumentation.addTransformer(new BuildGuard(pool));
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (!isClosed && name != null && BUILD_CLASSES.contains(name)) {
            awaitClosed();
        }
        return null;
    }

    private void awaitClosed() {
        long begin = System.nanoTime();
        String problem = "";
        while (System.nanoTime() - begin < MAX_DELAY_NANOS) {
            try {
                int status = notifyPool();
                isClosed = status == CLOSED;
                if (isClosed || status == NO_BUILD) {
                    return;
                }
                problem = "status " + status;
            } catch (IOException e) {
                problem = e.toString();
            }
            LockSupport.parkNanos(RETRY_INTERVAL_NANOS);
        }
        System.err.println("The pool at " + pool + " did not close this node to further builds: " + problem);
    }

    private int notifyPool() throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(pool).toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(RESPONSE_TIMEOUT_MS);
        connection.setRequestMethod("POST");
        connection.setFixedLengthStreamingMode(0);
        connection.setDoOutput(true);
        connection.getOutputStream().close();
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }
}
