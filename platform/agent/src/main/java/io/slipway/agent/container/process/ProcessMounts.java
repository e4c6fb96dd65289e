package io.slipway.agent.container.process;

import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The host and external volumes of a task without an image. Like its {@link TaskView}, and before that, a script in its
 * records mounts them for the supervisor and for each check and session. Blocks.
 */
public record ProcessMounts(Path records) {
    /** @param handOver whether the task's user gets the folder if that is empty and root's */
    public record Bind(Path source, Path target, boolean readOnly, boolean handOver) {}

    /**
     * Has the mount points to which sandboxes link. All tasks use the same, each in its own namespace. They
     * are not in the
     * sandbox, where a task could redirect them.
     */
    public static Path points(Path work) {
        return work.resolve("mounts");
    }

    /** @param binds their sources must be real paths, and are checked again each time */
    public void write(List<Bind> binds, Path sandbox) throws IOException {
        StringBuilder script = new StringBuilder("set -e\numask 022\nexport PATH=" + Programs.PATH + "\n");
        for (Bind bind : binds) {
            script.append("""
                    cd -P %1$s
                    [ "$(pwd -P)" = %1$s ] || { echo %1$s has a symbolic link in it >&2; exit 1; }
                    mount -n --no-canonicalize --bind -o X-mount.mkdir,%3$s . %2$s
                    """.formatted(quote(bind.source), quote(bind.target), bind.readOnly ? "ro" : "rw"));
            if (bind.handOver) {
                script.append("[ ! -O . ] || ls -AU | grep -qvx lost+found || chown --reference=%s . || :\n"
                        .formatted(quote(sandbox)));
            }
        }
        Files.writeString(script(), script + "cd /\nexec \"$@\"\n");
    }

    private static String quote(Path path) {
        return ShellQuote.always(path.toString());
    }

    private Path script() {
        return records.resolve("mounts");
    }

    /** The command to put before the supervisor; empty for a task without such volumes. */
    List<String> command() {
        return Files.exists(script()) ? TaskView.shell(script().toString()) : List.of();
    }
}
