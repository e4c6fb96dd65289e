package io.slipway.agent.task;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.secret.FileContents;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskIdentity;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the secrets of one task from the master and keeps them in memory until the task has ended. Owner: the
 * agent's loop.
 */
final class TaskSecrets {
    private static final Logger LOG = LoggerFactory.getLogger(TaskSecrets.class);

    private final TaskRecord record;
    private final TaskServices services;
    private final TaskThreads threads;
    private final Consumer<FromAgent> master;
    private SecretValues values = SecretValues.NONE;
    private Optional<EventLoop.Timer> renewal = Optional.empty();

    /** @param master sends a message to the master; drops it without a session */
    TaskSecrets(TaskRecord record, TaskServices services, TaskThreads threads, Consumer<FromAgent> master) {
        this.record = record;
        this.services = services;
        this.threads = threads;
        this.master = master;
    }

    /** Requests the values from the master. */
    void request() {
        master.accept(
                new FromAgent.AskSecrets(record.frameworkId(), record.task().taskId()));
    }

    /**
     * Takes the master's answer.
     *
     * @param received values by the paths of secrets
     * @throws LaunchException when a secret does not exist
     */
    void receive(Map<String, String> received) {
        CommandSecrets wanted = record.task().command().secrets();
        List<String> missing = SecretValues.missing(record.task(), received);
        if (!missing.isEmpty()) {
            throw new LaunchException("there is no secret '" + String.join("', '", missing)
                    + "'; create it with 'slipway secret create " + missing.get(0) + "'");
        }
        values = SecretValues.of(wanted, received);
    }

    /** Takes the master's answer for a task that runs already. Of the values that it has, only its ID token changes. */
    void receiveAgain(Map<String, String> received) {
        if (!hasVariables() && SecretValues.missing(record.task(), received).isEmpty()) {
            receive(received);
        }
        TaskIdentity.of(record.task())
                .map(identity -> received.get(identity.secret()))
                .ifPresent(token -> threads.blocking(() -> replaceIdentity(token)));
    }

    private void replaceIdentity(String token) {
        try {
            Set<String> names = record.task().command().secrets().files().keySet();
            services.secretFiles().replace(record.containerId(), names, TaskIdentity.FILE, token);
        } catch (IOException e) {
            LOG.warn("task {}: cannot renew its ID token: {}", record.task().taskId(), e.toString());
        }
    }

    /** Asks for a new ID token four times in the life of one, so that it outlasts a failed attempt. */
    void renewWhile(BooleanSupplier running) {
        renewal = TaskIdentity.of(record.task())
                .map(identity -> services.loop().every(Duration.ofMillis(identity.seconds() * 250L), () -> {
                    if (running.getAsBoolean()) {
                        request();
                    }
                }));
    }

    /** Whether it has an ID token, which may have expired while the agent had no master. */
    boolean renews() {
        return renewal.isPresent();
    }

    /** Takes the variables that an earlier agent process gave to the container. The files are still there. */
    void recover(Map<String, String> variables) {
        if (!hasVariables()) {
            values = new SecretValues(variables, Map.of(), Map.of());
        }
    }

    /** Whether it knows all variables that the container gets. */
    boolean hasVariables() {
        return record.task().command().secrets().variables().keySet().stream()
                .allMatch(name -> name.equals(ContainerInfo.PULL_CONFIG_VARIABLE)
                        || values.variables().containsKey(name));
    }

    /** The values for the task's environment. */
    Map<String, String> variables() {
        return values.variables();
    }

    /** Whether the task gets secrets as files, or config files. */
    boolean hasFiles() {
        return !record.task().command().secrets().files().isEmpty()
                || !record.task().options().files().isEmpty();
    }

    /**
     * Writes the files. Blocks.
     *
     * @param environment the variables for templates
     * @throws IllegalArgumentException when the task is invalid; the message is for its owner
     * @throws LaunchException when the agent cannot write them
     */
    void writeFiles(Map<String, String> environment) {
        try {
            services.secretFiles().write(record.containerId(), record.sandbox(), values.files());
            services.secretFiles()
                    .writeConfig(
                            record.containerId(),
                            record.sandbox(),
                            record.task().options().files(),
                            new FileContents(values.byPath(), environment));
        } catch (IllegalArgumentException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new LaunchException("cannot write its secrets and config files: " + e, e);
        }
    }

    /** Forgets the values and deletes the files. */
    void remove() {
        values = SecretValues.NONE;
        renewal.ifPresent(EventLoop.Timer::cancel);
        if (!hasFiles()) {
            return;
        }
        threads.blocking(() -> {
            try {
                services.secretFiles().remove(record.containerId());
            } catch (IOException e) {
                LOG.warn(
                        "task {}: cannot delete the files of its secrets; the agent retries at its next start",
                        record.task().taskId(),
                        e);
            }
        });
    }
}
