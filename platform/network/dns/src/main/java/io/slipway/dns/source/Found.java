package io.slipway.dns.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.dns.names.Answer;
import io.slipway.dns.names.Zone;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;

/**
 * What is known of a name.
 *
 * @param exists whether it has records, or names below it have
 * @param targets the addresses of the targets of its SRV records, unless there are many
 */
public record Found(boolean exists, List<Answer> answers, Map<String, List<Answer>> targets) {
    /** For a name that does not exist. */
    public static final Found NOTHING = new Found(false, List.of(), Map.of());

    /** More do not fit into a message; of more, any are chosen. */
    static final int ANSWERS_MAX = 2000;

    private static final int TARGETS_MAX = 16;

    /** Copies the collections. */
    public Found {
        answers = List.copyOf(answers);
        targets = Map.copyOf(targets);
    }

    static Found in(Zone zone, String name) {
        Optional<List<Answer>> found = zone.find(name);
        List<Answer> answers = new ArrayList<>(found.orElse(List.of()));
        if (answers.size() > ANSWERS_MAX) {
            Collections.shuffle(answers, ThreadLocalRandom.current());
            answers = answers.subList(0, ANSWERS_MAX);
        }
        Map<String, List<Answer>> targets = new HashMap<>();
        for (Answer answer : answers.size() > TARGETS_MAX ? List.<Answer>of() : answers) {
            if (answer instanceof Answer.Service service) {
                targets.computeIfAbsent(
                        service.target(), target -> zone.find(target).orElse(List.of()));
            }
        }
        return new Found(found.isPresent(), answers, targets);
    }

    /** The same with each address replaced. */
    public Found withAddresses(UnaryOperator<String> replacement) {
        UnaryOperator<List<Answer>> replaced = some -> some.stream()
                .map(one -> one instanceof Answer.Address address
                        ? new Answer.Address(replacement.apply(address.ip()))
                        : one)
                .toList();
        Map<String, List<Answer>> others = new HashMap<>(targets);
        others.replaceAll((target, addresses) -> replaced.apply(addresses));
        return new Found(exists, replaced.apply(answers), others);
    }

    /** As masters send it to agents. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object().put("exists", exists);
        json.set("answers", Json.array(answers, Found::toJson));
        json.set(
                "targets",
                Json.array(
                        targets.entrySet(),
                        target -> Json.object()
                                .put("name", target.getKey())
                                .set("answers", Json.array(target.getValue(), Found::toJson))));
        return json;
    }

    private static JsonNode toJson(Answer answer) {
        return answer instanceof Answer.Service service
                ? Json.object().put("target", service.target()).put("port", service.port())
                : Json.object().put("ip", ((Answer.Address) answer).ip());
    }

    static Found fromJson(JsonPart json) {
        Map<String, List<Answer>> targets = new HashMap<>();
        json.list("targets", target -> target)
                .forEach(target -> targets.put(target.get("name").text(), target.list("answers", Found::answer)));
        return new Found(json.get("exists").bool(), json.list("answers", Found::answer), targets);
    }

    private static Answer answer(JsonPart json) {
        return json.find("ip") == null
                ? new Answer.Service(json.get("target").text(), json.get("port").wholeInt())
                : new Answer.Address(json.get("ip").text());
    }
}
