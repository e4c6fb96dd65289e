package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A local git repository with the sample service. */
record SampleRepository(Path folder) {
    private static final String WORDS = "src/main/resources/greeting.properties";

    /** Creates it from the sample that comes with Slipway. Returns the first commit. */
    String create(Path sample) {
        if (!Files.isDirectory(sample)) {
            throw new CommandException("the sample service is not at " + sample + "; is this distribution complete?");
        }
        try {
            FileTree.delete(folder);
            try (Stream<Path> files = Files.walk(sample)) {
                for (Path file : files.toList()) {
                    Path target = folder.resolve(sample.relativize(file).toString());
                    if (Files.isDirectory(file)) {
                        Files.createDirectories(target);
                    } else {
                        Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
                    }
                }
            }
            label(folder.resolve("app.json"));
        } catch (IOException e) {
            throw new CommandException("cannot copy the sample service to " + folder + ": " + e + ".");
        }
        git("init", "-q");
        return commit("Greet");
    }

    /** Adds the demo's label to the app's definition, which is a template and not valid JSON yet. */
    private static void label(Path definition) throws IOException {
        String text = Files.readString(definition);
        String labelled = text.replaceFirst(
                "\"labels\": \\{", "$0\n    \"" + DemoLabel.LABEL + "\": \"" + DemoLabel.CI.value() + "\",");
        if (labelled.equals(text)) {
            throw new IOException(definition + " has no labels");
        }
        Files.writeString(definition, labelled);
    }

    /**
     * Changes the greeting of the service and returns the new commit.
     *
     * @param words a line of a properties file
     */
    String change(String words, String message) {
        try {
            Files.writeString(folder.resolve(WORDS), words + "\n");
        } catch (IOException e) {
            throw new CommandException("cannot change " + folder.resolve(WORDS) + ": " + e + ".");
        }
        return commit(message);
    }

    private String commit(String message) {
        git("add", ".");
        git("commit", "-q", "-m", message);
        return git("rev-parse", "HEAD").strip();
    }

    private String git(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("git", "-c", "user.name=demo", "-c", "user.email=demo@localhost"));
        command.addAll(Arrays.asList(arguments));
        try {
            Subprocess.Result git =
                    Subprocess.of(command).directory(folder).mergeErrors().run();
            if (!git.ok()) {
                throw new CommandException("'" + String.join(" ", command) + "' failed in " + folder + ": "
                        + git.output().strip());
            }
            return git.output();
        } catch (InterruptedIOException e) {
            throw new CommandException("interrupted while running git");
        } catch (IOException e) {
            throw new CommandException(
                    "cannot run git: " + e.getMessage() + ". Install it, for example with 'apt-get install git'.");
        }
    }
}
