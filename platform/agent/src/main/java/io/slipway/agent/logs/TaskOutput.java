package io.slipway.agent.logs;

import io.slipway.mesosapi.TaskOwner;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The two streams in one sandbox. Thread-safe. */
public final class TaskOutput {
    private final String task;
    private final Optional<TaskOwner> owner;
    private final Path sandbox;
    private final List<StreamIndex> streams;
    private volatile boolean ended = true;

    TaskOutput(String task, Path sandbox, List<StreamIndex> streams) {
        this.task = task;
        this.owner = TaskOwner.ofTask(task);
        this.sandbox = sandbox;
        this.streams = streams;
    }

    /** The id of the task, or of the executor. */
    public String task() {
        return task;
    }

    /** Its app, pod or job. */
    public Optional<TaskOwner> owner() {
        return owner;
    }

    /** The folder with its files. */
    public Path sandbox() {
        return sandbox;
    }

    /** {@code stdout}, then {@code stderr}. */
    public List<StreamIndex> streams() {
        return streams;
    }

    /** Names one of its streams among all of the agent. */
    public String key(StreamIndex stream) {
        return sandbox.getFileName() + "/" + stream.name();
    }

    /** Whether nothing more will be written. */
    public boolean hasEnded() {
        return ended;
    }

    void setEnded(boolean ended) {
        this.ended = ended;
    }
}
