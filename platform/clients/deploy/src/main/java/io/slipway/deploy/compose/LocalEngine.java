package io.slipway.deploy.compose;

import io.slipway.client.json.Json;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.ImageFacts;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.process.Subprocess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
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
record LocalEngine(Caller caller) {
    private static final int TAG_DIGITS = 12;

    /**
     * Builds an image. Its tag is its content, so an unchanged build gives an unchanged definition.
     *
     * @param registry where to push it; empty if the agents use this engine
     * @param platform that of the nodes, if the engine would build for another
     */
    ImageFacts build(Build build, Optional<String> registry, Optional<String> platform) {
        if (program().isEmpty()) {
            throw build.place().wrong("'build' needs the program docker or podman; install one, or give only 'image'");
        }
        caller.note("building " + build.repository()
                + platform.map(one -> " for the nodes' " + one).orElse(""));
        // The id that a build reports is not one of containerd's store, and a build beside this one moves shared tags.
        String own =
                "localhost/" + build.repository() + ":building-" + Ids.secure().uuid();
        buildAs(own, build, platform);
        String name = nameByContent(own, build, registry.orElse("localhost"));
        registry.ifPresent(any -> require(
                build,
                List.of("push", name),
                "",
                name + " cannot be pushed. A registry with users needs"
                        + " 'docker login', and one without TLS must be in the engine's insecure-registries"));
        return inspect(name).orElse(new ImageFacts(name, build.ports()));
    }

    private void buildAs(String name, Build build, Optional<String> platform) {
        List<String> command =
                new ArrayList<>(List.of("build", "--tag=" + name, "--tag=localhost/" + build.repository()));
        build.tags().forEach(tag -> command.add("--tag=" + tag));
        platform.ifPresent(one -> command.add("--platform=" + one));
        command.addAll(build.arguments());
        String hint = platform.map(one -> ". For " + one + ", RUN needs an emulator or a builder of that kind, and"
                        + " 'platform' chooses another")
                .orElse("");
        require(build, command, build.input(), "the build failed" + hint);
    }

    private String nameByContent(String built, Build build, String registry) {
        try {
            String id = answer("(sha256:)?[0-9a-f]{64}", "image", "inspect", "--format={{.Id}}", built)
                    .orElseThrow(() -> new DeployException(build.place() + ": the builder has not put the image into"
                            + " the engine; select one with the driver 'docker' from 'docker buildx ls'."));
            String name = registry + "/" + build.repository() + ":"
                    + id.replace("sha256:", "").substring(0, TAG_DIGITS);
            require(build, List.of("tag", built, name), "", "the image cannot be named " + name);
            return name;
        } finally {
            run(List.of("rmi", built), "", Map.of(), line -> {});
        }
    }

    /** What it builds for by default, such as {@code linux/arm64}. */
    Optional<String> platform() {
        return answer("\\w+/\\w+", "version", "--format={{.Server.Os}}/{{.Server.Arch}}")
                .or(() -> answer("\\w+/\\w+", "info", "--format={{.Host.OS}}/{{.Host.Arch}}")); // Podman
    }

    /** The first line of this form, among the warnings of a command that succeeds. */
    private Optional<String> answer(String pattern, String... arguments) {
        List<String> lines = new ArrayList<>();
        boolean succeeded = run(List.of(arguments), "", Map.of(), lines::add);
        return lines.stream().filter(line -> succeeded && line.matches(pattern)).findFirst();
    }

    /** What the engine knows about an image. It is pulled if need be, so that each deployment gets the same answer. */
    ImageFacts pulled(String name) {
        return inspect(name)
                .or(() -> {
                    caller.note("pulling " + name);
                    return run(List.of("pull", "--quiet", name), "", Map.of(), line -> {})
                            ? inspect(name)
                            : Optional.empty();
                })
                .orElseGet(() -> ImageFacts.byName(name));
    }

    /** Empty if the engine does not have it. */
    Optional<ImageFacts> inspect(String name) {
        return answer("(?s)\\{.*", "image", "inspect", "--format={{json .Config}}", name)
                .map(Json::parse)
                .map(config -> new ImageFacts(
                                name,
                                Stream.concat(
                                                config.get("ExposedPorts").fields().keySet().stream(),
                                                ImageFacts.byName(name).ports().stream())
                                        .toList(),
                                config.at("Healthcheck", "Test").texts(),
                                List.of())
                        .withVolumes(config.get("Volumes").fields().keySet()));
    }

    private void require(Build build, List<String> arguments, String input, String otherwise) {
        if (!run(arguments, input, build.environment(), line -> caller.note("  " + line))) {
            throw new DeployException(build.place() + ": " + otherwise + "; nothing was deployed.");
        }
    }

    private Optional<Path> program() {
        return Stream.of("docker", "podman")
                .flatMap(name -> Stream.of(
                                caller.environment().getOrDefault("PATH", "").split(File.pathSeparator))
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
        try {
            return Subprocess.of(Stream.concat(Stream.of(program.get().toString()), arguments.stream())
                            .toList())
                    .environment(all -> {
                        all.put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1"); // they have the time, and so change the id
                        all.putAll(caller.environment());
                        all.putAll(variables);
                    })
                    .input(input)
                    .mergeErrors()
                    .run(out -> new BufferedReader(new InputStreamReader(out, StandardCharsets.UTF_8))
                            .lines()
                            .forEach(output))
                    .ok();
        } catch (IOException e) {
            throw new DeployException("cannot run " + program.get() + ": " + e.getMessage() + ".");
        }
    }
}
