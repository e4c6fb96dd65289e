package io.slipway.agent.container.process;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processes and cgroups of a container. Blocks.
 *
 * @param table the machine's processes
 * @param cgroup its cgroups; null when it has none
 * @param marker the variable that all its processes have
 * @param leader the task's first process, which leads its session and process group; 0 when it is not known
 */
record ContainerProcesses(ProcessTable table, @Nullable Cgroup cgroup, String marker, long leader) {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerProcesses.class);

    /**
     * The ids of its live processes, read from the cgroup; without one, all processes of the machine are searched.
     */
    List<Long> processes() {
        if (cgroup == null) {
            return strays();
        }
        try {
            List<Long> live = new ArrayList<>();
            for (long pid : cgroup.processes()) {
                table.find(pid).ifPresent(entry -> live.add(pid));
            }
            return live;
        } catch (IOException e) {
            LOG.warn("cannot read a cgroup; searching all processes instead", e);
            return strays();
        }
    }

    /**
     * The ids of its live processes, found by process group, session and environment: also those that left the cgroup.
     */
    List<Long> strays() {
        return table.belonging(leader, marker).stream()
                .map(ProcessTable.Entry::pid)
                .toList();
    }

    /** Sends SIGKILL to all its processes. Some may be left: call it until there is none. */
    void kill() {
        if (cgroup != null && !processes().isEmpty()) {
            try {
                cgroup.killAll();
                return;
            } catch (IOException e) {
                LOG.warn("cannot kill through the cgroup; killing the processes one by one", e);
            }
        }
        for (long pid : strays()) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /** The same processes, if the leader only holds a terminal: it would give the task two seconds to end. */
    ContainerProcesses insideTerminal() {
        return PseudoTerminal.inside(leader)
                .filter(inside -> leader > 0)
                .map(inside -> new ContainerProcesses(table, cgroup, marker, inside.pid()))
                .orElse(this);
    }

    /** Sends SIGTERM to the task's process group. */
    void terminate() {
        boolean led =
                table.find(leader).isPresent() || table.led(leader).stream().anyMatch(entry -> entry.group() == leader);
        if (leader == 0 || !led) {
            return; // none is left, and another process group may have the number by now
        }
        try {
            if (Subprocess.of("/bin/sh", "-c", "kill -s TERM -- -" + leader)
                    .run()
                    .ok()) {
                return;
            }
        } catch (IOException e) {
            LOG.warn("cannot signal process group {}; signalling its processes one by one", leader, e);
        }
        for (long pid : processes()) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
        }
    }

    /** Kills all processes and removes the cgroups, when a launch failed. */
    void killAndRemove() {
        kill();
        removeGroups();
    }

    /** Removes the cgroups. Returns false while the kernel still refuses. */
    boolean removeGroups() {
        if (cgroup == null) {
            return true;
        }
        try {
            cgroup.remove();
            return true;
        } catch (IOException e) {
            LOG.debug("cannot remove a cgroup yet", e);
            return false;
        }
    }
}
