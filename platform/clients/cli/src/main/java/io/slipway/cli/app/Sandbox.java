package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import org.jspecify.annotations.Nullable;

/** The sandbox of a task. */
record Sandbox(String agentId, String folder) {
    /** @param task the beginning of the task's id; null for the first task */
    static Sandbox of(SlipwayClient client, String id, @Nullable String task) {
        App app = Apps.get(client, id);
        Task chosen = app.tasks().stream()
                .filter(one ->
                        !one.agentId().isEmpty() && (task == null || one.id().startsWith(task)))
                .findFirst()
                .orElseThrow(() -> new CommandException("there is no task" + (task == null ? "" : " '" + task + "'")
                        + " of " + app.id() + " on an agent; 'slipway app tasks " + app.id() + "' lists its tasks."));
        String folder = client.nodes()
                .sandbox(chosen.agentId(), chosen.id())
                .orElseThrow(() -> new CommandException("task " + chosen.id() + " has no sandbox yet."));
        return new Sandbox(chosen.agentId(), folder);
    }

    /** A path in the sandbox. */
    String path(String inside) {
        String relative = inside.replaceAll("^/+|/+$", "");
        return relative.isEmpty() || relative.equals(".") ? folder : folder + "/" + relative;
    }
}
