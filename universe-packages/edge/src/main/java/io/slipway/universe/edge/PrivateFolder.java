package io.slipway.universe.edge;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.Sha256;
import io.slipway.universe.edge.haproxy.Front;
import io.slipway.universe.edge.haproxy.Predecessor;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The folder of an instance. It is not in the sandbox, because whoever may read those files would get the private keys.
 *
 * @param predecessor the instance that serves on this agent now
 */
record PrivateFolder(Path path, Optional<Predecessor> predecessor) {
    private static final String PREFIX = "slipway-edge-";

    /** Creates a new one. */
    static PrivateFolder create(Front ports) throws IOException {
        Path parent = Path.of(Files.isWritable(Path.of("/dev/shm")) ? "/dev/shm" : "/tmp");
        Path folder = Files.createTempDirectory(parent, prefix(ports));
        Map<String, String> identity =
                Map.of("MARATHON_APP_ID", Environment.app(), "MESOS_AGENT_ID", Environment.get("MESOS_AGENT_ID", ""));
        return new PrivateFolder(folder, Predecessor.among(others(folder, PREFIX), identity));
    }

    private static String prefix(Front ports) {
        String address =
                ports.address().contains(":") ? Sha256.of(ports.address()).substring(0, 8) : ports.address();
        return PREFIX + (ports.listensEverywhere() ? "any" : address) + "-" + ports.httpPort() + "-";
    }

    /** Those of the same user. */
    private static List<Path> others(Path own, String prefix) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(own.resolve(".."), prefix + "*")) {
            for (Path entry : all) {
                Path other = entry.normalize();
                try {
                    if (!other.equals(own)
                            && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
                        found.add(other);
                    }
                } catch (NoSuchFileException e) {
                    // Its instance has just ended.
                }
            }
        }
        return found;
    }

    /** Where this task keeps the cluster's last answers. */
    Path answers() {
        return path.resolve("answers-" + Sha256.of(Environment.task()));
    }

    /** Call it when the ports are known to be free or the predecessor's: other folders are then of killed instances. */
    void removeLeftovers(Front ports) throws IOException {
        for (Path other : others(path, prefix(ports))) {
            LastAnswers.inherit(other.resolve(path.relativize(answers())), answers());
            if (predecessor.filter(one -> one.folder().equals(other)).isEmpty()) {
                FileTree.delete(other);
            }
        }
    }
}
