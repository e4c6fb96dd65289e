package io.slipway.replication.raft;

import io.slipway.replication.ListenerCalls;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Connects one component with the log. */
final class Channel implements LogChannel {
    private final String name;
    private final LogListener listener;
    private final CommitPipeline pipeline;
    private final ListenerCalls listenerCalls;

    /** The last entry contained in the state that the component has. Guarded by the pipeline. */
    private long covered = -1;

    /** The number of its appends that wait to be written, and of running notifications. Guarded by the pipeline. */
    private int waiting;

    private int answering;

    /** The term in which the component leads, -1 if it does not. On its loop only. */
    private long leadingTerm = -1;

    Channel(String name, LogListener listener, CommitPipeline pipeline) {
        this.name = name;
        this.listener = listener;
        this.pipeline = pipeline;
        this.listenerCalls = new ListenerCalls(listener, this::broke);
    }

    private void broke(Throwable failure) {
        pipeline.fail(new LogException(
                "component '" + name + "' failed: " + failure + ". The log is not damaged; restart the process",
                failure));
    }

    String name() {
        return name;
    }

    LogListener listener() {
        return listener;
    }

    long leadingTerm() {
        return leadingTerm;
    }

    boolean covers(long index) {
        return index <= covered;
    }

    /** Counts a waiting append. Returns the change in the number of appends to hold back. */
    int waits() {
        waiting++;
        return answering > 0 ? 1 : 0;
    }

    /** Removes a waiting append. Returns by how much fewer appends have to be held back. */
    int goes() {
        waiting--;
        return answering > 0 ? 1 : 0;
    }

    /** Returns the change in the number of appends to hold back. */
    int beginAnswer() {
        return answering++ == 0 ? waiting : 0;
    }

    /** Returns by how much fewer appends have to be held back. */
    int endAnswer() {
        return --answering == 0 ? waiting : 0;
    }

    void restore(Snapshot.State state) {
        covered = state.index();
        listenerCalls.call(target -> {
            target.restore(state.bytes());
            if (!state.records().isEmpty()) {
                target.committed(state.records());
            }
        });
    }

    void committed(List<byte[]> records) {
        listenerCalls.call(target -> target.committed(records));
    }

    /** Completes when the component has applied all that it got so far. */
    CompletableFuture<Boolean> caughtUp() {
        var done = new CompletableFuture<Boolean>();
        listenerCalls.call(LogListener::caughtUp);
        listenerCalls.complete(() -> done.complete(true));
        return done;
    }

    void leading(long term) {
        listenerCalls.call(target -> {
            leadingTerm = term;
            target.leading(term);
        });
    }

    void following() {
        listenerCalls.call(target -> {
            leadingTerm = -1;
            target.following();
        });
    }

    /** Also called if the listener has thrown. */
    void failed(LogException cause) {
        listenerCalls.complete(() -> listener.failed(cause));
    }

    /** Runs {@code call} on the component's loop, after earlier calls. */
    void onLoop(Runnable call) {
        listenerCalls.call(target -> call.run());
    }

    void answer(Runnable call) {
        listenerCalls.complete(call);
    }

    @Override
    public int formatLevel() {
        return pipeline.formatLevel();
    }

    @Override
    public CompletableFuture<Void> append(long term, List<byte[]> records) {
        int bytes = LogChannel.checkedSize(records, maxAppendBytes());
        CompletableFuture<Void> reply = new CompletableFuture<>();
        pipeline.append(term, new Appends.Unit(this, List.copyOf(records), bytes, reply));
        return reply;
    }
}
