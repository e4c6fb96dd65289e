package io.slipway.jobs.state;

import io.slipway.replication.Core;
import java.util.function.Supplier;

/** The state of all jobs, as the log has it. On the owner's loop, except {@link #state}. */
public final class JobsCore implements Core<JobsRecord> {
    private volatile JobsState state = JobsState.EMPTY;

    /** The present state. Any thread; its latest changes may not be durable yet. */
    public JobsState state() {
        return state;
    }

    @Override
    public void apply(JobsRecord record) {
        state = state.apply(record);
    }

    @Override
    public byte[] encode(JobsRecord record) {
        return JobsCodec.encode(record);
    }

    @Override
    public JobsRecord decode(byte[] bytes) {
        return JobsCodec.decode(bytes);
    }

    @Override
    public byte[] snapshot() {
        return JobsCodec.snapshot(state);
    }

    @Override
    public Supplier<byte[]> frozen() {
        JobsState present = state;
        return () -> JobsCodec.snapshot(present);
    }

    @Override
    public void restore(byte[] snapshot) {
        state = JobsCodec.restore(snapshot);
    }
}
