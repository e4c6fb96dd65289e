package io.slipway.agent.container.process;

import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The files with which a supervisor and the agent communicate, also after a restart of the agent. {@code supervisor.sh}
 * lists them.
 *
 * @param folder only the agent's user has access to it
 */
record SupervisorFiles(Path folder) {
    private static final String SPACE_FOR_EXIT_CODE = " ".repeat(15) + "\n";

    /** The task's first process and its supervisor, each by its id and start time, and the boot they belong to. */
    record TaskProcess(long task, String taskStart, long supervisor, String supervisorStart, String bootId) {}

    /** The supervisor's settings. */
    record Settings(
            Path sandbox,
            long logBytes,
            int logFiles,
            String joinFiles,
            String asUser,
            @Nullable Path setsid,
            boolean secrets,
            boolean terminal) {}

    /** Writes the files that the supervisor reads. It may start after this. */
    void prepare(Settings settings, Map<String, String> environment) throws IOException {

        Files.writeString(folder.resolve("environment"), ShellText.exports(environment));
        write(settings);
    }

    /** Removes what an ended supervisor has written. The variables stay, and with them a Java that was fetched. */
    void prepareAgain(Settings settings) throws IOException {
        for (String name : List.of("process", "exit", "abandoned")) {
            Files.deleteIfExists(folder.resolve(name));
        }
        try (DirectoryStream<Path> pipes = Files.newDirectoryStream(folder, SupervisorFiles::isPipe)) {
            for (Path pipe : pipes) {
                Files.delete(pipe);
            }
        }
        write(settings);
    }

    private static boolean isPipe(Path path) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class).isOther();
        } catch (NoSuchFileException e) {
            return false; // a report is being saved
        }
    }

    private void write(Settings settings) throws IOException {
        Files.writeString(folder.resolve("exit.new"), SPACE_FOR_EXIT_CODE);
        Files.writeString(
                folder.resolve("settings"),
                "sandbox=" + ShellQuote.always(settings.sandbox().toString()) + "\nlog_bytes=" + settings.logBytes()
                        + "\nlog_files=" + settings.logFiles() + "\ncgroups="
                        + ShellQuote.always(settings.joinFiles()) + "\nas_user=" + ShellQuote.always(settings.asUser())
                        + "\nnew_session="
                        + ShellQuote.always(
                                settings.setsid() == null
                                        ? ""
                                        : settings.setsid().toString()) + "\nsecrets="
                        + (settings.secrets() ? "yes" : "") + "\nterminal=" + (settings.terminal() ? "yes" : "")
                        + "\n");
    }

    /** Keeps other users from reading what the task writes to shared folders, such as {@code /tmp}. */
    void closeNewFilesToOthers() throws IOException {
        Files.writeString(folder.resolve("environment"), "umask 027\n", StandardOpenOption.APPEND);
    }

    /** Makes the task a borrower. */
    void markBorrower() throws IOException {
        Files.writeString(folder.resolve("borrower"), "");
    }

    /** The input of the task's terminal; it only exists if the task has one. */
    Path keys() {
        return folder.resolve("in");
    }

    /** Whether a launch was started. */
    boolean prepared() {
        return Files.exists(folder.resolve("settings"));
    }

    /** When the launch was started. */
    Instant started() throws IOException {
        return Files.getLastModifiedTime(folder.resolve("settings")).toInstant();
    }

    /** Makes a supervisor that has not started its task yet give up. */
    void abandon() throws IOException {
        Files.writeString(folder.resolve("abandoned"), "");
    }

    /** The task's process; empty before it was started. */
    Optional<TaskProcess> taskProcess() throws IOException {
        Optional<String> text = read("process");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        String[] fields = text.get().trim().split(" ");
        if (fields.length != 5) {
            throw new IOException(
                    "the record " + folder.resolve("process") + " has '" + text.get() + "'; expected five fields");
        }
        try {
            return Optional.of(new TaskProcess(
                    Long.parseLong(fields[0]), fields[1], Long.parseLong(fields[2]), fields[3], fields[4]));
        } catch (NumberFormatException e) {
            throw new IOException(
                    "the record " + folder.resolve("process") + " has '" + text.get() + "'; expected process ids", e);
        }
    }

    /** The task's exit code; empty while it is not known. */
    Optional<Integer> exitCode() throws IOException {
        Optional<String> text = read("exit");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        String first = text.get().lines().findFirst().orElse("").trim();
        try {
            return Optional.of(Integer.parseInt(first));
        } catch (NumberFormatException e) {
            throw new IOException(
                    "the record " + folder.resolve("exit") + " has '" + first + "'; expected an exit code", e);
        }
    }

    private Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(Files.readString(folder.resolve(name)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }
}
