package io.slipway.cli.image;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** A command that asks all agents with a container engine, or one of them. */
abstract class EngineCommand extends ApiCommand {
    private static final int AT_ONCE = 16;

    @Option(names = "--node", paramLabel = "NODE", description = "Only this agent, by its host or id.")
    private String which = "";

    EngineCommand(Context context) {
        super(context);
    }

    /** @param problem why the agent did not answer; empty if it did */
    record Answer<T>(Node node, Optional<T> value, String problem) {}

    <T> List<Answer<T>> ask(Function<Node, T> question) {
        List<Node> nodes = client().nodes().list().stream()
                .filter(node -> which.isEmpty()
                        || node.hostname().equals(which)
                        || node.id().equals(which))
                .filter(node -> node.attributes().containsKey("container-engine")
                        && !node.attributes().get("container-engine").text("").equals("none"))
                .sorted(Comparator.comparing(Node::hostname))
                .toList();
        if (nodes.isEmpty()) {
            throw new CommandException((which.isEmpty() ? "No agent has" : "There is no agent '" + which + "' with")
                    + " a container engine; 'slipway node list' shows the attribute container-engine.");
        }
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<CompletableFuture<Answer<T>>> answers = nodes.stream()
                    .map(node -> CompletableFuture.supplyAsync(() -> ask(node, question), threads))
                    .toList();
            return answers.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            threads.shutdownNow();
        }
    }

    private static <T> Answer<T> ask(Node node, Function<Node, T> question) {
        try {
            return new Answer<>(node, Optional.of(question.apply(node)), "");
        } catch (ClientException e) {
            if (List.of(400, 401, 403).contains(e.status())) {
                throw e; // the same for all agents
            }
            return new Answer<>(node, Optional.empty(), String.valueOf(e.getMessage()));
        }
    }
}
