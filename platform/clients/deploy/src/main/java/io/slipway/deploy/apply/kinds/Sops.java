package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import io.slipway.runtime.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        try {
            Subprocess.Result result = Subprocess.of(Stream.concat(Stream.of(program.toString()), arguments.stream())
                            .toList())
                    .environment(variables -> variables.putAll(caller.environment()))
                    .input(input)
                    .run();
            if (!result.ok()) {
                String said = result.errors().replaceAll("[\\s|]+", " ").strip();
                throw DeployException.invalid(
                        said.startsWith("Failed to get the data key")
                                ? "sops has no key for the file; set SOPS_AGE_KEY_FILE, or what its other keys need"
                                : "sops has failed: " + said);
            }
            return result.output();
        } catch (IOException e) {
            throw DeployException.invalid("cannot run " + program + ": " + e.getMessage());
        }
    }
}
