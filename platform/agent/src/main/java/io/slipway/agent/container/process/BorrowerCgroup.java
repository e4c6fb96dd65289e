package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerExit.OutOfMemory;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cgroups of a borrower. A killed process needs processor time to end and to free its memory, and gets next to none
 * on a busy machine. So the processes are moved to the ordinary tasks to be killed.
 *
 * @param own below {@link Cgroups#LENT}
 * @param ordinary only exists from the kill on
 */
record BorrowerCgroup(Cgroup own, Cgroup ordinary) implements Cgroup {
    private static final Logger LOG = LoggerFactory.getLogger(BorrowerCgroup.class);

    @Override
    public List<Path> joinFiles() {
        return own.joinFiles();
    }

    @Override
    public List<Long> processes() throws IOException {
        return Stream.concat(own.processes().stream(), ordinary.processes().stream())
                .distinct()
                .toList();
    }

    @Override
    public void killAll() throws IOException {
        for (long pid : own.processes()) {
            try {
                for (Path file : ordinary.joinFiles()) {
                    Path folder = Objects.requireNonNull(file.getParent());
                    DelegatedScope.createGroup(folder);
                    CgroupFiles.write(folder, "cgroup.procs", Long.toString(pid));
                }
            } catch (IOException e) {
                LOG.debug("cannot move process {}; it has ended, or is killed where it is", pid, e);
            }
        }
        ordinary.killAll();
        own.killAll();
    }

    @Override
    public @Nullable OutOfMemory outOfMemory() {
        return own.outOfMemory();
    }

    @Override
    public @Nullable ContainerUsage usage() {
        return own.usage();
    }

    @Override
    public void raise(ContainerLimits limits) throws IOException {
        own.raise(limits);
    }

    @Override
    public void remove() throws IOException {
        own.remove();
        ordinary.remove();
    }
}
