package io.slipway.replication.raft;

import io.slipway.replication.FormatLevel;
import io.slipway.runtime.version.Build;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The identity and state of a member, which members exchange before they take part. Format, big-endian: format (1 byte,
 * 1), cluster, member, folder, stage and founders (2 bytes + UTF-8 each), then the number of folders (4 bytes) and each
 * as member and folder, then the latest level (4 bytes), and as 2 bytes + UTF-8 each the build, the front door, the key
 * of all its files, and its keys separated by spaces. That of a member that is {@link #tooOld} ends earlier.
 *
 * @param cluster its cluster
 * @param member its id
 * @param folder the random id of its folder: another id means that the old folder is lost
 * @param stage its progress
 * @param founders the founders in its configuration; empty for a member that joins
 * @param folders the ids of the folders with which the founders started, by member; empty for a member that was not a
 *     founder, or started before these ids were recorded
 * @param latestLevel the highest format level that its version reads
 * @param build what it runs
 * @param door the URL at which it serves clients; empty if it is not known
 * @param keys what it can decrypt, and what its files are encrypted with
 */
record MemberIdentity(
        String cluster,
        String member,
        String folder,
        Stage stage,
        String founders,
        Map<String, String> folders,
        int latestLevel,
        Build build,
        String door,
        StoredKeys.Report keys) {
    private static final int FORMAT = 1;

    /** The only release that does not send its build. */
    private static final Build UNREPORTED = new Build("0.1.0", "");

    /** The progress of a member. */
    enum Stage {
        /** It is empty and waits for the other founders. */
        FOUNDING,
        /** It is empty and waits until it is added. */
        JOINING,
        /** It takes part, or did before: its folder may have acknowledged writes. */
        BEGUN
    }

    MemberIdentity {
        folders = Map.copyOf(folders);
    }

    /** A member that runs this version. */
    MemberIdentity(
            String cluster, String member, String folder, Stage stage, String founders, Map<String, String> folders) {
        this(
                cluster,
                member,
                folder,
                stage,
                founders,
                folders,
                FormatLevel.LATEST,
                Build.own(),
                "",
                StoredKeys.Report.NONE);
    }

    MemberIdentity with(String url, StoredKeys.Report stored) {
        return new MemberIdentity(cluster, member, folder, stage, founders, folders, latestLevel, build, url, stored);
    }

    /** Why it cannot be a member, with the step that changes that. */
    Optional<String> tooOld(RaftLogConfig.Member at) {
        return build.tooOld("master '" + at.id() + "' at " + at.address())
                .map(why -> why + ": upgrade it to " + Build.OLDEST_SUPPORTED + " first");
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeUTF(cluster);
            out.writeUTF(member);
            out.writeUTF(folder);
            out.writeUTF(stage.name());
            out.writeUTF(founders);
            out.writeInt(folders.size());
            for (Map.Entry<String, String> other : new TreeMap<>(folders).entrySet()) {
                out.writeUTF(other.getKey());
                out.writeUTF(other.getValue());
            }
            out.writeInt(latestLevel);
            out.writeUTF(build.text());
            out.writeUTF(door);
            out.writeUTF(keys.onlyKey());
            out.writeUTF(String.join(" ", keys.available()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** @throws IllegalArgumentException if the bytes have another format */
    static MemberIdentity decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int format = in.readByte();
            if (format != FORMAT) {
                throw new IllegalArgumentException("a member identity of format " + format + ", expected " + FORMAT);
            }
            String cluster = in.readUTF();
            String member = in.readUTF();
            String folder = in.readUTF();
            Stage stage = Stage.valueOf(in.readUTF());
            String founders = in.readUTF();
            Map<String, String> folders = new TreeMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                folders.put(in.readUTF(), in.readUTF());
            }
            int latestLevel = in.available() > 0 ? in.readInt() : FormatLevel.FIRST;
            Build build = in.available() > 0 ? Build.parse(in.readUTF()) : UNREPORTED;
            String door = in.available() > 0 ? in.readUTF() : "";
            StoredKeys.Report keys = in.available() > 0
                    ? new StoredKeys.Report(in.readUTF(), List.of(in.readUTF().split(" ")))
                    : StoredKeys.Report.NONE;
            return new MemberIdentity(
                    cluster, member, folder, stage, founders, folders, latestLevel, build, door, keys);
        } catch (IOException e) {
            throw new IllegalArgumentException("a truncated member identity", e);
        }
    }
}
