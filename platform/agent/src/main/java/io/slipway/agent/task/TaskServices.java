package io.slipway.agent.task;

import io.slipway.agent.check.NetworkProber;
import io.slipway.agent.check.TeamReach;
import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Containerizers;
import io.slipway.agent.executor.ExecutorPort;
import io.slipway.agent.fetch.TaskFetcher;
import io.slipway.agent.jdk.MachineJdks;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.secret.SecretFiles;
import io.slipway.agent.volume.GroupFolders;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * What all tasks of an agent share.
 *
 * @param loop owns the tasks
 * @param blocking runs work that blocks; never rejects any
 * @param events records what happens to tasks
 * @param host the agent's address, for health checks
 * @param agentEnvironment the agent's own variables
 */
public record TaskServices(
        EventLoop loop,
        Executor blocking,
        Containerizers containerizers,
        TaskFetcher fetcher,
        Checkpoints checkpoints,
        Sandboxes sandboxes,
        Volumes volumes,
        SecretFiles secretFiles,
        MachineJdks jdks,
        NetworkProber prober,
        Ids ids,
        Metrics metrics,
        EventLog events,
        String host,
        Map<String, String> agentEnvironment,
        ExecutorPort executorPort) {

    /** Returns what gives tasks their addresses and closes their ports. */
    public TaskNetworks networks() {
        return containerizers.cluster();
    }

    /** Returns what the agent may connect to on behalf of a task. */
    TeamReach reachOf(TaskRecord record) {
        return record.confinement() == null
                ? TeamReach.ALL
                : TeamReach.of(record.confinement().uid(), networks()::guards);
    }

    /** The folders that the tasks of a group share. */
    GroupFolders groupFolders() {
        return new GroupFolders(sandboxes, volumes);
    }
}
