package io.slipway.agent.jdk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the JVMs of tasks that have no copy of their JDK. Only Linux shows them. */
final class JavaProcesses {
    private static final String JAVA = "/bin/java";

    private JavaProcesses() {}

    /** The former folder of the JDK, by the id of the task. Blocks. */
    static Map<String, Path> onReplacedJdks() {
        Map<String, Path> found = new HashMap<>();
        ProcessHandle.allProcesses().forEach(process -> found.putAll(examine(Path.of("/proc/" + process.pid()))));
        return found;
    }

    private static Map<String, Path> examine(Path process) {
        try {
            Path running = process.resolve("exe");
            String program = Files.readSymbolicLink(running).toString();
            if (!program.contains(JAVA)) {
                return Map.of();
            }
            List<String> variables = List.of(
                    new String(Files.readAllBytes(process.resolve("environ")), StandardCharsets.UTF_8).split("\0"));
            Optional<Path> lost = program.endsWith(" (deleted)")
                    ? Optional.of(Path.of(program.substring(0, program.lastIndexOf(JAVA))))
                    : value(variables, "JAVA_HOME=")
                            .filter(home -> Files.notExists(Path.of(process + "/root" + home)))
                            .map(Path::of);
            return lost.flatMap(jdk -> value(variables, "MESOS_TASK_ID=").map(task -> Map.of(task, jdk)))
                    .orElse(Map.of());
        } catch (IOException e) {
            return Map.of(); // it has ended, or belongs to another user
        }
    }

    private static Optional<String> value(List<String> variables, String prefix) {
        return variables.stream()
                .filter(one -> one.startsWith(prefix))
                .findFirst()
                .map(one -> one.substring(prefix.length()));
    }
}
