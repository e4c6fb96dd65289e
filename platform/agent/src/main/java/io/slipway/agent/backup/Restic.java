package io.slipway.agent.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The steps of backups and restores in one repository, for restic 0.14 and later. Every method blocks. */
record Restic(ResticShell shell) {
    private static final boolean LINUX = System.getProperty("os.name").equals("Linux");
    private static final Duration LIST_LIMIT = Duration.ofMinutes(3);
    private static final int INCOMPLETE = 3;
    private static final Pattern NO_REPOSITORY =
            Pattern.compile("config file:.*(no such file|key does not exist)|repository does not exist");

    /** How restic names wrong or missing bytes. Its exit code is the same for a location that does not answer. */
    private static final Pattern DAMAGE = Pattern.compile("ID does not match|ciphertext verification failed"
            + "|invalid data returned|pack \\w+:? (does not exist|unexpected file size|contains \\d+ errors)"
            + "|not found in (index|repository)|no key found|is damaged: ");

    /** Prints those of the paths that are missing, or have a symbolic link in them. */
    private static final String MISSING = """
        for path; do
          at=./$path
          while [ "$at" != . ] && [ -e "$at" ] && [ ! -L "$at" ]; do at=${at%/*}; done
          [ "$at" = . ] || printf '%s\\n' "$path"
        done
        """;

    /**
     * With the snapshot, and the owner and mode of the volume's own folder, which restic does not save. Restic 0.14
     * fills the holes of sparse files, so they are dug again.
     */
    private static final String RESTORE = """
        sparse=$(restic restore --help | grep -o -e --sparse | head -n 1)
        [ -z "$1" ] || restic restore --no-lock --verify $sparse --target . "$1" || exit
        [ -n "$sparse" ] || find . -type f -size +64k -exec sh -c '
          for file; do time=$(stat -c %y "$file") && fallocate -d "$file" && touch -m -d "$time" "$file"; done
          ' sh {} + 2>/dev/null
        find . \\( -type b -o -type c \\) -delete
        chmod "${2##*:}" . || exit
        [ "$(id -u)" != 0 ] || chown "${2%:*}" .
        """;

    /** @param consistent whether all files were read, and none has changed from the start to the end */
    record Pass(String id, long bytes, boolean consistent, String errors) {}

    private record Summary(
            @JsonProperty("snapshot_id") String id,
            @JsonProperty("total_bytes_processed") long bytes) {}

    /** Returns all snapshots without writing anything; empty if there is no repository. */
    Optional<List<ResticSnapshot>> snapshots() throws IOException {
        ResticShell.Result result = TimeLimit.of(
                LIST_LIMIT,
                shell::refusal,
                () -> "the location of the backups does not answer" + shell.lastError(),
                () -> shell.restic(List.of("snapshots", "--no-lock", "--json")));
        if (result.code() != 0 && NO_REPOSITORY.matcher(result.errors()).find()) {
            return Optional.empty();
        }
        return Optional.of(List.of(read(result.orFail(), "[", ResticSnapshot[].class)));
    }

    private static <T> T read(String out, String mark, Class<T> type) throws IOException {
        String line = out.lines()
                .filter(one -> one.contains(mark))
                .findFirst()
                .orElseThrow(() -> new IOException("restic has printed no result"));
        return JsonCodec.PLAIN.read(line.getBytes(StandardCharsets.UTF_8), type);
    }

    /**
     * Reads all data past the cache, and returns the damage. It takes no lock, so that it writes nothing.
     *
     * @throws IOException if it fails without a sign of damage
     */
    Optional<String> readBack() throws IOException {
        ResticShell.Result result = shell.restic(List.of("check", "--read-data", "--no-lock", "--no-cache"));
        Optional<String> damage = (result.errors() + result.out())
                .lines()
                .filter(line -> result.code() != 0 && DAMAGE.matcher(line).find())
                .findFirst();
        if (damage.isEmpty() && !NO_REPOSITORY.matcher(result.errors()).find()) {
            result.orFail();
        }
        return damage.map(line -> "restic: " + ResticShell.inOneLine(line));
    }

