package io.slipway.node.cluster;

import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs some commands once. The class path of commands has no servers, so the cluster runs in another process. */
final class ClientTrainingRun {
    private static final Pattern URL = Pattern.compile("\"url\"\\s*:\\s*\"([^\"]+)\"");
    private static final long STOP_SECONDS = 30;

    private final Path folder;
    private final ToIntFunction<String[]> command;

    /**
     * @param folder for the cluster's home; the caller deletes it
     * @param command runs a command and returns its exit code
     */
    ClientTrainingRun(Path folder, ToIntFunction<String[]> command) {
        this.folder = folder;
        this.command = command;
    }

    int run() {
        Path launcher = Path.of(System.getProperty("slipway.dist", "."), "bin", "slipway");
        ProcessBuilder builder = new ProcessBuilder(
                        launcher.toString(),
                        "up",
                        "--home",
                        folder.resolve("home").toString(),
                        "--port",
                        "0",
                        "--resources",
                        "cpus:1;mem:512;disk:512",
                        "--stop-tasks",
                        "--no-login")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("up.out").toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            Process up = builder.start();
            try {
                runCommands(awaitUrl(up));
            } finally {
                up.destroy();
                up.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
                up.destroyForcibly();
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    private String awaitUrl(Process up) throws IOException {
        Path announcement = folder.resolve("home").resolve("up.json");
        while (true) {
            if (!up.isAlive()) {
                throw new IOException("slipway up has exited: " + Files.readString(folder.resolve("up.out")));
            }
            Matcher url = URL.matcher(Files.exists(announcement) ? Files.readString(announcement) : "");
            if (url.find()) {
                return url.group(1);
            }
            Pause.unlessInterrupted(Duration.ofMillis(10));
        }
    }

    private void runCommands(String url) throws IOException {
        Path app = Files.writeString(folder.resolve("app.json"), TrainingRun.APP);
        Path yaml = Files.writeString(folder.resolve("app.yaml"), "id: /other\ncmd: sleep 600\nmem: 16Mi\n");
        for (List<String> arguments : List.of(
                List.of("app", "add", "-f", app.toString(), "--wait", "--url", url),
                List.of("status", "--url", url),
                List.of("version"),
                List.of("--help"),
                List.of("app", "list", "--url", url),
                List.of("app", "status", "/trial", "--url", url),
                List.of("app", "tasks", "/trial", "--url", url),
                List.of("app", "show", "/trial", "--url", url),
                List.of("app", "log", "/trial", "--url", url),
                List.of("app", "update", "/trial", "mem=32", "--url", url),
                List.of("deploy", "-f", yaml.toString(), "--dry-run", "--url", url),
                List.of("job", "list", "--url", url),
                List.of("events", "--url", url),
                List.of("package", "search", "--url", url),
                List.of("node", "list", "--url", url),
                List.of("app", "remove", "/trial", "--wait", "--force", "--url", url))) {
            int exitCode = command.applyAsInt(arguments.toArray(new String[0]));
            if (exitCode != 0) {
                throw new IOException(String.join(" ", arguments) + " exited with " + exitCode);
            }
        }
    }
}
