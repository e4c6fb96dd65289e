package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;

/** The sandbox of a task. */
record Sandbox(String agentId, String folder) {
    static Sandbox of(SlipwayClient client, Task chosen) {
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
