package io.slipway.agent.machine;

import io.slipway.mesosapi.AgentFeature;
import io.slipway.resources.Attributes;
import io.slipway.resources.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The network file systems of this machine. An app that writes only to these need not stay on its node. */
public final class NetworkFolders {
    /** A line of /proc/mounts. Mount points with characters that attributes cannot have are left out. */
    private static final Pattern MOUNT =
            Pattern.compile("(?m)^\\S+ (/[\\w./-]+) (nfs4?|cifs|smb3|ceph|lustre|gpfs|beegfs"
                    + "|gfs2|ocfs2|fuse\\.(glusterfs|ceph-fuse|sshfs|s3fs|juicefs)) ");

    private NetworkFolders() {}

    /** Adds {@link AgentFeature#NETWORK_FOLDERS} if there are any, unless the operator has set it. Blocks. */
    public static Attributes describe(Attributes given) {
        try {
            return describe(given, Files.readString(Path.of("/proc/mounts"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return given; // not Linux
        }
    }

    static Attributes describe(Attributes given, String mounts) {
        SortedSet<String> folders = MOUNT.matcher(mounts)
                .results()
                .map(line -> line.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        return folders.isEmpty() || given.values().containsKey(AgentFeature.NETWORK_FOLDERS)
                ? given
                : given.with(AgentFeature.NETWORK_FOLDERS, new Value.Items(folders));
    }
}
