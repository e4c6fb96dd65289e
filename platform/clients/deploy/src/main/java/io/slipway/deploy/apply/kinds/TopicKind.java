package io.slipway.deploy.apply.kinds;

import io.slipway.client.Kafka;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Topics of Kafka. */
final class TopicKind extends PartKind {
    private static final String CONFIG = "config";

    TopicKind(Cluster cluster) {
        super(ObjectType.TOPIC, cluster, "kafka");
    }

    @Override
    Map<String, Json> read(String service) {
        List<Json> topics = client.service(service).report("topics", Map.of(), Kafka.Topics.class).topics().stream()
                .filter(topic -> !topic.internal())
                .map(Kafka.Topic::json)
                .toList();
        return byName(
                topics, "name", topic -> only(topic, "partitions", "replicas").with(CONFIG, topic.get(CONFIG)));
    }

    @Override
    Json wanted(Declared object, Json present) {
        Json partitions = orPresent(object, present, "partitions");
        if (partitions.number(0) < present.get("partitions").number(0)) {
            throw object.wrong("it has " + present.get("partitions") + " partitions, and Kafka cannot remove any");
        }
        if (!name(object.id()).matches("[\\w.-]{1,249}")) {
            throw object.wrong("expected a name of up to 249 letters, digits, dots, dashes and underscores");
        }
        for (String setting : List.of("retention.ms", "retention.bytes", "cleanup.policy")) {
            if (isSet(present.at(CONFIG, setting))
                    && object.json().at(CONFIG, setting).isMissing()) {
                throw object.wrong("it has " + setting + "="
                        + present.at(CONFIG, setting).text("") + ", and the broker's default may delete records;"
                        + " write the value that you want in 'config'");
            }
        }
        return only(object.json(), CONFIG)
                .with("partitions", partitions)
                .with("replicas", orPresent(object, present, "replicas"));
    }

    @Override
    Step plan(Declared object) {
        Step step = super.plan(object);
        if (step.action() == Step.Action.UPDATE && step.changes(CONFIG)) {
            Map<String, String> parameters = Map.of("topic", name(object.id()), CONFIG, settings(step));
            cluster.deletes(object, () -> cluster.guard().ofSettings(service(object.id()), parameters));
        }
        return step;
    }

    private static String settings(Step step) {
        Map<String, String> settings = new TreeMap<>();
        step.before().get(CONFIG).fields().keySet().forEach(name -> settings.put(name, ""));
        step.after().get(CONFIG).fields().forEach((name, value) -> settings.put(name, value.text("")));
        return settings.entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining(","));
    }

    @Override
    void write(Step step) {
        String id = step.object().id();
        Map<String, String> all = new TreeMap<>(Map.of(CONFIG, settings(step)));
        only(step.after(), "partitions", "replicas")
                .fields()
                .forEach((name, number) -> all.put(name, number.toString()));
        if (step.action() == Step.Action.CREATE) {
            run(id, "topic-create", all);
            return;
        }
        all.forEach((field, value) -> {
            if (field.equals(CONFIG)
                    && cluster.deletions.containsKey(step.object().key())) {
                run(id, "configure", Map.of(CONFIG, value, "delete_data", "true"));
            } else if (step.changes(field)) {
                run(id, field.equals(CONFIG) ? "configure" : "topic-" + field, Map.of(field, value));
            }
        });
    }

    @Override
    public void remove(String id, boolean wipe) {
        run(id, "topic-delete", Map.of());
    }

    @Override
    public boolean isData() {
        return true;
    }

    @Override
    public void listData(String id) {
        cluster.guard().deletingFrom(service(id));
    }
}
