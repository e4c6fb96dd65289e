package io.slipway.installer.fleet;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.runtime.loop.Daemons;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The hosts of a cluster. Connections are opened when needed and kept open. Runs work on many hosts in parallel; a
 * failure on one host does not affect the others. Used by one thread.
 */
public final class Fleet implements AutoCloseable {
    private final Hosts hosts;
    private final ExecutorService workers;
    private final Map<String, Host> open = new ConcurrentHashMap<>();

    /** Work on one host. */
    @FunctionalInterface
    public interface Work<T> {
        /** Runs the work. An exception only fails this host. */
        T on(HostSpec spec, Host host);
    }

    /** @param parallel maximum number of hosts in parallel */
    public Fleet(Hosts hosts, int parallel) {
        this.hosts = hosts;
        this.workers = Executors.newFixedThreadPool(parallel, Daemons.named("installer-host"));
    }

    /** Runs the work on all of these hosts and waits for all. The outcomes are in the order of the hosts. */
    public <T> Map<HostSpec, Outcome<T>> onAll(Collection<HostSpec> specs, Work<T> work) {
        Map<HostSpec, Future<Outcome<T>>> running = new LinkedHashMap<>();
        specs.forEach(spec -> running.put(spec, workers.submit(() -> on(spec, work))));
        Map<HostSpec, Outcome<T>> outcomes = new LinkedHashMap<>();
        running.forEach((spec, future) -> outcomes.put(spec, outcome(future)));
        return outcomes;
    }

    /** Runs the work on one host, on the caller's thread. */
    public <T> Outcome<T> on(HostSpec spec, Work<T> work) {
        try {
            return Outcome.of(work.on(spec, opened(spec)));
        } catch (HostException e) {
            if (e.kind() == HostException.Kind.BROKEN) {
                forget(spec);
            }
            return Outcome.failed(e);
        }
    }

    private Host opened(HostSpec spec) {
        Host known = open.get(spec.address());
        if (known != null && known.isOpen()) {
            return known;
        }
        forget(spec);
        Host fresh = hosts.open(spec);
        open.put(spec.address(), fresh);
        return fresh;
    }

    private void forget(HostSpec spec) {
        Optional.ofNullable(open.remove(spec.address())).ifPresent(Host::close);
    }

    private static <T> Outcome<T> outcome(Future<Outcome<T>> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Outcome.failed(new HostException(HostException.Kind.BROKEN, "interrupted", "run the command again"));
        } catch (ExecutionException e) {
            throw new IllegalStateException("unexpected failure of the work on a host", e.getCause());
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        hosts.close();
    }
}
