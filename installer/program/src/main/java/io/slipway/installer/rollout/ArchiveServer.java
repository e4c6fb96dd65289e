package io.slipway.installer.rollout;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.plan.Node;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.probe.FileTransfer;
import io.slipway.installer.steps.HostSteps;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;

/**
 * Serves an archive from one host to the others. The port is open as long as they need it, and clients need the token.
 * They verify the digest, so the archive cannot be changed on the way.
 *
 * @param address of the host with the server
 * @param folder of its program there
 */
record ArchiveServer(String address, int port, String token, String folder, String process) {
    private static final int SECONDS_MAX = 1_800;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String OFFERING = "offering ";

    /**
     * Starts the server on a host.
     *
     * @param port the preferred port, by which hosts reach each other anyway
     * @throws HostException if it does not start
     */
    static ArchiveServer begin(Node node, Host host, String clusterName, String archive, int port, String token) {
        String folder = Probes.place(host, clusterName, FileTransfer.class);
        Result started = host.run(
                "cd " + folder + "; printf '%s\\n' " + token + " | nohup " + java(node, folder) + " offer "
                        + SECONDS_MAX
                        + " " + ShellQuote.always(archive) + " " + port + " 0 >out 2>err & pid=$!\n"
                        + "i=0; while [ $i -lt 100 ] && ! grep -q '" + OFFERING + "' out 2>/dev/null; do\n"
                        + "sleep 0.1; i=$((i+1)); done\n"
                        + "grep '" + OFFERING + "' out || { cat err >&2; kill $pid; exit 1; }\necho $pid",
                TIMEOUT);
        if (!started.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "cannot serve the archive to other hosts: " + started.text(),
                    "check the host");
        }
        String[] said = started.out().strip().substring(OFFERING.length()).split("\\s+");
        return new ArchiveServer(node.address(), Integer.parseInt(said[0]), token, folder, said[1]);
    }

    /**
     * Copies the archive to another host. Throws {@link HostException} if it is not complete and unchanged afterwards.
     */
    void take(Node node, Host host, HostSteps steps, String clusterName, String digest) {
        String own = Probes.place(host, clusterName, FileTransfer.class);
        try {
            steps.receiveArchive(
                    "printf '%s\\n' " + token + " | " + java(node, own) + " fetch " + address + " " + port, digest);
        } finally {
            boolean _ = host.run("rm -rf " + own, TIMEOUT).ok();
        }
    }

    /** Stops the server. */
    boolean end(Host host) {
        return host.run("kill " + process + " 2>/dev/null; rm -rf " + folder, TIMEOUT)
                .ok();
    }

    private static String java(Node node, String folder) {
        return ShellQuote.always(node.javaHome() + "/bin/java")
                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Xmx64m -cp " + folder + " "
                + FileTransfer.class.getName();
    }

    @Override
    public String toString() {
        return "an archive at " + address + ":" + port;
    }
}
