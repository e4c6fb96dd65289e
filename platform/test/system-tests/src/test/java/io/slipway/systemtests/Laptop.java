package io.slipway.systemtests;

import io.slipway.runtime.time.Pause;
import io.slipway.testing.Commands;
import io.slipway.testing.DockerEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A plain {@code slipway up} beside a Docker engine, on a host of their own that only has loopback. */
final class Laptop implements AutoCloseable {
    static final int ROOT = 0;
    static final int NOBODY = 65_534;

    private static final Duration SOON = Duration.ofMinutes(2);

    /** Another user may not be able to reach the checkout and the JDK. */
    private static final String PREPARE = """
            mkdir /run/slipway /run/jdk && mount --bind "$1" /run/slipway && mount --bind "$2" /run/jdk
            mkdir "$3" && chown "$5" "$3" "$4"
            """;

    final DockerEngine engine;
    final Host host;

    /** Further ones for {@code up}. */
    final Map<String, String> variables = new HashMap<>();

    private final Path home;
    private final Path output;
    private final int user;
    private Process up;
    private String token = "";

    Laptop(Path folder, int user) {
        this(folder, user, UnaryOperator.identity());
    }

    Laptop(Path folder, int user, UnaryOperator<DockerEngine> kind) {
        this.user = user;
        host = new Host("laptop", folder);
        host.boot();
        engine = kind.apply(DockerEngine.inNetworkOf(host.pid()));
        engine.start();
        TestImages.build(engine);
        home = engine.folder().resolve("home");
        output = folder.resolve("up.out");
        run(
                        "sh",
                        "-ec",
                        PREPARE,
                        "prepare",
                        Slipway.LAUNCHER.getParent().getParent().toString(),
                        System.getProperty("java.home"),
                        home.toString(),
                        engine.socket().toString(),
                        String.valueOf(user))
                .orFail();
        engine.addPlugins(home.resolve(".docker"));
        run("chown", "-hR", String.valueOf(user), home.toString()).orFail();
    }

    private List<String> inside(String... command) {
        return Stream.concat(
                        Stream.of(
                                "nsenter", "-t", String.valueOf(engine.pid()), "--net", "--mount", "--pid", "setpriv"),
                        Stream.of(command))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Runs a program as root. */
    Commands.Outcome run(String... command) {
        return Commands.attempt(inside(command), "", Map.of());
    }

    /** Runs a script as the laptop's user. */
    Commands.Outcome shell(String script) {
        String exports = "export JAVA_HOME=/run/jdk HOME=%s DOCKER_HOST=unix://%s PATH=/run/slipway/bin:'%s'\n"
                .formatted(home, engine.socket(), engine.path());
        return run("--reuid=" + user, "--regid=" + user, "--clear-groups", "sh", "-c", exports + script);
    }

    /** Starts {@code up} (again), and waits until it serves. */
    void up(String... options) throws IOException {
        start("unix://" + engine.socket(), options);
    }

    void upWithoutDockerHost() throws IOException {
        start("");
    }

    private void start(String dockerHost, String... options) throws IOException {
        List<String> command = inside(
                "--reuid=" + user,
                "--regid=" + user,
                "--clear-groups",
                "/run/slipway/bin/slipway",
                "up",
                "--home",
                home.resolve("slipway").toString());
        command.addAll(List.of(options));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy|XDG_.*"));
        builder.environment()
                .putAll(Map.of("JAVA_HOME", "/run/jdk", "HOME", home.toString(), "DOCKER_HOST", dockerHost));
        builder.environment().putAll(variables);
        up = builder.start();
        await("is ready", () -> Commands.run("cat", output.toString()));
        token = shell("slipway auth token").orFail().strip();
    }

    /** As Ctrl-C does. */
    void stop() {
        up.children().forEach(ProcessHandle::destroy);
        await("false", () -> String.valueOf(up.isAlive()));
    }

    /** A request that must succeed; {@code '} in the body stands for {@code "}. */
    String send(String method, String path, String body) {
        return run(
                        "curl",
                        "-sS",
                        "--noproxy",
                        "*",
                        "--fail-with-body",
                        "-H",
                        "Authorization: Bearer " + token,
                        "-X",
                        method,
                        "-H",
                        "Content-Type: application/json",
                        "-d",
                        body.replace('\'', '"'),
                        "http://127.0.0.1:7070" + path)
                .orFail();
    }

    String get(String path) {
        return send("GET", path, "");
    }

    /** The output of a script in the container whose parameter {@code label} is this. */
    String in(String label, String script) {
        return engine.attempt(
                        "exec",
                        engine.docker("ps", "-q", "-f", "label=" + label).strip(),
                        "timeout",
                        "20",
                        "sh",
                        "-c",
                        "exec 2>&1; " + script)
                .out();
    }

    /** Waits for a text with {@code expected} in it. */
    void await(String expected, Supplier<String> probe) {
        try {
            Commands.await(expected, SOON, () -> {
                Pause.unlessInterrupted(Duration.ofMillis(300)); // each probe starts programs
                return probe.get().contains(expected) ? true : null;
            });
        } catch (AssertionError e) {
            String logs = "tail -n 40 \"$0\"/slipway/logs/slipway.log; find \"$0\" -name stderr -exec tail -n 3 {} +;"
                    + " export DOCKER_HOST=unix://$1; docker logs $(docker ps -aqf name=gateway) 2>&1";
            throw new AssertionError(
                    run("sh", "-c", logs, home.toString(), engine.socket().toString())
                                    .out() + "\nexpected '" + expected + "' in: " + probe.get(),
                    e);
        }
    }

    @Override
    public void close() {
        engine.close();
        host.close();
    }
}
