package io.slipway.installer.testing;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.LocalHost;
import io.slipway.installer.host.Result;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A machine whose disk is a folder: real steps in a real shell, with fakes for systemd and users. A daemon does not
 * start while its settings contain {@value #REFUSED} or {@value #REFUSED_AT_START}, or after {@link #breakUnits}.
 */
public final class FolderMachine extends FakeHost {
    /** A value that every daemon refuses. */
    public static final String REFUSED = "refused-by-the-daemon";

    /** The same, but {@code slipway config check} does not find it. */
    public static final String REFUSED_AT_START = "refused-at-the-start";

    private static final String FACTS = "kernel=Linux 6.1.0\narch=x86_64\njava=25 /usr/lib/jvm/java-25\ndone=yes\n";

    private final Path root;
    private final Path known;
    private final Path tools;
    private final Host shell;

    /**
     * @param folder an existing folder, only for this machine
     * @param starts a file that gets a line for each started daemon of all machines
     */
    public FolderMachine(String name, Path folder, Path starts) {
        super(name);
        try {
            root = Files.createDirectories(folder.resolve("root"));
            known = Files.createDirectories(folder.resolve("known"));
            tools = Files.createDirectories(folder.resolve("tools"));
            tool(tools, "systemctl", systemctl(starts));
            tool(tools, "getent", "[ -e " + known + "/$1-$2 ]");
            tool(tools, "useradd", "for name; do :; done; touch " + known + "/passwd-$name " + known + "/group-$name");
            tool(tools, "userdel", "rm " + known + "/passwd-$1 " + known + "/group-$1");

            tool(tools, "dockerd", ":");
            tool(tools, "docker", docker());
            tool(tools, "sync", ":"); // the test does not depend on the disk of the test machine
            tool(tools, "journalctl", "echo 'a line of its log'; echo 'slipway daemon: why it does not start'");
            shell = new LocalHost(name, List.of(), Map.of("PATH", tools + ":" + System.getenv("PATH")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String systemctl(Path starts) {
        return "last=; for last; do :; done; cd " + known + "\n"
                + "role=${last#slipway-}; role=${role%.service}\n"
                + "case $1 in\n"
                + "is-active) if [ -e active-$last ]; then echo active; else echo inactive; exit 3; fi ;;\n"
                + "is-enabled) if [ -e enabled-$last ]; then echo enabled; else echo disabled; exit 1; fi ;;\n"
                + "enable) touch enabled-$last ;;\n"
                + "start|restart)\n"
                + "[ $1 = restart ] || [ ! -e active-$last ] || exit 0\n"
                + "[ ! -e broken ] || exit 1\n"
                + "rm -f active-$last; echo 0 >status-$last\n"
                + "if grep -q refused- " + root
                + "/etc/slipway/$role.conf; then echo 2 >status-$last\n"
                + "echo \"Job for $last failed because the control process exited with error code.\" >&2\n"
                + "echo \"See \\\"systemctl status $last\\\" and \\\"journalctl -xeu $last\\\" for details.\" >&2\n"
                + "exit 1; fi\n"
                + "touch active-$last; echo $1 >>starts-$last; echo " + name() + " $role $1 >>" + starts + " ;;\n"
                + "reload-or-restart|try-restart) touch active-$last; echo $1 >>starts-$last ;;\n"
                + "show) cat status-$last ;;\n"
                + "disable) rm -f enabled-$last ;;\n"
                + "stop) rm -f active-$last ;;\n"
                + "esac";
    }

    /** Each container is a file {@code container-ID} with its label. */
    private String docker() {
        return "last=; for last; do :; done; cd " + known + "\n"
                + "[ -e active-docker.service ] || exit 1\n"
                + "case $3 in\n"
                + "ps) grep -lsx \"${last#label=}\" container-* | sed s/container-// ;;\n"
                + "rm) rm container-$last ;;\n"
                + "esac";
    }

    private static void tool(Path tools, String name, String text) throws IOException {
        Path file = Files.writeString(tools.resolve(name), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Replaces a program of the machine with these shell commands. */
    public void replaceTool(String name, String commands) throws IOException {
        tool(tools, name, commands);
    }

    /** The folder that replaces {@code /}. */
    public Path root() {
        return root;
    }

    /** The state of systemd and the user database, one file per fact. */
    public Path known() {
        return known;
    }

    /** After this call no unit starts. */
    public void breakUnits() {
        try {
            Files.createFile(known.resolve("broken"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file on its disk. */
    public String read(String path) {
        try {
            return Files.readString(root.resolve(path.substring(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Result run(String program, Duration timeout) {
        return program.startsWith("others=") ? new Result(0, FACTS, "") : shell.run(here(program), timeout);
    }

    @Override
    public Result send(String program, InputStream content, Duration timeout) {
        return shell.send(here(program), content, timeout);
    }

    private String here(String program) {
        String whole = "R=''\n";
        return program.startsWith(whole) ? "R='" + root + "'\n" + program.substring(whole.length()) : program;
    }

    /** A distribution whose only program is a fake for {@code slipway config check}. */
    public static Path distribution(Path folder, String content) throws IOException {
        Path distribution = Files.createDirectories(folder.resolve("dist-" + content));
        Path program = Files.createDirectories(distribution.resolve("bin")).resolve("slipway");
        Files.writeString(
                program,
                "#!/bin/sh\n# " + content + "\nfor last; do :; done\n"
                        + "if grep -q " + REFUSED + " \"$last\"; then echo \"slipway config check: $last:1: " + REFUSED
                        + "\" >&2; exit 2; fi\n",
                StandardCharsets.UTF_8);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        return distribution;
    }
}
