package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.Result;
import io.slipway.runtime.text.ShellQuote;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a restore does on one host. Every method throws {@link HostException} if it fails. */
public record RestoreSteps(Host host, Duration timeout) {
    /**
     * What is left of a cluster on a host.
     *
     * @param cluster the id of the installed cluster; empty for none
     * @param token of the restore that has written the master's log; empty for none
     * @param hasLog whether a master has state here
     * @param active whether a master runs
     * @param hasAgent whether an agent here was ever registered
     * @param epoch the highest that its agent has served
     */
    public record Remains(String cluster, String token, boolean hasLog, boolean active, boolean hasAgent, long epoch) {}

    /** Changes nothing. */
    public Remains survey() {
        Map<String, String> values = run(
                        "looking for the masters' state", scripts().reading(call("survey")))
                .lines()
                .map(line -> line.split("=", 2))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (one, other) -> other));
        return new Remains(
                values.getOrDefault("cluster", ""),
                values.getOrDefault("token", ""),
                values.containsKey("log"),
                values.containsKey("active"),
                values.containsKey("agent"),
                Optional.ofNullable(values.get("epoch"))
                        .filter(text -> text.matches("\\d{1,9}"))
                        .map(Long::parseLong)
                        .orElse(0L));
    }

    /** Whether this host can connect to a port of another one. */
    public boolean reaches(String address, int port) {
        return !run("asking " + address, scripts().plain(call("listens", address, String.valueOf(port))))
                .isBlank();
    }

    /** Stops and disables the master, and moves its log into the folder {@code before-TOKEN} of its home. */
    public void setAside(String token) {
        run("setting aside the log of the master", scripts().changing(call("set_aside", token)));
    }

    /** Writes the master's log from a plain backup, with the program of {@code release}. */
    public void restore(byte[] backup, String token, String release, String javaHome, List<String> options) {
        Result sent = host.send(scripts().plain(call("receive_backup")), new ByteArrayInputStream(backup), timeout);
        if (!sent.ok()) {
            throw HostSteps.failed("sending the backup", sent);
        }
        String[] words = Stream.concat(Stream.of("restore_backup", token, release, javaHome), options.stream())
                .toArray(String[]::new);
        run("restoring the backup", scripts().changing(call(words)));
    }

    /** What the restored master found on the agents; empty while it waits for them. */
    public List<String> report() {
        return run("reading the report of the restore", scripts().plain(call("restore_report")))
                .lines()
                .toList();
    }

    /** Creates a folder in which the master can write backups, unless it exists. */
    public void makeBackupFolder(String path) {
        run("creating " + path, scripts().changing(call("backup_folder", path)));
    }

    /** The type of the file system that has a backup; empty if this host lacks the file. */
    public String fileSystemOf(String backup) {
        return run("looking for " + backup, scripts().plain(call("file_system", backup)))
                .strip();
    }

    private Scripts scripts() {
        return new Scripts("", timeout);
    }

    private static String call(String... words) {
        return Scripts.text("restore.sh") + "\n"
                + Stream.of(words).map(ShellQuote::always).collect(Collectors.joining(" "));
    }

    private String run(String what, String script) {
        Result result = host.run(script, timeout);
        if (!result.ok()) {
            throw HostSteps.failed(what, result);
        }
        return result.out();
    }
}
