package io.slipway.universe.edge;

import io.slipway.runtime.text.Format;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds and runs the programs of the agent that edge uses. */
public final class Programs {
    private static final String SETSID = "/usr/bin/setsid";
    private static final String SETPRIV = "/usr/bin/setpriv";
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** @param output of stdout and stderr */
    public record Result(boolean ok, String output) {}

    private Programs() {}

    /** On the path, or in a folder of the system. */
    public static Optional<String> find(String name) {
        return Stream.of((System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH).split(File.pathSeparator))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> folder + "/" + name)
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst();
    }

    /** A sentence about a program that is not found. */
    public static String missing(String name, String debianPackage) {
        return "this agent lacks the program " + name + "; run 'slipway install' with 'haproxy: true' in cluster.yaml,"
                + " or 'apt-get install " + debianPackage + "' there";
    }

    /**
     * The command for a daemon that gets no signal for the task's process group, so that edge decides when it stops. It
     * still ends with the thread that starts it.
     */
    public static List<String> daemon(List<String> command) {
        return Stream.of(SETSID, SETPRIV).map(Path::of).allMatch(Files::isExecutable)
                ? Stream.concat(Stream.of(SETSID, SETPRIV, "--pdeathsig", "TERM"), command.stream())
                        .toList()
                : command;
    }

    /** @throws IOException if it cannot be started, or has not ended within the limit */
    public static Result run(ProcessBuilder builder, Duration limit) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        CompletableFuture<Process> watch = process.onExit().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS);
        var unused = watch.exceptionally(late -> process.destroyForcibly());
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        if (watch.isCompletedExceptionally()) {
            throw new IOException(builder.command().get(0) + " has not ended after " + Format.duration(limit));
        }
        return new Result(code == 0, output.strip());
    }
}
