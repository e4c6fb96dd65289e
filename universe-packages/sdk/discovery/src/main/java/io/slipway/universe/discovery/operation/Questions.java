package io.slipway.universe.discovery.operation;

import io.slipway.client.NodeOperations;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Operations that only look: whether a node may stop now, whether it has caught up after a start, whether the data of
 * another node has copies elsewhere, and why a node that was scaled in has not left yet. A plan asks them before and
 * after it changes a node. Reports such as {@code show-topics} are for commands. Anybody may ask, because the answer
 * changes nothing.
 */
final class Questions {
    /** Below it, each question is served by its name. */
    static final String PATH = "/questions";

    /** How the names of reports begin, which return JSON for a command. */
    private static final String REPORT = "show-";

    private static final Set<String> NAMES = Set.of("may-stop", "in-sync", "up-to-date", "may-replace", "has-left");

    private final Map<String, NodeOperation> operations;

    Questions(Map<String, NodeOperation> operations) {
        this.operations = Map.copyOf(operations);
    }

    static boolean isQuestion(String name) {
        return NAMES.contains(name) || name.startsWith(REPORT);
    }

    /**
     * Asks the node.
     *
     * @param query values in the form {@code name=value&name=value}, of letters, digits, commas, dots and dashes
     * @return empty if the node does not know the question
     */
    Optional<NodeOperations.Answer> ask(String name, String query) throws InterruptedException {
        NodeOperation question = isQuestion(name) ? operations.get(name) : null;
        if (question == null) {
            return Optional.empty();
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String pair : query.split("&")) {
            if (pair.matches("[A-Za-z_-]+=[A-Za-z0-9,._-]*")) {
                parameters.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        try {
            return Optional.of(new NodeOperations.Answer(true, question.run(parameters, (done, total, unit) -> {})));
        } catch (RuntimeException | LinkageError e) {
            return Optional.of(
                    new NodeOperations.Answer(false, Objects.requireNonNullElse(e.getMessage(), e.toString())));
        }
    }
}