    void create() throws IOException {
        shell.restic(List.of("init")).orFail();
    }

    List<String> missing(Selection files) throws IOException {
        return files.only().isEmpty()
                ? List.of()
                : shell.run(files.folder(), MISSING, files.only())
                        .orFail()
                        .lines()
                        .toList();
    }

    /** Saves the files that differ from those of the parent, and compares inodes, sizes and times around that. */
    Pass pass(Selection files, Optional<String> parent) throws IOException {
        List<String> options = new ArrayList<>(files.resticOptions());
        options.add(parent.map(id -> "--parent=" + id).orElse("--force"));
        String script = passScript(
                ShellQuote.always(files.findArguments()),
                LINUX ? "-printf '%i %s %C@\\n'" : "-exec stat -f '%i %z %Fc' {} +",
                ShellQuote.always(files.parents()),
                LINUX ? "stat -c %u:%g:%a" : "stat -f %u:%g:%Lp");
        ResticShell.Result result = shell.run(files.folder(), script, options);
        Summary summary =
                read(result.code() == INCOMPLETE ? result.out() : result.orFail(), "\"summary\"", Summary.class);
        return new Pass(
                summary.id(),
                summary.bytes(),
                result.code() == 0 && shell.sawNoChange(),
                result.code() == 0 ? "" : result.errors().lines().findFirst().orElse(""));
    }

    /** With the paths and the action for find, the folders above them, and the command for the owner and mode. */
    private static String passScript(String paths, String action, String parents, String stat) {
        return """
        look() { find %1$s %2$s && for above in %3$s; do find "$above" -prune %2$s; done; }
        look >"$scratch/before" 2>/dev/null || echo unreadable >>"$scratch/before"
        set -- backup --json --host slipway --tag slipway --tag "root=$(%4$s .)" "$@"
        restic "$@" .
        code=$?
        if [ $code = 1 ] && grep -q 'snapshot is empty' "$scratch/errors" &&
            ! grep -q '"error"' "$scratch/errors"; then
          echo | restic "$@" --tag empty --stdin
          code=$?
        fi
        look >"$scratch/after" 2>/dev/null
        exit $code
        """.formatted(paths, action, parents, stat);
    }

    /** Makes a pass a backup. */
    void markGood(Pass pass, long number) throws IOException {
        String tags = ResticSnapshot.GOOD + ",number=" + number + ",bytes=" + pass.bytes();
        ResticShell.Result result = shell.restic(List.of("tag", "--add", tags, pass.id()));
        result.orFail();
        if (result.errors().toLowerCase(Locale.ROOT).contains("ignoring")) { // its exit code is 0 then
            throw new IOException(
                    "restic cannot mark the snapshot: " + result.errors().strip());
        }
    }

    /** Deletes snapshots, and the data that no other one needs. */
    void forget(List<String> ids) throws IOException {
        if (!ids.isEmpty()) {
            shell.restic(Stream.concat(Stream.of("forget", "--prune"), ids.stream())
                            .toList())
                    .orFail();
        }
    }

    /** Fills an empty folder, and reads all files again to compare their checksums. */
    void restore(ResticSnapshot snapshot, Path folder) throws IOException {
        String id = snapshot.tags().contains(ResticSnapshot.EMPTY) ? "" : snapshot.id();
        String root = snapshot.value("root")
                .filter(text -> text.matches("\\d+:\\d+:[0-7]+"))
                .orElse("0:0:755");
        shell.run(folder, RESTORE, List.of(id, root)).orFail();
    }

    /** Writes mapped files to the disk, because only the first change of a page after that sets the file's time. */
    void flush(Path folder) throws IOException {
        shell.run(folder, LINUX ? "sync -f ." : "sync", List.of()).orFail();
    }
}
