package io.slipway.dns;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The present zone. It resolves the names of machines, so that their addresses are at hand for queries. Thread-safe.
 */
public final class Directory {
    private static final Logger LOG = LoggerFactory.getLogger(Directory.class);

    private final Resolver resolver;
    private final Executor blocking;
    private final Set<String> resolving = ConcurrentHashMap.newKeySet();
    private volatile Zone zone = Zone.EMPTY;
    private volatile boolean complete;

    /** Finds the addresses of a machine. Blocks. */
    public interface Resolver {
        /** That of this machine. */
        Resolver SYSTEM = name -> Stream.of(InetAddress.getAllByName(name))
                .filter(address -> !address.isLinkLocalAddress())
                .map(InetAddress::getHostAddress)
                .toList();

        /** As texts. */
        List<String> addresses(String name) throws UnknownHostException;
    }

    /** @param blocking runs {@code resolver} */
    public Directory(Resolver resolver, Executor blocking) {
        this.resolver = resolver;
        this.blocking = blocking;
    }

    /** As it is now. */
    public Zone zone() {
        return zone;
    }

    /** Whether names that it does not have do not exist. Not so until this master has learnt what runs. */
    public boolean isComplete() {
        return complete;
    }

    /** From now on it is complete. */
    public void markComplete() {
        complete = true;
    }

    /** Makes a change that queries see as a whole or not at all. */
    public synchronized void change(UnaryOperator<Zone> change) {
        Zone before = zone;
        zone = change.apply(before);
        before.entries().changesTo(zone.entries(), (key, old, entry) -> {
            if (entry instanceof Entry.Located located
                    && zone.addresses(located.host()).isEmpty()) {
                resolve(located.host());
            }
        });
    }

    /** Resolves all names again, and forgets those that are no longer used. */
    public void refresh() {
        change(present -> {
            Set<String> used = usedHosts(present);
            Zone next = present;
            for (Entry.Host host : present.hosts()) {
                next = used.contains(host.name()) ? next : next.without(host.key());
            }
            return next;
        });
        usedHosts(zone).forEach(this::resolve);
    }

    private static Set<String> usedHosts(Zone zone) {
        return Stream.<List<? extends Entry.Located>>of(zone.masters(), zone.agents(), zone.frameworks())
                .flatMap(List::stream)
                .map(Entry.Located::host)
                .collect(Collectors.toSet());
    }

    private void resolve(String name) {
        if (name.isEmpty() || Zone.isAddress(name) || !resolving.add(name)) {
            return;
        }
        try {
            blocking.execute(() -> resolveNow(name));
        } catch (RejectedExecutionException e) {
            resolving.remove(name);
        }
    }

    private void resolveNow(String name) {
        try {
            Entry.Host host = new Entry.Host(name, resolver.addresses(name));
            change(present -> present.with(host));
        } catch (UnknownHostException e) {
            LOG.debug("cannot resolve {}; its last addresses stay", name, e);
        } finally {
            resolving.remove(name);
        }
    }
}
