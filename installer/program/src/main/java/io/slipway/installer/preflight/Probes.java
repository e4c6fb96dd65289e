package io.slipway.installer.preflight;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.runtime.text.ShellQuote;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;

/**
 * The probes of a cluster on a host. Each has a folder with the name of the cluster, so that the next installer can
 * clean up if this one is killed.
 */
public final class Probes {
    private static final String FOLDER = "/tmp/slipway-probe.";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Only folders of this user, usually root: other users could create one to have processes killed. */
    private static final String END = """
        find /tmp -maxdepth 1 -type d -user "$(id -u)" -name "$own" | while read -r folder; do
            for process in $(grep -lFe "$folder" /proc/[0-9]*/cmdline 2>/dev/null); do
                tr '\\0' '\\n' 2>/dev/null <"$process" | grep -qxFe "$folder" || continue
                pid=${process#/proc/}
                pid=${pid%/cmdline}
                i=0
                kill -9 "$pid" 2>/dev/null
                while [ $i -lt 100 ] && grep -qFe "$folder" "$process" 2>/dev/null; do
                    sleep 0.1
                    i=$((i+1))
                done
            done
            rm -rf "$folder"
        done
        """;

    private Probes() {}

    /** The template for {@code mktemp}. */
    static String template(String clusterName) {
        return FOLDER + clusterName + ".XXXXXX";
    }

    /**
     * Copies a program that consists of one class to the host, into its own folder. {@link #end} also removes it if the
     * caller is killed.
     *
     * @return the folder, which is the class path
     */
    public static String place(Host host, String clusterName, Class<?> program) {
        String file = program.getName().replace('.', '/') + ".class";
        Result sent = host.send(
                "set -e; folder=$(mktemp -d " + template(clusterName) + "); mkdir -p $folder/"
                        + file.substring(0, file.lastIndexOf('/')) + "; cat >$folder/" + file + "; echo $folder",
                bytes(program, file),
                TIMEOUT);
        String folder = sent.out().strip();
        if (!sent.ok() || folder.isEmpty()) {
            throw new HostException(
                    HostException.Kind.BROKEN, "cannot copy a program to /tmp: " + sent.text(), "check the host");
        }
        return folder;
    }

    private static InputStream bytes(Class<?> program, String file) {
        return Objects.requireNonNull(program.getClassLoader().getResourceAsStream(file), file);
    }

    /** Stops and removes all probes of the cluster on this host. */
    public static void end(Host host, String clusterName) {
        String own = template(clusterName).replace("/tmp/", "").replace("XXXXXX", "??????");
        Result result = host.run("own=" + ShellQuote.always(own) + "\n" + END, TIMEOUT);
        if (!result.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "cannot stop a probe of an earlier check: " + result.text(),
                    "check " + FOLDER + clusterName + ".*");
        }
    }
}
