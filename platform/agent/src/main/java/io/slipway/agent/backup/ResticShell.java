package io.slipway.agent.backup;

import io.slipway.agent.staging.FileTools;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs shell scripts in which the function {@code restic} works on one repository. The secrets are in a private file
 * until this is closed, and never in a command line. Every method blocks; an interrupt ends it.
 */
final class ResticShell implements AutoCloseable {
    private static final int MESSAGE_MAX = 500;
    private static final String INHERITED = "(?i)(https?|no)_proxy|AWS_\\w+";

    /** How S3 services refuse a key. restic 0.14 ends then; later versions try again for 15 minutes. */
    private static final Pattern REFUSED_KEY = Pattern.compile("(?i)access denied|access key id you provided"
            + "|signature we calculated|token (has expired|is malformed|included in the request is invalid)");

    /** The output goes to files, because a thread that reads from a pipe cannot be interrupted. */
    private static final String START = """
        scratch=$0
        exec </dev/null >"$scratch/out" 2>"$scratch/errors"
        . "$scratch/settings"
        """;

    private final FileTools tools;
    private final Path scratch;

    /**
     * What restic needs of this machine.
     *
     * @param work a private folder, for its cache and for temporary files
     */
    record Machine(Path program, Path work, Map<String, String> environment) {}

    /** How a script has ended. */
    record Result(int code, String out, String errors) {
        String orFail() throws IOException {
            if (code != 0) {
                throw new IOException(
                        keyRefusal(errors).orElseGet(() -> "restic has ended with " + code + ": " + inOneLine(errors)));
            }
            return out;
        }
    }

    static String inOneLine(String errors) {
        String text = errors.strip().replaceAll("\\s*\\R\\s*", "; ");
        return text.substring(0, Math.min(text.length(), MESSAGE_MAX));
    }

    private static Optional<String> keyRefusal(String errors) {
        return errors.lines()
                .filter(REFUSED_KEY.asPredicate())
                .findFirst()
                .map(line -> "the location of the backups refuses the S3 key (restic: " + inOneLine(line)
                        + "); check its rights, or set another with"
                        + " 'slipway backup schedule --s3-credentials-file FILE'");
    }

    /** Since restic 0.18, {@code --json} also wraps the last message. */
    private static String unwrapped(String line) {
        try {
            return line.contains("\"exit_error\"")
                    ? Json.parse(line).path("message").asText(line)
                    : line;
        } catch (JsonException e) {
            return line;
        }
    }

    /** @param asRoot runs the scripts if the agent's own user cannot read or create the files of the volume */
    ResticShell(Machine machine, BackupCalls.Repository repository, Optional<FileTools> asRoot) throws IOException {
        Path cache = Files.createDirectories(machine.work().resolve("cache"));
        List<Path> written = new ArrayList<>(List.of(machine.work()));
        List<String> handedBack = new ArrayList<>(List.of(cache.toString()));
        if (repository.location().isFolder()) {
            written.add(Path.of(repository.location().address()));
            handedBack.add(repository.url());
        }
        this.tools = asRoot.map(root -> root.connected(written, List.of(machine.program())))
                .orElse(FileTools.own());
        this.scratch =
                Files.createTempDirectory(Files.createDirectories(machine.work().resolve("scratch")), "");
        for (String name : List.of("out", "errors", "before", "after")) {
            Files.createFile(scratch.resolve(name));
        }
        String handBack = "chown -fR --from=0 --reference=\"$scratch\" " + ShellQuote.always(handedBack);
        Files.writeString(
                scratch.resolve("settings"),
                variables(machine, repository)
                        + function(machine, repository.location(), cache)
                        + (asRoot.isPresent() ? "trap " + ShellQuote.always(handBack) + " EXIT\n" : ""));
    }

