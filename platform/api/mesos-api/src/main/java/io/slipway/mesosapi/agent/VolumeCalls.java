package io.slipway.mesosapi.agent;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The bodies of the requests below an agent's {@code /volumes}, by which the leader lists and copies volumes. */
public final class VolumeCalls {
    /** The task that the sessions of these requests name at {@code /exec}. */
    public static final String TASK = "volumes";

    private VolumeCalls() {}

    /**
     * {@code /volumes/list}.
     *
     * @param prefix of the ids to list
     * @param known ids that the caller expects; a long one cannot be read from the name of its folder
     * @param engines for those whose data is in a volume of the engine, its name
     */
    public record Search(
            String framework,
            String prefix,
            List<String> known,
            boolean measure,
            @Nullable Map<String, String> engines) {}

    /** The response to {@link Search}. */
    public record Listing(List<Stored> volumes) {}

    /**
     * @param usedBytes null if it has not been measured yet
     * @param unloaded the paths of a restored dump that are not loaded yet
     */
    public record Stored(
            String id,
            String folder,
            @Nullable Long usedBytes,
            long freeBytes,
            @Nullable String disk,
            @Nullable String engine,
            List<String> unloaded) {}

    /**
     * {@code /volumes/read}: a session whose output is a tar.gz. Its exit code is 1 if files changed meanwhile.
     *
     * @param live whether a task may use the volume
     */
    public record Read(String framework, String id, boolean live) {}

    /**
     * {@code /volumes/write}: a session whose input is a tar.gz. It has output when that is unpacked, and
     * then waits for
     * {@code /volumes/install} with its {@link Session}.
     *
     * @param disk the root of a further disk; null for the agent's own
     * @param forImage whether a container will use it, which needs the owners of the archive
     * @param setuid whether programs keep the bits setuid and setgid
     * @param keepAs the present content is kept under the id, {@code @} and this
     */
    public record Write(
            String framework, String id, @Nullable String disk, boolean forImage, boolean setuid, String keepAs) {}

    /** The response to {@link Read} and {@link Write}. */
    public record Session(String id) {}

    /**
     * {@code /volumes/engine}, whose response is {@link EngineListing}; and {@code /volumes/export}, as {@link Read}.
     */
    public record EngineName(String name) {}

    /** The volume with that name, if the engine has a local one. */
    public record EngineListing(List<EngineVolume> volumes) {}

    /**
     * A local volume of an engine.
     *
     * @param folder on the engine's machine
     * @param containers the names of the running containers that mount it
     * @param ofCompose whether {@code docker compose} has started one of these
     */
    public record EngineVolume(String name, String folder, List<String> containers, boolean ofCompose) {}

    /** {@code /volumes/delete}; also {@code /volumes/create}, for an empty one, and {@code /volumes/accept}. */
    public record Delete(String framework, String id) {}
}
