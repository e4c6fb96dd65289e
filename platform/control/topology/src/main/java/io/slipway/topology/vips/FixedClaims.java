package io.slipway.topology.vips;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Endpoint;
import io.slipway.marathonapi.FixedName;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Claim;
import io.slipway.vips.table.VipTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The claims for {@link FixedName fixed names}. Pure. */
final class FixedClaims {
    /** Further instances only have their names while they run. */
    private static final int WITHOUT_TASK_MAX = 100;

    private FixedClaims() {}

    /** @param addresses those of a host */
    static List<Claim> of(AppEndpoints app, Function<String, List<String>> addresses) {
        RunSpec spec = app.app();
        if (!areIn(app)) {
            return List.of();
        }
        List<Claim> claims = new ArrayList<>();
        for (PortRequest port : spec.portRequests()) {
            for (int index = 0; index < Math.max(1, Math.min(spec.instances(), WITHOUT_TASK_MAX)); index++) {
                add(spec.id(), port, index, name -> null, claims);
            }
        }
        for (AppEndpoints.Version version : app.versions()) {
            List<PortRequest> ports = version.app().portRequests();
            for (Endpoint task : version.endpoints()) {
                String ip = addresses.apply(task.host()).stream()
                        .filter(one -> !one.contains(":"))
                        .findFirst()
                        .orElse("");
                for (int i = 0; i < Math.min(ports.size(), task.ports().size()); i++) {
                    int number = Math.max(0, task.ports().get(i));
                    add(
                            spec.id(),
                            ports.get(i),
                            task.index(),
                            name -> new Backend(task.taskId(), ip, number, state(name, task), task.weight()),
                            claims);
                }
            }
        }
        return claims;
    }

    /** Whether the definition, or an earlier one that is still in use, has fixed names. */
    static boolean areIn(AppEndpoints app) {
        return !app.definitions(any -> names(any).findAny().isPresent()).isEmpty();
    }

    /** The names of an app that have no effect. */
    static Stream<VipTable.Problem> problems(RunSpec app) {
        return names(app)
                .flatMap(name -> name.problem(app.id()).stream()
                        .map(why -> new VipTable.Problem(app.id().toString(), name.text(), why)));
    }

    private static Stream<FixedName> names(RunSpec app) {
        return app.portRequests().stream().flatMap(port -> FixedName.in(port.labels()).stream());
    }

    private static void add(
            PathId app,
            PortRequest port,
            int index,
            Function<FixedName, @Nullable Backend> backend,
            List<Claim> claims) {
        for (FixedName name : FixedName.in(port.labels())) {
            if (name.problem(app).isEmpty()) {
                for (String protocol : port.protocol().split(",", -1)) {
                    claims.add(new Claim(
                            app.toString(), FixedName.domain(app), name.of(index), protocol, backend.apply(name)));
                }
            }
        }
    }

    /** Whoever names an instance wants that one: a broker that still catches up already leads partitions. */
    private static Backend.State state(FixedName name, Endpoint task) {
        return name.isPerInstance() && task.state() != Endpoint.State.STOPPING
                ? Backend.State.READY
                : Backend.State.valueOf(task.state().name());
    }
}
