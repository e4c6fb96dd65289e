package io.slipway.agent.recovery;

import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.identity.AgentEvents;
import io.slipway.agent.machine.Boot;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.TaskServices;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over the tasks of the agent's earlier process: finds their containers and decides what becomes of each. Owner:
 * the agent's loop.
 */
public final class TaskRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(TaskRecovery.class);

    private final TaskServices services;
    private final TaskRegistry tasks;
    private final AgentEvents events;

    /** @param tasks gets the recovered tasks */
    public TaskRecovery(TaskServices services, TaskRegistry tasks, AgentEvents events) {
        this.services = services;
        this.tasks = tasks;
        this.events = events;
    }

    /**
     * Recovers the tasks, then deletes what is left of others.
     *
     * @param found the agent's checkpoints
     * @param boot the machine's present boot
     * @param rebooted whether the machine was restarted since the agent last ran; then no task can have survived
     * @param then runs on the loop when the state of every task is known
     */
    public void recover(Checkpoints.Found found, Boot boot, boolean rebooted, Runnable then) {
        int number = found.tasks().size();
        if (rebooted) {
            LOG.warn("the machine was restarted, which ended the agent's {} tasks", number);
            services.metrics().count("agent.reboots");
            found.damaged().forEach(damage -> LOG.error("{}; moved to {}", damage.why(), damage.movedTo()));
        } else {
            found.damaged().forEach(this::stopDamaged);
        }
        events.record(
                "agent-started",
                "tasks",
                String.valueOf(number),
                "reason",
                rebooted ? "the machine was restarted, which ended the tasks" : "the agent's process was started");
        List<CompletableFuture<Void>> recoveries = new ArrayList<>();
        List<Checkpoints.Entry> executorsFirst = found.tasks().stream()
                .sorted(Comparator.comparing(entry -> entry.task().task().isDelegated()))
                .toList();
        for (Checkpoints.Entry entry : executorsFirst) {
            recoveries.add(recover(entry, rebooted));
        }
        CompletableFuture.allOf(recoveries.toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> services.loop().execute(() -> {
                    LOG.info("recovered {} tasks", number);
                    services.networks().recovered();
                    tasks.endBrokenGroups();
                    deleteUnknown();
                    services.blocking().execute(() -> boot.save(services.checkpoints()));
                    then.run();
                }));
    }

    private CompletableFuture<Void> recover(Checkpoints.Entry entry, boolean rebooted) {
        @Nullable AgentId id = events.identity().id();
        AgentId owner = id == null ? entry.task().task().agentId() : id;
        TaskRun run = tasks.add(entry.task(), entry.reports(), owner);
        if (run.endedBeforeRestart()) {
            return CompletableFuture.completedFuture(null);
        }
        if (rebooted) {
            run.gone("the machine was restarted, and the task ended with it");
            return CompletableFuture.completedFuture(null);
        }
        if (entry.task().task().isDelegated()) {
            run.resumeDelegated();
            if (id == null) {
                tasks.killSilently(run);
            }
            return CompletableFuture.completedFuture(null);
        }
        return recoverContainer(run, id != null);
    }

    /** @param wanted false when the agent has lost its id: no master knows its tasks, so they are killed */
    private CompletableFuture<Void> recoverContainer(TaskRun run, boolean wanted) {
        CompletableFuture<Void> recovered = new CompletableFuture<>();
        run.recoverContainer()
                .whenComplete((container, failure) -> services.loop().execute(() -> {
                    if (container == null) {
                        LOG.error(
                                "cannot find the container of task {}",
                                run.record().task().taskId(),
                                failure);
                        run.lost("the agent could not find its container after a restart: " + failure);
                    } else if (wanted) {
                        container.ifPresentOrElse(run::resume, run::startAgain);
                    } else {
                        container.ifPresentOrElse(
                                running -> {
                                    run.resume(running);
                                    tasks.killSilently(run);
                                },
                                () -> tasks.forget(run));
                    }
                    recovered.complete(null);
                }));
        return recovered;
    }

    /** Without its checkpoint a task cannot be reported, so it must not keep running. */
    private void stopDamaged(Checkpoints.Damage damage) {
        LOG.error("{}; moved to {}; killing its container", damage.why(), damage.movedTo());
        services.metrics().count("agent.checkpoint.damaged");
        events.record("checkpoint-damaged", "reason", damage.why() + "; its container was killed");
        services.containerizers().stopUnknown(damage.containerId(), damage.movedTo());
    }

    private void deleteUnknown() {
        Set<ContainerId> known = tasks.containers();
        services.containerizers().removeOrphans(known);
        services.blocking().execute(() -> services.secretFiles().removeOrphans(known));
    }
}
