package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.runtime.loop.Blocking;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the program sops. Values only pass through pipes. */
public final class Sops {
    private final Caller caller;
    private final Map<Path, Json> decrypted = new HashMap<>();

    public Sops(Caller caller) {
        this.caller = caller;
    }

    /** All values of a file. Throws a {@link DeployException} if it cannot be decrypted. */
    Json decrypt(Path file) {
        return decrypted.computeIfAbsent(
                file,
                any -> Json.parse(run(
                        List.of(
                                "--decrypt",
                                "--output-type",
                                "json",
                                file.toAbsolutePath().toString()),
                        "")));
    }

    /** YAML with these values, encrypted for the recipients of age. By default sops would spare some by their names. */
    public String encrypt(Json values, List<String> recipients) {
        return run(
                List.of(
                        "--config=/dev/null",
                        "--encrypt",
                        "--age=" + String.join(",", recipients),
                        "--input-type=json",
                        "--output-type=yaml",
                        "--encrypted-regex=.*",
                        "/dev/stdin"),
                values.toString());
    }

    private String run(List<String> arguments, String input) {
        Path program = Stream.of(caller.environment().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "sops"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> DeployException.invalid("the program sops is not on the PATH; install it"));
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(program.toString()), arguments.stream()).toList());
        builder.environment().putAll(caller.environment());
        try {
            Process process = builder.start();
            CompletableFuture<String> errors = CompletableFuture.supplyAsync(
                    () -> process.errorReader(StandardCharsets.UTF_8).lines().collect(Collectors.joining(" ")),
                    Blocking.THREADS);
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                String said = errors.join().replaceAll("[\\s|]+", " ").strip();
                throw DeployException.invalid(
                        said.startsWith("Failed to get the data key")
                                ? "sops has no key for the file; set SOPS_AGE_KEY_FILE, or what its other keys need"
                                : "sops has failed: " + said);
            }
            return output;
        } catch (IOException e) {
            throw DeployException.invalid("cannot run " + program + ": " + e.getMessage());
        }
    }
}
