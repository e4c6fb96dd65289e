package io.slipway.deploy.apply.kinds;

import io.slipway.client.Alerts;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Receivers of alerts. */
final class ReceiverKind extends ObjectKind {
    private static final String URL_SECRET = "urlSecret";
    private static final String TOKEN_SECRET = "tokenSecret";

    private final WriteOnly hidden;

    ReceiverKind(Cluster cluster) {
        super(ObjectType.RECEIVER, cluster);
        hidden = new WriteOnly(cluster, List.of(URL_SECRET, TOKEN_SECRET), List.of("ca"));
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        client.alerts().list().receivers().forEach(one -> all.put(one.name(), form(one)));
        return all;
    }

    private Json form(Alerts.Receiver row) {
        Json shown = Json.object()
                .with("type", row.type())
                .with("fallback", row.fallback())
                .with("severity", row.severity())
                .with("teams", sorted(row.teams()))
                .with("every", row.everySeconds());
        return hidden.present("receiver " + row.name(), shown);
    }

    @Override
    Json wanted(Declared object, Json present) {
        Json file = Defaults.added(object.json(), "DeclaredReceiver");
        String type = file.get("type").text("").toLowerCase(Locale.ROOT);
        if (present.isMissing() && !isSet(file.get(URL_SECRET))) {
            throw object.wrong("a new receiver needs 'urlSecret', the secret with its URL");
        }
        if (!present.get("type").text(type).equals(type)) {
            throw object.wrong("its type " + present.get("type") + " cannot change; give the new one another name");
        }
        for (String team : file.get("teams").texts()) {
            if (!present.get("teams").texts().contains(team) && !isKnown(team.replaceAll("^/|/$", ""))) {
                throw object.wrong("there is no team '" + team + "'; correct the name, or declare it among 'teams'");
            }
        }
        Json form = only(file, "fallback")
                .with("type", type)
                .with("severity", file.get("severity").text("").toLowerCase(Locale.ROOT))
                .with("teams", sorted(file.get("teams").texts()))
                .with("every", object.json().get("every").number(type.equals("heartbeat") ? 60 : 0));
        return hidden.wanted(object, form);
    }

    /** The masters also take a path that is in use without a team. Receivers are applied before workloads. */
    private boolean isKnown(String team) {
        return cluster.expectsTeam(team) || client.groups().find("/" + team).isPresent();
    }

    @Override
    void write(Step step) {
        Json url = isSet(step.after().get(URL_SECRET)) ? hidden.sent(step, URL_SECRET) : Json.MISSING;
        String token = step.after().get(TOKEN_SECRET).text("");
        Json after = step.after();
        Alerts.ReceiverChange fields = new Alerts.ReceiverChange(
                after.get("type").text(),
                url.text(),
                url.isMissing() || token.isEmpty()
                        ? hidden.sent(step, TOKEN_SECRET).text()
                        : Optional.of(cluster.value(token)),
                hidden.sent(step, "ca").text(),
                Optional.of(after.get("teams").texts()),
                after.get("fallback").flag(),
                after.get("severity").text(),
                after.get("every").number().map(BigDecimal::longValue));
        if (step.action() == Step.Action.CREATE) {
            client.alerts().add(step.object().id(), fields);
        } else {
            client.alerts().update(step.object().id(), fields);
        }
        hidden.remember(step);
    }

    @Override
    public List<String> mentions(Declared object) {
        return hidden.mentions(object);
    }

    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>(all());
        all.replaceAll((name, receiver) -> {
            if (!isSet(receiver.get(URL_SECRET)) && Source.isWithin(path(name, receiver), cluster.source.path())) {
                cluster.warn("the cluster does not show the URL of the receiver " + name + "; add its 'urlSecret'");
            }
            return hidden.exported(receiver);
        });
        return all;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.alerts().remove(id);
    }

    @Override
    public String path(String id, Json json) {
        List<String> teams = json.get("teams").texts();
        return teams.size() == 1 && !json.get("fallback").flag(false) ? Member.resolved("/", teams.get(0)) : "/";
    }
}
