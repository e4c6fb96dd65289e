package io.slipway.deploy.apply.kinds;

import io.slipway.client.Auth;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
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
                    .forEach((name, row) -> all.put(
                            name,
                            only(row.json(), FIELDS)
                                    .with(
                                            "lifetime",
                                            row.seconds().map(Json::of).orElse(Json.MISSING))));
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
        Json form = only(step.after(), FIELDS);
        Map<String, String> claims = new LinkedHashMap<>();
        form.get("claims").fields().forEach((name, value) -> claims.put(name, value.text(value.toString())));
        client.accounts()
                .trust(
                        step.object().id(),
                        new Auth.Trust(
                                form.get("account").text(""),
                                form.get("issuer").text(""),
                                claims,
                                form.get("audience").text(),
                                form.get("ca").text(),
                                form.get("preview").text(),
                                step.after().get("lifetime").number().map(BigDecimal::longValue)));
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
