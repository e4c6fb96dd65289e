package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.Map;
import java.util.TreeMap;

/** The issuers that service accounts trust. */
final class TrustKind extends ObjectKind {

    private static final String[] FIELDS = {"account", "issuer", "claims", "audience", "preview", "ca"};

    TrustKind(Cluster cluster) {
        super(ObjectType.TRUST, cluster);
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        if (cluster.hasLogins()) {
            client.accounts()
                    .trusts()
                    .forEach((name, row) -> all.put(name, only(row, FIELDS).with("lifetime", row.get("seconds"))));
        }
        return all;
    }

    @Override
    Json wanted(Declared object, Json present) {
        if (!cluster.hasLogins()) {
            throw object.wrong("this cluster has no logins; start 'slipway up' without --no-login, or set auth = true");
        }
        Json file = Defaults.added(object.json(), "DeclaredTrust");
        return only(file, FIELDS).with("lifetime", file.get("lifetime"));
    }

    @Override
    void write(Step step) {
        client.accounts()
                .trust(
                        step.object().id(),
                        only(step.after(), FIELDS).with("seconds", step.after().get("lifetime")));
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.accounts().distrust(id);
    }

    @Override
    public String path(String id, Json json) {
        return json.get("account").text("").replaceFirst("^(?:ci:([^:]*):)?.*", "/$1");
    }
}
