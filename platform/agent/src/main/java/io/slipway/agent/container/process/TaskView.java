package io.slipway.agent.container.process;

import io.slipway.mesosapi.Confinement;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mount namespace of a confined task. It is a script in the task's records, which runs before the supervisor and
 * before each check and session. No process of the task's user may run outside: the task could reach all files through
 * its {@code /proc/PID/root}. Blocks.
 *
 * <p>The user's account exists only in here, so nothing is left on the machine, and its services, such as cron and
 * logind, start nothing for that user.
 */
record TaskView(Path records) {
    private static final Logger LOG = LoggerFactory.getLogger(TaskView.class);
    private static final Path ETC = Path.of("/etc");
    private static final List<String> ACCOUNTS = List.of("passwd", "group");

    /** The command to put before a program so that it runs with these mounts. */
    static List<String> around(MountPlan plan) {
        return shell("-c", text(plan.script()), "view");
    }

    static List<String> shell(String... arguments) {
        String unshare = Programs.find("unshare").map(Path::toString).orElse("unshare");
        return Stream.concat(Stream.of(unshare, "--mount", "--propagation", "slave", "/bin/sh"), Stream.of(arguments))
                .toList();
    }

    /** Kernels before 5.8 refuse this value of hidepid; they would apply it to the whole machine. */
    private static String text(String mounts) {
        return "set -e\numask 022\nexport PATH=" + Programs.PATH + "\n" + mounts
                + "mount -n -t proc -o nosuid,nodev,noexec,hidepid=invisible proc /proc 2>/dev/null || :\n"
                + "cd /\nexec \"$@\"\n";
    }

    /**
     * @param home of the user
     * @param builds whether the task will have namespaces of its own in this one, where its user is root
     */
    void write(MountPlan plan, Confinement confinement, Path home, boolean builds) throws IOException {
        // A node that is a system container has its boot id mounted over the kernel's, and the new /proc lacks that.
        Path boot = Path.of("/proc/sys/kernel/random/boot_id");
        if (Files.isReadable(boot)) {
            Files.write(records.resolve("boot"), Files.readAllLines(boot));
        }
        int uid = confinement.uid();
        List<String> users =
                new ArrayList<>(List.of(confinement.user() + ":x:" + uid + ":" + uid + "::" + home + ":/bin/sh"));
        if (builds) {
            users.add("root:x:0:0::" + home + ":/bin/sh"); // Java and ssh look up the home there
        }
        writeAccounts("passwd", users);
        writeAccounts("group", List.of(confinement.user() + ":x:" + uid + ":"));
        // So that keepAccounts reaches the task's own namespace. Nothing is passed the other way.
        String passOn = builds ? "mount -n --make-rshared /\n" : "";
        Files.writeString(script(), text(mounts(ACCOUNTS) + plan.script() + passOn));
    }

    private void writeAccounts(String file, List<String> entries) throws IOException {
        String others = new String(Files.readAllBytes(ETC.resolve(file)), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> entries.stream().noneMatch(own -> line.startsWith(own.split(":", 2)[0] + ":")))
                .collect(Collectors.joining("\n", "\n", "\n"));
        Files.setPosixFilePermissions(
                Files.writeString(records.resolve(file), String.join("\n", entries) + others),
                PosixFilePermissions.fromString("rw-r--r--"));
    }

    private String mounts(List<String> files) {
        return files.stream()
                .map(file -> "mount -n --bind "
                        + ShellQuote.always(records.resolve(file).toString()) + " " + ETC.resolve(file) + "\n")
                .collect(Collectors.joining());
    }

    private Path script() {
        return records.resolve("view");
    }

    boolean exists() {
        return Files.exists(script());
    }

    /** The command to put before the supervisor; empty for a task without a view. */
    List<String> command() {
        return exists() ? shell(script().toString()) : List.of();
    }

    /**
     * Mounts the accounts again if the machine's files were replaced, as by {@code useradd}: the kernel then drops what
     * was mounted on them.
     *
     * @param supervisor its namespace is entered, because the task may have made another with programs of its choice
     * @return false if that failed
     */
    boolean keepAccounts(long supervisor) {
        List<String> dropped = new ArrayList<>();
        try {
            for (String file : ACCOUNTS) {
                if (Files.isSameFile(Path.of("/proc/" + supervisor + "/root/etc", file), ETC.resolve(file))) {
                    dropped.add(file);
                }
            }
        } catch (IOException e) {
            LOG.debug("the supervisor {} has ended", supervisor, e);
            return false;
        }
        return dropped.isEmpty()
                || TaskUsers.run("nsenter", "--mount", "--target=" + supervisor, "/bin/sh", "-ec", mounts(dropped))
                        .isPresent();
    }
}
