package io.slipway.node.agent;

import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.node.process.NodeException;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.jdk.JdkCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A folder at the beginning of each task's {@code PATH}. It contains {@code slipway}, so that a build can deploy its
 * result. That is a link, and each start of the agent points it to its own version, because tasks may outlive an
 * upgrade. The launcher follows the link {@code .java} if the task's own Java is too old for it.
 */
final class TaskPrograms {
    private static final String PATH = "PATH";

    private TaskPrograms() {}

    /**
     * Creates or updates the folder.
     *
     * @param environment the variables of this process
     * @return the same with the folder on the {@code PATH}; without a {@code PATH}, unchanged
     * @throws NodeException when the folder cannot be written
     */
    static Map<String, String> provide(Home home, Distribution distribution, Map<String, String> environment) {
        Path folder = home.resolve("bin").toAbsolutePath().normalize();
        try {
            Files.createDirectories(folder);
            link(folder.resolve(".java"), JdkCopy.installed());
            link(folder.resolve("slipway"), distribution.launcher());
        } catch (IOException e) {
            throw new NodeException(
                    "cannot create the folder with programs for tasks, " + folder + ": " + Home.describe(e), e);
        }
        return variables(folder, environment);
    }

    private static void link(Path link, Path target) throws IOException {
        if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(target)) {
            WholeFile.link(link, target);
        }
    }

    private static Map<String, String> variables(Path folder, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.computeIfPresent(PATH, (name, path) -> folder + ":" + path);
        return Map.copyOf(variables);
    }
}