    private String variables(Machine machine, BackupCalls.Repository repository) {
        Map<String, String> all = new TreeMap<>(machine.environment());
        all.keySet().removeIf(name -> !name.matches(INHERITED));
        all.put("RESTIC_REPOSITORY", repository.url());
        all.put("RESTIC_PASSWORD", repository.password());
        all.put("TMPDIR", scratch.toString());
        List<String> lines = repository.location().credentials().lines().toList();
        if (!lines.isEmpty()) {
            String[] key = lines.get(0).split(":", 2);
            all.put("AWS_ACCESS_KEY_ID", key[0]);
            all.put("AWS_SECRET_ACCESS_KEY", key[1]);
            all.put("AWS_SESSION_TOKEN", lines.size() > 1 ? lines.get(1) : "");
        }
        StringBuilder text =
                new StringBuilder("unset RESTIC_PASSWORD_FILE RESTIC_PASSWORD_COMMAND RESTIC_REPOSITORY_FILE\n");
        all.forEach((name, value) -> text.append("export " + name + "=" + ShellQuote.always(value) + "\n"));
        return text.toString();
    }

    private String function(Machine machine, BackupCalls.Location location, Path cache) throws IOException {
        List<String> words = new ArrayList<>(
                List.of(machine.program().toString(), "--quiet", "--cleanup-cache", "--cache-dir=" + cache));
        if (!location.isFolder()) {
            words.addAll(List.of("--option=s3.region=" + location.region(), "--option=s3.bucket-lookup=path"));
        }
        if (!location.authorities().isEmpty()) {
            words.add("--cacert=" + Files.writeString(scratch.resolve("authorities.pem"), location.authorities()));
        }
        return "restic() { " + ShellQuote.always(words) + " \"$@\"; }\n";
    }

    /** Runs restic alone. */
    Result restic(List<String> arguments) throws IOException {
        return run(scratch, "restic \"$@\"", arguments);
    }

    /** Runs a script in a folder. If a lock is in the way, it removes stale locks and tries once more. */
    Result run(Path folder, String script, List<String> arguments) throws IOException {
        Result result = once(folder, script, arguments);
        if (result.code() != 0 && result.errors().contains("already locked")) {
            once(scratch, "restic unlock", List.of()).orFail();
            return once(folder, script, arguments);
        }
        return result;
    }

    private Result once(Path folder, String script, List<String> arguments) throws IOException {
        String enter = "cd " + ShellQuote.always(folder.toString()) + " || exit 1\nexport PWD\n";
        List<String> command = new ArrayList<>(List.of("sh", "-c", START + enter + script, scratch.toString()));
        command.addAll(arguments);
        FileTools.Exit exit = tools.read(folder, command, OutputStream.nullOutputStream());
        return new Result(exit.code(), text("out"), exit.errors() + errors());
    }

    private String errors() throws IOException {
        return text("errors").lines().map(line -> unwrapped(line) + "\n").collect(Collectors.joining());
    }

    private String errorsSoFar() {
        try {
            return errors();
        } catch (IOException e) {
            return ""; // it was closed meanwhile
        }
    }

    /** Why the running script cannot succeed, if its S3 key is refused. Any thread. */
    Optional<String> refusal() {
        return keyRefusal(errorsSoFar());
    }

    /** The last complaint of the running script, as an addition to a message. Any thread. */
    String lastError() {
        return errorsSoFar()
                .lines()
                .reduce((earlier, later) -> later)
                .map(line -> " (restic: " + inOneLine(line) + ")")
                .orElse("");
    }

    private String text(String name) throws IOException {
        try (InputStream in = Files.newInputStream(scratch.resolve(name))) {
            return new String(in.readNBytes(16 << 20), StandardCharsets.UTF_8);
        }
    }

    /** Returns whether a script has written the same to {@code $scratch/before} and {@code $scratch/after}. */
    boolean sawNoChange() throws IOException {
        return Files.mismatch(scratch.resolve("before"), scratch.resolve("after")) < 0;
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(scratch);
    }
}
