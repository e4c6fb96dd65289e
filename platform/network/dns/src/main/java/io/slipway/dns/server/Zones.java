package io.slipway.dns.server;

import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.runtime.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;

/** The zones for which this server is the authority. Thread-safe. */
final class Zones {
    private static final List<Name> VIPS =
            names("l4lb.thisdcos.directory", "dclb.thisdcos.directory", "l4lb.thisdcos.global", "dclb.thisdcos.global");

    private static final List<Name> TASKS = names(Zone.ORIGINS.toArray(String[]::new));

    /** Scripts for DC/OS wait for {@code ready.spartan} to know that the resolver works. */
    private static final Name PROBE = Name.fromConstantString("spartan.");

    private static final Names READY = name -> CompletableFuture.completedFuture(new Found(
            name.equals("ready"),
            name.equals("ready") ? List.of(new Answer.Address("127.0.0.1")) : List.of(),
            Map.of()));

    private static final Found UNKNOWN = new Found(false, List.of(), Map.of());

    private final Names tasks;
    private final VipNames vips;
    private final Clock clock;

    Zones(Names tasks, VipNames vips, Clock clock) {
        this.tasks = tasks;
        this.vips = vips;
        this.clock = clock;
    }

    private static List<Name> names(String... zones) {
        return Stream.of(zones).map(zone -> Name.fromConstantString(zone + ".")).toList();
    }

    /** The zones as a client on another machine sees them, with each address replaced. */
    Zones withAddresses(UnaryOperator<String> replacement) {
        UnaryOperator<Names> replaced =
                names -> name -> names.find(name).thenApply(found -> found.withAddresses(replacement));
        Names remote = replaced.apply(vips.remote());
        return new Zones(replaced.apply(tasks), new VipNames(remote, remote), clock);
    }

    static boolean contain(Name name) {
        return originIn(TASKS, name) != null || originIn(VIPS, name) != null || name.subdomain(PROBE);
    }

    /** Null for a name outside. */
    @Nullable
    Authority of(Name name, boolean localClient) {
        Name origin = originIn(TASKS, name);
        if (origin != null) {
            return new Authority(
                    origin,
                    origin.getLabelString(0).equals("autoip")
                            ? tasksOr(localClient ? vips.local() : vips.remote())
                            : tasks,
                    clock);
        } else if (name.subdomain(PROBE)) {
            return new Authority(PROBE, READY, clock);
        }
        origin = originIn(VIPS, name);
        return origin == null ? null : new Authority(origin, localClient ? vips.local() : vips.remote(), clock);
    }

    /** The nodes of data services have their names among those of tasks, but a fixed port needs a virtual IP. */
    private Names tasksOr(Names virtual) {
        return name -> name.endsWith(".marathon")
                ? tasks.find(name)
                : virtual.find(name)
                        .exceptionally(noTable -> UNKNOWN)
                        .thenCompose(vip -> vip.exists()
                                ? tasks.find(name)
                                        .handle((task, failure) -> failure == null && task.exists() ? task : vip)
                                : tasks.find(name));
    }

    private static @Nullable Name originIn(List<Name> zones, Name name) {
        for (Name zone : zones) {
            if (name.subdomain(zone)) {
                return zone;
            }
        }
        return null;
    }
}
