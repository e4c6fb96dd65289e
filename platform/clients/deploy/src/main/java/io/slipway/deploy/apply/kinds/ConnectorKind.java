package io.slipway.deploy.apply.kinds;

import io.slipway.client.Connector;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Connectors of Kafka Connect. */
final class ConnectorKind extends PartKind {
    private static final Pattern SECRET = Pattern.compile("\\$\\{secret:([^}]*)}");

    ConnectorKind(Cluster cluster) {
        super(ObjectType.CONNECTOR, cluster, "kafka-connect");
    }

    @Override
    Map<String, Json> read(String service) {
        return byName(
                client.connectors(service).list().stream().map(Connector::json).toList(), "name", any -> Json.object());
    }

    @Override
    Json complete(String id, Json listed) {
        Map<String, Json> settings = new TreeMap<>();
        client.connectors(service(id)).settings(name(id)).forEach((name, value) -> settings.put(name, Json.of(value)));
        settings.remove("name");
        return Json.object().with("config", Json.object(settings));
    }

    @Override
    Json wanted(Declared object, Json present) {
        return Json.object().with("config", object.json().get("config").with("name", Json.MISSING));
    }

    @Override
    void write(Step step) {
        String id = step.object().id();
        Map<String, String> settings = new TreeMap<>();
        step.after().get("config").fields().forEach((name, value) -> settings.put(name, value.text("")));
        if (step.action() == Step.Action.CREATE) {
            client.connectors(service(id)).create(name(id), settings);
        } else {
            client.connectors(service(id)).update(name(id), settings);
        }
    }

    @Override
    public List<String> mentions(Declared object) {
        return SECRET.matcher(object.json().toString())
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** The workers learn of a change a moment later. */
    @Override
    public boolean isChecked() {
        return false;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.connectors(service(id)).remove(name(id));
    }
}
