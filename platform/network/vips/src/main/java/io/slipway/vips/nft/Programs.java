package io.slipway.vips.nft;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the programs that change the kernel's rules. */
@FunctionalInterface
public interface Programs {
    /** Those of this machine. Users other than root often lack their folders in the PATH. */
    Programs SYSTEM = Programs::onThisMachine;

    /**
     * Returns its output.
     *
     * @throws IOException with that output, if it fails
     */
    String run(String input, String... command) throws IOException;

    private static String onThisMachine(String input, String... command) throws IOException {
        List<String> words = new ArrayList<>(List.of(command));
        Stream.of("/usr/sbin", "/sbin")
                .map(folder -> Path.of(folder, command[0]))
                .filter(Files::isExecutable)
                .findFirst()
                .ifPresent(program -> words.set(0, program.toString()));
        Subprocess.Result result = Subprocess.of(words)
                .input(input)
                .mergeErrors()
                .timeout(Duration.ofMinutes(1))
                .run();
        if (!result.ok()) {
            throw new IOException(
                    command[0] + ": " + result.output().lines().findFirst().orElse("exit code " + result.exitCode()));
        }
        return result.output();
    }
}
