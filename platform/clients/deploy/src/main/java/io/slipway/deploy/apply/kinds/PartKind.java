package io.slipway.deploy.apply.kinds;

import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.watch.ShortPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a service keeps itself, such as topics. The id is that of the service with the name of the part. */
abstract class PartKind extends ObjectKind {
    private final Function<String, Map<String, Json>> parts = cluster.reads.ofService(this::read);
    private final List<String> packages;

    /** The parts are in the installations of these packages. */
    PartKind(ObjectType type, Cluster cluster, String... packages) {
        super(type, cluster);
        this.packages = List.of(packages);
    }

    static String service(String id) {
        return id.substring(0, id.lastIndexOf('/'));
    }

    static String name(String id) {
        return id.substring(id.lastIndexOf('/') + 1);
    }

    /** Adds what the list of parts does not have. */
    Json complete(String id, Json listed) {
        return listed;
    }

    /** The parts of one service, by name. */
    abstract Map<String, Json> read(String service);

    @Override
    final Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        for (String service : cluster.apps().keySet()) {
            if (packages.contains(packageAt(service)) && Source.isWithin(service, cluster.source.path())) {
                try {
                    parts.apply(service)
                            .keySet()
                            .forEach(name -> all.put(service + "/" + name, present(service + "/" + name)));
                } catch (ClientException e) {
                    if (!isWithout(e)) {
                        throw new DeployException(
                                "cannot read the " + type.word() + "s of " + service + ": " + e.getMessage());
                    }
                }
            }
        }
        return all;
    }

    /** Whether a refusal says that the service has no such parts at all. */
    boolean isWithout(ClientException refusal) {
        return false;
    }

    final String packageAt(String service) {
        return Optional.ofNullable(cluster.apps().get(service))
                .map(app -> app.json().at("labels", "DCOS_PACKAGE_NAME").text(""))
                .or(() -> cluster.source
                        .of(ObjectType.PACKAGE)
                        .filter(one -> one.id().equals(service))
                        .findFirst()
                        .map(one -> one.json().get("package").text("")))
                .orElse("");
    }

    @Override
    public final Json present(String id) {
        Json listed = cluster.apps().containsKey(service(id))
                ? parts.apply(service(id)).get(name(id))
                : null;
        return listed == null ? Json.MISSING : complete(id, listed);
    }

    @Override
    Step plan(Declared object) {
        if (!packages.contains(packageAt(service(object.id())))) {
            throw object.wrong("there is no " + String.join(" or ", packages) + " with the id '" + service(object.id())
                    + "'; add it to 'packages', or correct the id");
        }
        return super.plan(object);
    }

    /** A service that does not answer may be repaired by the same run. */
    @Override
    final boolean isUnreadable(ClientException refusal) {
        return refusal.status() != 401;
    }

    @Override
    public List<String> after(Declared object) {
        return Stream.concat(super.after(object).stream(), Stream.of(service(object.id())))
                .toList();
    }

    /** Runs a plan of the service for a part, and waits for its end. */
    final void run(String id, String plan, Map<String, String> parameters) {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        all.put(type.word(), name(id));
        new ShortPlan(cluster.caller, client.service(service(id)), service(id))
                .run(plan, all, "the " + type.word() + " " + id, cluster.timeout());
    }
}
