package io.slipway.systemtests;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The operating system's processes of tasks that sleep. */
final class TaskProcesses {
    private static final Duration SOON = Duration.ofSeconds(60);

    private TaskProcesses() {}

    /** Task id to the process that runs it. */
    static Map<String, Long> of(List<JsonNode> tasks) {
        Map<String, Long> pids = new HashMap<>();
        for (JsonNode task : tasks) {
            String id = task.path("id").asText();
            pids.put(id, Slipway.await("the process of " + id, SOON, () -> pidOf("MESOS_TASK_ID=" + id)));
        }
        return pids;
    }

    /** A variable of a task's process. */
    static String variable(long pid, String name) {
        return environment(pid).stream()
                .filter(variable -> variable.startsWith(name + "="))
                .map(variable -> variable.substring(name.length() + 1))
                .findFirst()
                .orElseThrow();
    }

    /** The number of these processes that have ended. */
    static long lost(Map<String, Long> tasks) {
        return tasks.entrySet().stream()
                .filter(task -> !environment(task.getValue()).contains("MESOS_TASK_ID=" + task.getKey()))
                .count();
    }

    /** Kills the tasks that a test left running below {@code folder}, and waits until none can write there. */
    static void endAllBelow(Path folder) {
        Slipway.await("the end of the tasks below " + folder, SOON, () -> {
            List<ProcessHandle> left =
                    Stream.concat(below(folder).stream(), naming(folder)).toList();
            left.forEach(ProcessHandle::destroyForcibly);
            return left.isEmpty() ? true : null;
        });
    }

    /** The supervisors of tasks, which record their exit below {@code folder}. */
    private static Stream<ProcessHandle> naming(Path folder) {
        return ProcessHandle.allProcesses()
                .filter(handle -> handle.info()
                        .commandLine()
                        .filter(line -> line.contains("supervisor") && line.contains(folder + "/"))
                        .isPresent());
    }

    /** All processes of tasks whose cluster has its home below {@code folder}. */
    static List<ProcessHandle> below(Path folder) {
        return ProcessHandle.allProcesses()
                .filter(handle -> environment(handle.pid()).stream()
                        .anyMatch(variable -> variable.startsWith("MESOS_SANDBOX=" + folder + "/")))
                .toList();
    }

    /** Kills a task's program, such as {@code java}, as {@code kill -9} does. */
    static void kill(String task, String program) {
        List<ProcessHandle> programs = running(task, program);
        programs.forEach(ProcessHandle::destroyForcibly);
        programs.forEach(each -> each.onExit().join());
    }

    /** The same for a task that may still be starting its program. */
    static void killOnceStarted(String task, String program, Duration limit) {
        Slipway.await(program + " in " + task, limit, () -> {
            try {
                kill(task, program);
                return true;
            } catch (AssertionError e) {
                return null;
            }
        });
    }

    /** The command line of a task's program. */
    static String commandLine(String task, String program) {
        return running(task, program).get(0).info().commandLine().orElseThrow();
    }

    /** The sandbox of a task that runs a program. */
    static Path sandbox(String task, String program) {
        return Path.of(variable(running(task, program).get(0).pid(), "MESOS_SANDBOX"));
    }

    private static List<ProcessHandle> running(String task, String program) {
        List<ProcessHandle> programs = ProcessHandle.allProcesses()
                .filter(handle -> handle.info()
                        .command()
                        .map(c -> c.endsWith("/" + program))
                        .orElse(false))
                .filter(handle -> environment(handle.pid()).contains("MESOS_TASK_ID=" + task))
                .toList();
        if (programs.isEmpty()) {
            throw new AssertionError("no " + program + " runs in " + task);
        }
        return programs;
    }

    private static Long pidOf(String marker) {
        return ProcessHandle.allProcesses()
                .filter(handle ->
                        handle.info().command().map(c -> c.endsWith("/sleep")).orElse(false))
                .map(ProcessHandle::pid)
                .filter(pid -> environment(pid).contains(marker))
                .findFirst()
                .orElse(null);
    }

    private static List<String> environment(long pid) {
        try {
            String text = new String(Files.readAllBytes(Path.of("/proc/" + pid + "/environ")), StandardCharsets.UTF_8);
            return List.of(text.split("\0", -1));
        } catch (IOException e) {
            return List.of(); // it has ended meanwhile
        }
    }
}
