package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.ObservedState;
import io.slipway.installer.plan.Planner;
import io.slipway.installer.plan.Step;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs steps on one host: reads the current state, creates what is missing, and verifies the result. */
public final class HostSteps {
    private static final Pattern MADE = Pattern.compile("^\"([a-z]+ [^\"]+)\",?$");
    private static final String RECORD_MARK = "----record";

    /** The exit code of {@code make_service} for invalid settings. */
    private static final int REFUSES_SETTINGS = 78;

    private final Host host;
    private final String root;
    private final Duration timeout;
    private final Scripts scripts;

    /**
     * @param root folder to use instead of {@code /}, for tests; empty for the host itself
     * @param timeout for one step
     */
    public HostSteps(Host host, String root, Duration timeout) {
        this.host = host;
        this.root = root;
        this.timeout = timeout;
        this.scripts = new Scripts(root, timeout);
    }

    /** Reads the current state of these items without changing anything. */
    public ObservedState observe(List<Item> items) {
        StringBuilder text = new StringBuilder();
        Item record = new Item.MadeList(Planner.RECORD, "");
        line(text, -1, record);
        for (int i = 0; i < items.size(); i++) {
            line(text, i, items.get(i));
        }
        text.append("echo ")
                .append(RECORD_MARK)
                .append("\ncat \"$R")
                .append(Planner.RECORD)
                .append("\" 2>/dev/null\ntrue");
        Result result = host.run(scripts.reading(text.toString()), timeout);
        if (!result.ok()) {
            throw failed("reading the current state", result);
        }
        return observed(items, record, result.out());
    }

    private static void line(StringBuilder text, int number, Item item) {
        text.append("printf '%s\\t%s\\n' ")
                .append(number)
                .append(" \"$(")
                .append(item.look())
                .append(")\"\n");
    }

    private static ObservedState observed(List<Item> items, Item record, String out) {
        Map<String, String> fingerprints = new HashMap<>();
        Set<String> made = new LinkedHashSet<>();
        boolean inRecord = false;
        for (String line : out.lines().toList()) {
            if (line.equals(RECORD_MARK)) {
                inRecord = true;
            } else if (inRecord) {
                Matcher matcher = MADE.matcher(line);
                if (matcher.matches()) {
                    made.add(matcher.group(1));
                }
            } else {
                int tab = line.indexOf('\t');
                int number = Integer.parseInt(line.substring(0, tab));
                Item item = number < 0 ? record : items.get(number);
                fingerprints.put(item.id(), line.substring(tab + 1).strip());
            }
        }
        return new ObservedState(fingerprints, made);
    }

    /** Groups steps: quick ones run together, slow ones on their own with their own time limit. */
    public static List<List<Step>> batches(List<Step> steps) {
        List<List<Step>> all = new ArrayList<>();
        boolean open = false;
        for (Step step : steps) {
            boolean slow = Set.of(Item.Kind.RELEASE, Item.Kind.ENGINE, Item.Kind.SERVICE)
                    .contains(step.item().kind());
            if (slow || !open) {
                all.add(new ArrayList<>());
            }
            all.get(all.size() - 1).add(step);
            open = !slow;
        }
        return all;
    }

    /**
     * Runs steps one after the other in one script, and verifies each.
     *
     * @param done called for each finished step, when the script has ended
     * @throws HostException if a step fails or its result is not as expected; the remaining steps are not started
     */
    public void perform(List<Step> steps, Consumer<Step> done) {
        StringBuilder text = new StringBuilder();
        for (Step step : steps) {
            Item item = step.item();
            text.append("{ ")
                    .append(item.make())
                    .append("\n} >&2 || exit $?\nthere=$(")
                    .append(item.look());
            text.append(")\nprintf '%s\\n' \"$there\"\n[ \"$there\" = ")
                    .append(ShellQuote.always(item.fingerprint()))
                    .append(" ] || exit 1\n");
        }
        Result result = host.run(scripts.changing(text.toString()), timeout);
        List<String> seen = result.out().lines().toList();
        for (int i = 0; i < steps.size(); i++) {
            Item item = steps.get(i).item();
            if (i >= seen.size()) {
                throw failed(item.id(), result);
            }
            check(item, seen.get(i).strip(), result);
            done.accept(steps.get(i));
        }
        if (!result.ok()) {
            throw failed(steps.get(steps.size() - 1).item().id(), result);
        }
    }

