package io.slipway.cli.compose;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.ImageFacts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The user's container engine. Its own program is used, since that knows the user's contexts, logins and builders. */
record LocalEngine(Context context) {
    private static final int TAG_DIGITS = 12;

    /**
     * Builds an image. Its tag is its content, so an unchanged build gives an unchanged definition.
     *
     * @param registry where to push it; empty if the agents use this engine
     */
    ImageFacts build(Build build, Optional<String> registry) {
        if (program().isEmpty()) {
            throw build.place().wrong("'build' needs the program docker or podman; install one, or give only 'image'");
        }
        context.terminal().note("building " + build.repository());
        String id = imageId(build);
        String name = registry.orElse("localhost") + "/" + build.repository() + ":" + id.substring(0, TAG_DIGITS);
        require(build, List.of("tag", id, name), "", "the image cannot be named " + name);
        registry.ifPresent(any -> require(
                build,
                List.of("push", name),
                "",
                name + " cannot be pushed. A registry with users needs"
                        + " 'docker login', and one without TLS must be in the engine's insecure-registries"));
        return inspect(name).orElse(new ImageFacts(name, build.ports()));
    }

    private String imageId(Build build) {
        try {
            Path file = Files.createTempFile("slipway-image", "");
            try {
                List<String> command =
                        new ArrayList<>(List.of("build", "--iidfile=" + file, "--tag=localhost/" + build.repository()));
                build.tags().forEach(tag -> command.add("--tag=" + tag));
                command.addAll(build.arguments());
                require(build, command, build.input(), "the build failed");
                return Files.readString(file).strip().replace("sha256:", "");
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new CommandException("cannot learn the id of the built image: " + e + ".");
        }
    }

    /** What the engine knows about an image. It is pulled if need be, so that each deployment gets the same answer. */
    ImageFacts pulled(String name) {
        return inspect(name)
                .or(() -> {
                    context.terminal().note("pulling " + name);
                    return run(List.of("pull", "--quiet", name), "", Map.of(), line -> {})
                            ? inspect(name)
                            : Optional.empty();
                })
                .orElseGet(() -> ImageFacts.byName(name));
    }

    /** Empty if the engine does not have it. */
    Optional<ImageFacts> inspect(String name) {
        List<String> lines = new ArrayList<>();
        boolean found = run(List.of("image", "inspect", "--format={{json .Config}}", name), "", Map.of(), lines::add);
        return lines.stream()
                .filter(line -> found && line.startsWith("{"))
                .findFirst()
                .map(Json::parse)
                .map(config -> new ImageFacts(
                        name,
                        Stream.concat(
                                        config.get("ExposedPorts").fields().keySet().stream(),
                                        ImageFacts.byName(name).ports().stream())
                                .toList(),
                        config.at("Healthcheck", "Test").texts(),
                        Stream.concat(
                                        config.get("Volumes").fields().keySet().stream(),
                                        ImageFacts.byName(name).dataFolders().stream())
                                .filter(folder -> !folder.matches("(/var)?/(tmp|run|log|cache)(/.*)?"))
                                .toList()));
    }

    private void require(Build build, List<String> arguments, String input, String otherwise) {
        if (!run(
                arguments,
                input,
                build.environment(),
                line -> context.terminal().note("  " + line))) {
            throw new CommandException(build.place() + ": " + otherwise + "; nothing was deployed.");
        }
    }

    private Optional<Path> program() {
        return Stream.of("docker", "podman")
                .flatMap(name -> Stream.of(
                                context.environment().getOrDefault("PATH", "").split(File.pathSeparator))
                        .filter(folder -> !folder.isEmpty())
                        .map(folder -> Path.of(folder, name)))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private boolean run(List<String> arguments, String input, Map<String, String> variables, Consumer<String> output) {
        Optional<Path> program = program();
        if (program.isEmpty()) {
            return false;
        }
        ProcessBuilder builder =
                new ProcessBuilder(Stream.concat(Stream.of(program.get().toString()), arguments.stream())
                        .toList());
        builder.environment().put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1"); // they have the time, and so change the id
        builder.environment().putAll(context.environment());
        builder.environment().putAll(variables);
        try {
            Process process = builder.redirectErrorStream(true).start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
                out.lines().forEach(output);
            }
            return process.onExit().join().exitValue() == 0;
        } catch (IOException e) {
            throw new CommandException("cannot run " + program.get() + ": " + e.getMessage() + ".");
        }
    }
}
