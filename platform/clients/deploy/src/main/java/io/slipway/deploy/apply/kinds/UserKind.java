package io.slipway.deploy.apply.kinds;

import io.slipway.client.ClientException;
import io.slipway.client.ServiceUser;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.runtime.id.Ids;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Users of Kafka and PostgreSQL. */
final class UserKind extends PartKind {
    private static final int PASSWORD_BYTES = 20;

    private final WriteOnly hidden;

    UserKind(Cluster cluster) {
        super(ObjectType.USER, cluster, "kafka", "postgresql");
        hidden = new WriteOnly(cluster, List.of("secret"), List.of());
    }

    /** The path of the secret with its password. */
    static String secret(Declared user) {
        return user.json()
                .get("secret")
                .text(service(user.id()) + "/users/" + name(user.id()))
                .replaceFirst("^/", "");
    }

    @Override
    Map<String, Json> read(String service) {
        Map<String, Json> all = new TreeMap<>();
        for (ServiceUser user : client.service(service).users()) {
            ServiceUser.Authorization access = user.authorization();
            if (!access.superUser()) {
                all.put(
                        user.name(),
                        hidden.present(
                                "user " + service + "/" + user.name(),
                                form(
                                        Json.object()
                                                .with("read", Json.texts(access.read()))
                                                .with("write", Json.texts(access.write()))
                                                .with(
                                                        "groups",
                                                        Json.texts(
                                                                access.groups().orElse(List.of()))),
                                        Json.of(user.rates().producerByteRate()),
                                        Json.of(user.rates().consumerByteRate()))));
            }
        }
        return all;
    }

    private static Json form(Json access, Json writes, Json reads) {
        return Json.object()
                .with("read", sorted(access.get("read").texts()))
                .with("write", sorted(access.get("write").texts()))
                .with("groups", sorted(access.get("groups").texts()))
                .with("producerRate", writes.number(0) == 0 ? Json.MISSING : writes)
                .with("consumerRate", reads.number(0) == 0 ? Json.MISSING : reads);
    }

    /** A Kafka without logins refuses the question. */
    @Override
    boolean isWithout(ClientException refusal) {
        return List.of(400, 404, 409).contains(refusal.status());
    }

    @Override
    Json wanted(Declared object, Json present) {
        String name = name(object.id());
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}") || name.equals("admin")) {
            throw object.wrong("expected a name of up to 64 letters, digits, dots, dashes and underscores, not admin");
        }
        Json file = object.json();
        Json access = file;
        if (packageAt(service(object.id())).equals("postgresql")) { // who may write may also read
            access = file.with("read", sorted(texts(only(file, "read", "write")).toList()));
        } else if (isSet(file.get("read")) && !isSet(file.get("groups"))) {
            access = file.with("groups", Json.texts(List.of(name + "*")));
        }
        return hidden.wanted(object, form(access, file.get("producerRate"), file.get("consumerRate")));
    }

    @Override
    void write(Step step) {
        Map<String, String> parameters = new LinkedHashMap<>(Map.of("access", "true"));
        Stream.of("read", "write", "groups")
                .forEach(field -> parameters.put(
                        field, String.join(",", step.after().get(field).texts())));
        parameters.put(
                "producer_rate", Long.toString(step.after().get("producerRate").number(0)));
        parameters.put(
                "consumer_rate", Long.toString(step.after().get("consumerRate").number(0)));
        if (step.action() == Step.Action.CREATE || step.changes("secret") || step.changes("secretVersion")) {
            String path = secret(step.object());
            if (client.secrets().describe(path).isEmpty()) {
                client.secrets().create(path, Ids.secure().hex(PASSWORD_BYTES));
            }
            parameters.put("secret", path);
        }
        run(step.object().id(), "user-set", parameters);
        hidden.remember(step);
    }

    @Override
    public List<String> mentions(Declared object) {
        return hidden.mentions(object);
    }

    /** The owners of databases come with the options of their package. */
    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>(all());
        PackageKind packages = new PackageKind(cluster);
        all.keySet()
                .removeIf(id -> List.of(packages.present(service(id))
                                .at("options", "postgresql", "databases")
                                .text("")
                                .split("[, ]+"))
                        .contains(name(id)));
        all.replaceAll((id, user) -> hidden.exported(user));
        return all;
    }

    @Override
    public void remove(String id, boolean wipe) {
        run(id, "user-delete", Map.of());
    }
}