    private static void check(Item item, String there, Result result) {
        if (!there.equals(item.fingerprint())) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    item.id() + " is '" + there + "' after this step; expected '" + item.fingerprint() + "'. "
                            + result.err().strip(),
                    "check what changes it there, then run the command again");
        }
    }

    /** Whether the archive has to be sent to the host. */
    public boolean needsArchive(String digest) {
        Result result = host.run(scripts.plain("look_archive " + digest), timeout);
        return result.ok() && result.out().strip().equals(Item.ABSENT);
    }

    /** Gets the progress of sending an archive. */
    @FunctionalInterface
    public interface Sending {
        /** The number of bytes sent and in total. */
        void sent(long bytes, long all);
    }

    /** Sends an archive. An interrupted transfer leaves nothing behind. */
    public void sendArchive(Path archive, String digest, Sending listener) {
        try (InputStream in = new CountingInputStream(Files.newInputStream(archive), Files.size(archive), listener)) {
            Result result = host.send(scripts.plain("receive_archive " + digest), in, timeout);
            if (!result.ok()) {
                throw failed("sending " + archive.getFileName(), result);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the archive " + archive, e);
        }
    }

    /**
     * Removes old releases except the previous one and those that are still in use: tasks may have been started long
     * ago.
     *
     * @return the removed releases
     */
    public List<String> clearReleases() {
        Result result = host.run(scripts.changing("delete_releases"), timeout);
        if (!result.ok()) {
            throw failed("removing old releases", result);
        }
        return result.out().lines().toList();
    }

    /** The format level of the master's log; 0 if the host has no log. */
    public int formatLevel() {
        Result result = host.run(scripts.plain("format_level"), timeout);
        String level = result.out().strip();
        if (!result.ok() || !level.matches("\\d{0,9}")) {
            throw failed("reading the format level of the log", result);
        }
        return level.isEmpty() ? 0 : Integer.parseInt(level);
    }

    /** The lines of the master's files with keys of the log; empty if it has none. */
    public String logKeys() {
        return read("reading the keys of the log", "log_keys");
    }

    /** The folders with logs that replacements and restores have set aside. */
    public List<String> earlierLogs() {
        return read("looking for earlier logs", "earlier_logs").lines().toList();
    }

    private String read(String what, String function) {
        Result result = host.run(scripts.plain(function), timeout);
        if (!result.ok()) {
            throw failed(what, result);
        }
        return result.out();
    }

    /** Why a daemon has ended since it was started; empty while it runs. */
    public Optional<String> exit(String role) {
        Result result = host.run(scripts.plain("exit_of " + Layout.unit(role)), timeout);
        if (!result.ok()) {
            throw failed("checking " + Layout.unit(role), result);
        }
        return Optional.of(result.out().strip()).filter(text -> !text.isEmpty());
    }

    /** The path of an archive that is not unpacked yet. */
    public String archivePath(String digest) {
        return root + Layout.OPT + "/releases/." + digest + ".tar.gz";
    }

    /**
     * Receives an archive from the output of a command on the host.
     *
     * @throws HostException if it is incomplete or has another digest
     */
    public void receiveArchive(String command, String digest) {
        Result result = host.run(scripts.plain(command + " | receive_archive " + digest), timeout);
        if (!result.ok()) {
            throw failed("receiving the archive", result);
        }
    }

    /**
     * Lets a release on the host check the settings of a daemon.
     *
     * @param settings the text of the settings file; empty for the existing file
     * @param release its folder; if it does not exist, nothing is checked
     * @param javaHome for the daemon
     * @return the errors, one line for each; empty if there are none
     */
    public Optional<String> refusal(String role, Optional<String> settings, String release, String javaHome) {
        Result result = host.run(
                scripts.plain("check_settings " + role + " " + ShellQuote.always(List.of(release, javaHome))
                        + " <<'END'\n" + settings.map(Item::base64).orElse("") + "END"),
                timeout);
        if (!result.ok()) {
            throw failed("checking the settings of the " + role, result);
        }
        return Optional.of(result.out().strip()).filter(text -> !text.isEmpty());
    }

    /** Saves the configuration of a running daemon for {@link #restoreConfiguration}. Call it before any change. */
    public void saveConfiguration(String role) {
        Result result = host.run(scripts.changing("keep_inputs " + inputs(role)), timeout);
        if (!result.ok()) {
            throw failed("saving the configuration of " + Layout.unit(role), result);
        }
    }

    /**
     * Restores the previous settings and unit of a daemon, and starts it.
     *
     * @throws HostException if it does not start
     */
    public void restoreConfiguration(String role) {
        Result result = host.run(scripts.changing("restore_inputs " + inputs(role)), timeout);
        if (!result.ok()) {
            throw failed("restoring the configuration of " + Layout.unit(role), result);
        }
    }

    /**
     * Stops the master and sets its home aside, so that it starts without data.
     *
     * @param first false if this continues an interrupted run, which may already have written to the new home
     */
    public void resetMaster(boolean first) {
        Result result = host.run(scripts.changing("empty_master " + (first ? "first" : "again")), timeout);
        if (!result.ok()) {
            throw failed("setting aside the home of the master", result);
        }
    }

    /** Removes the master from a host that keeps its agent. */
    public void removeMaster() {
        Result result = host.run(scripts.changing("remove_master"), timeout);
        if (!result.ok()) {
            throw failed("removing the master", result);
        }
    }

    private static String inputs(String role) {
        return Layout.unit(role) + " " + Layout.settings(role) + " " + Layout.unitFile(role);
    }

    static HostException failed(String what, Result result) {
        String found = what + " failed: " + result.text();
        if (result.text()
                .contains("No space left")) { // the system's message with LC_ALL=C; there is no exit code for it
            return new HostException(
                    HostException.Kind.DISK_FULL,
                    found,
                    "the disk is full: free some space, then run the command again");
        }
        return result.status() == REFUSES_SETTINGS
                ? new HostException(
                        HostException.Kind.SETTINGS, found, "correct this in cluster.yaml, then run the command again")
                : new HostException(
                        HostException.Kind.FAILED,
                        found,
                        "fix this on the host, then run the command again; the log of the host has all details");
    }
}
