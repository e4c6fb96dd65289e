package io.slipway.agent.container;

import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The volumes of a container engine, for tasks without an image. Thread-safe. */
public interface EngineVolumes {
    /** Keeps the volumes of this process attached until {@code end} completes in any way. */
    void keep(ContainerId process, CompletableFuture<?> end);

    /** Attaches the volumes of a process that is {@linkplain #keep kept}, and returns their folders by name. Blocks. */
    Map<String, Path> attach(ContainerId process, List<ContainerInfo.Source.EngineVolume> volumes) throws IOException;
}
