package io.slipway.agent.container.gateway;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a gateway answers when it has carried out a plan.
 *
 * @param fault why its forwards do not work; empty if they do
 * @param counts only if the plan has asked for them
 */
record GatewayReport(String fault, Map<Forward, Forward.Count> counts) {
    static final GatewayReport NONE = new GatewayReport("", Map.of());

    void send(Wire wire) throws IOException {
        wire.send(fault);
        wire.sendLines(counts.entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue().open() + " "
                        + one.getValue().total())
                .toList());
    }

    static GatewayReport receive(Wire wire) throws IOException {
        return new GatewayReport(
                wire.receiveText(),
                wire.receiveLines().stream()
                        .collect(Collectors.toMap(
                                words -> Forward.parse(words[0]),
                                words -> new Forward.Count(Long.parseLong(words[1]), Long.parseLong(words[2])))));
    }
}
