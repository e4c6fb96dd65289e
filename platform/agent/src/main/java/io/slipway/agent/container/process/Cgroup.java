package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerExit.OutOfMemory;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cgroups of one container. All methods block. */
interface Cgroup {
    /** The files to which a process writes its id to join. */
    List<Path> joinFiles();

    /** The processes in it. */
    List<Long> processes() throws IOException;

    /** Sends SIGKILL to every process in it, so that none can escape by forking. */
    void killAll() throws IOException;

    /** Non-null when the kernel has killed processes because memory ran out. */
    @Nullable
    OutOfMemory outOfMemory();

    /** Its resource usage; null when the machine does not count it. */
    @Nullable
    ContainerUsage usage();

    /** Raises the limits that it has. */
    void raise(ContainerLimits limits) throws IOException;

    /** Removes it. Fails while a process is in it. */
    void remove() throws IOException;
}
