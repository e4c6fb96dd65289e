package io.slipway.master.http;

import io.slipway.http.HttpResponse;
import io.slipway.http.RecordIo;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An agent's session over HTTP: writes the master's messages as RecordIO while the agent reads. Messages wait until
 * the connection takes them: a few launches with config files would overflow the server's queue, and they share that
 * content until they are encoded. If too many wait, the session ends. Thread-safe.
 */
final class AgentStream implements AgentGateway.Listener {
    static final int WAITING_MAX = 10_000;

    private static final int PIECE_BYTES = 64 * 1024;

    private final HttpResponse.StreamSink sink;
    private final String caller;
    private final Function<ToAgent, byte[]> encoder;
    private final CompletableFuture<AgentGateway.Session> session = new CompletableFuture<>();
    /** Also the lock of {@link #closing}. */
    private final Queue<ToAgent> waiting = new ArrayDeque<>();

    private boolean closing;
    private long sequence;

    /** @param caller the owner of the session, as returned by {@link AgentProof#caller} */
    AgentStream(HttpResponse.StreamSink sink, String caller, Function<ToAgent, byte[]> encoder) {
        this.sink = sink;
        this.caller = caller;
        this.encoder = encoder;
    }

    boolean isOf(String who) {
        return caller.equals(who);
    }

    void open(AgentGateway gateway, FromAgent.Register register) {
        sink.onClose(() -> session.thenAccept(AgentGateway.Session::close));
        AgentGateway.Session opened = gateway.open(this);
        opened.send(register);
        session.complete(opened);
    }

    /** Passes messages on. Returns false and ends the session if they are out of order. */
    synchronized boolean take(long number, List<FromAgent> messages) {
        if (number != sequence + 1) {
            sink.close();
            return false;
        }
        sequence = number;
        session.thenAccept(open -> messages.forEach(open::send));
        return true;
    }

    /** The agent sent its last message. */
    void end() {
        sink.close();
    }

    @Override
    public void onMessage(ToAgent message) {
        synchronized (waiting) {
            if (waiting.size() >= WAITING_MAX) {
                giveUp();
            } else if (!closing) {
                waiting.add(message);
            }
            write();
        }
    }

    @Override
    public void onClosed(String reason) {
        synchronized (waiting) {
            closing = true;
            write();
        }
    }

    private void write() {
        synchronized (waiting) {
            while (!waiting.isEmpty() && !sink.isBehind()) {
                if (!sink.send(nextPiece())) {
                    giveUp();
                }
            }
            if (!waiting.isEmpty()) {
                sink.whenDrained(this::write);
            } else if (closing) {
                sink.close();
            }
        }
    }

    private byte[] nextPiece() {
        ByteArrayOutputStream piece = new ByteArrayOutputStream();
        while (!waiting.isEmpty() && piece.size() < PIECE_BYTES) {
            piece.writeBytes(RecordIo.frame(encoder.apply(waiting.remove())));
        }
        return piece.toByteArray();
    }

    private void giveUp() {
        waiting.clear();
        closing = true;
        session.thenAccept(AgentGateway.Session::close);
    }
}
