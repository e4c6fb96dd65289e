package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.EngineVolumes;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** An engine attaches a volume only for a container, so a holder that does nothing runs beside the process. */
record HeldVolumes(Engine engine, DockerSettings settings, GroupNetworks holders, AtomicLong uses)
        implements EngineVolumes {
    private static ContainerId holder(ContainerId process) {
        return new ContainerId("volumes-" + process.value());
    }

    /** Each use has an id of its own: a process that is started again may overlap with the end of its last use. */
    @Override
    public void keep(ContainerId process, CompletableFuture<?> end) {
        ContainerId use = new ContainerId("use-" + uses.incrementAndGet());
        holders.use(use, holder(process));
        end.whenComplete((result, failure) -> engine.run(() -> holders.leave(use)));
    }

    @Override
    public Map<String, Path> attach(ContainerId process, List<ContainerInfo.Source.EngineVolume> volumes)
            throws IOException {
        ObjectNode request = ContainerRequest.idle(settings, holder(process));
        ObjectNode host = request.withObject("/HostConfig").put("NetworkMode", "none");
        for (int i = 0; i < volumes.size(); i++) {
            ContainerRequest.addVolume(host, volumes.get(i), "/volume-" + i, false);
        }
        EngineSockets.markUsed(settings);
        List<Long> inside = Started.of(
                        holders.provide(
                                holder(process), request, new ContainerNames(settings, Optional.empty(), Map.of())),
                        Instant.EPOCH)
                .processIds();
        Map<String, Path> folders = new HashMap<>();
        for (ContainerInfo.Source.EngineVolume volume : volumes) {
            Path folder = Path.of(engine.get("/volumes/" + Engine.encode(volume.name()))
                    .path("Mountpoint")
                    .asText());
            // If the engine's mounts do not reach the agent, the task would write to the empty folder below the
            // storage.
            if (!folder.isAbsolute()
                    || !Files.isDirectory(folder)
                    || (!inside.isEmpty()
                            && !Files.isSameFile(
                                    folder,
                                    Path.of("/proc/" + inside.get(0) + "/root/volume-" + volumes.indexOf(volume))))) {
                throw new IOException("the engine has '" + volume.name() + "' at '" + folder
                        + "', where this agent does not see it; give the task an image");
            }
            folders.put(volume.name(), folder.toRealPath());
        }
        return folders;
    }
}
