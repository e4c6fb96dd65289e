package io.slipway.systemtests;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.JavaOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A shell with a home of its own, the functions of {@code shell.sh}, and the {@code slipway} of one release. */
final class ExampleShell implements AutoCloseable {
    private final Map<String, String> environment;
    private final Process cli;

    /** @param release the folder with {@code lib} */
    ExampleShell(Path folder, Path release, Map<String, String> variables) throws IOException {
        Path pipes = Files.createDirectories(folder.resolve("pipes"));
        Path home = Files.createDirectories(folder.resolve("work"));
        Commands.run("mkfifo", pipes + "/arguments", pipes + "/code");
        environment = new HashMap<>(variables);
        environment.putAll(Map.of(
                "PIPES",
                pipes.toString(),
                "HOME",
                home.toString(),
                "SLIPWAY_CONFIG",
                home + "/config",
                "PATH",
                System.getenv("PATH"),
                "TZ",
                "UTC"));
        ProcessBuilder builder = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:+UseSerialGC",
                        "-Xmx256m",
                        "-Duser.home=" + home,
                        "-Dslipway.terminals=",
                        "-Dslipway.dist=" + release,
                        "-cp",
                        release + "/lib/client/*:" + release + "/lib/*:"
                                + Checkout.path("platform/test/system-tests/target/test-classes"),
                        ResidentCli.class.getName(),
                        pipes.toString())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("cli.out").toFile());
        builder.command().addAll(1, JavaOptions.words());
        builder.environment().clear(); // 'deploy' reads the variables of build servers
        builder.environment().putAll(environment);
        cli = builder.start();
    }

    Commands.Outcome run(String command) {
        String functions = ExampleRules.FOLDER.resolve("shell.sh").toString();
        return Commands.attempt(List.of("sh", "-c", "cd && . \"$0\" || exit\n" + command, functions), "", environment);
    }

    @Override
    public void close() {
        cli.destroyForcibly().onExit().join();
    }
}
