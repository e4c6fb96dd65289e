package io.slipway.dns.server;

import io.slipway.dns.names.Answer;
import io.slipway.dns.names.View;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.dns.source.VipNames;
import io.slipway.runtime.time.Clock;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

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

    /** The records that can lead to a host. Others, such as those for mail, are not replaced by a group's names. */
    private static final Set<Integer> ADDRESS_TYPES = Set.of(Type.A, Type.AAAA, Type.CNAME, Type.HTTPS, Type.ANY);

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
    Zones withAddresses(Names group, UnaryOperator<String> replacement) {
        UnaryOperator<Names> replaced =
                names -> name -> names.find(name).thenApply(found -> found.withAddresses(replacement));
        Names remote = replaced.apply(vips.remote());
        return new Zones(replaced.apply(tasks), new VipNames(remote, remote, client -> replaced.apply(group)), clock);
    }

    /** The names of tasks and nodes. */
    Names tasks() {
        return tasks;
    }

    static boolean contain(Name name) {
        return originIn(TASKS, name) != null || originIn(VIPS, name) != null || name.subdomain(PROBE);
    }

    /** Null for a name outside. */
    @Nullable
    Authority of(Name name, boolean localClient) {
        Name origin = originIn(TASKS, name);
        if (origin != null) {
            View view = View.ofZone(origin.toString());
            return new Authority(
                    origin,
                    view == View.AUTOIP
                            ? tasksOr(tasksIn(view), localClient ? vips.local() : vips.remote())
                            : tasksIn(view),
                    clock);
        } else if (name.subdomain(PROBE)) {
            return new Authority(PROBE, READY, clock);
        }
        origin = originIn(VIPS, name);
        return origin == null ? null : new Authority(origin, localClient ? vips.local() : vips.remote(), clock);
    }

    private Names tasksIn(View view) {
        return name -> tasks.find(view.mark(name));
    }

    /** Empty unless the client's group has this name, which is outside the zones. */
    CompletableFuture<Optional<Reply>> ofGroup(Record question, InetAddress client) {
        Name name = question.getName();
        Names names =
                ADDRESS_TYPES.contains(question.getType()) ? vips.ofGroup().apply(client) : Names.NONE;
        return names.find(name.toString(true).toLowerCase(Locale.ROOT))
                .thenApply(found -> found.answers().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Authority(name, names, clock).answer(question, found)));
    }

    /** The nodes of data services have their names among those of tasks, but a fixed port needs a virtual IP. */
    private static Names tasksOr(Names tasks, Names virtual) {
        return name -> name.endsWith(".marathon")
                ? tasks.find(name)
                : virtual.find(name)
                        .exceptionally(noTable -> Found.NOTHING)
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
