package io.slipway.agent.exec;

import io.slipway.agent.container.Exec;
import io.slipway.mesosapi.TaskId;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands that people run in the tasks of an agent, each on a thread of its own. Thread-safe. */
public final class ExecSessions implements AutoCloseable {
    /** How many can exist at a time. */
    static final int MAX = 32;

    /** How many forwarded connections can exist in addition. */
    static final int MAX_CONNECTIONS = 64;

    /** A command whose client has not asked for output for so long is killed. */
    static final Duration ABANDONED = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(ExecSessions.class);

    private final EventLoop loop;
    private final Ids ids;
    private final Map<String, Running> all = new ConcurrentHashMap<>();

    /** @param usedNanos when its client last sent a request */
    private record Running(TaskId task, ExecSession session, Thread thread, AtomicLong usedNanos, boolean connection) {}

    /** @param loop for timers */
    public ExecSessions(EventLoop loop, Ids ids) {
        this.loop = loop;
        this.ids = ids;
    }

    /** What a session does. */
    public interface Work {
        /** Blocks, and returns the exit code. */
        int run(ExecSession streams) throws IOException, InterruptedException;
    }

    /**
     * Starts a session, and returns its id; empty if there are too many.
     *
     * @param what for messages, such as "run ls"
     */
    public Optional<String> start(TaskId task, String what, Work work) {
        return start(task, what, false, work);
    }

    /** @param connection whether it counts as one, so that a pool of them leaves room for commands */
    synchronized Optional<String> start(TaskId task, String what, boolean connection, Work work) {
        if (all.values().stream().filter(one -> one.connection() == connection).count()
                >= (connection ? MAX_CONNECTIONS : MAX)) {
            return Optional.empty();
        }
        String id = ids.uuid().toString();
        ExecSession session = new ExecSession();
        Thread thread = Exec.copying(() -> {
            try {
                session.ended(new ExecSession.End(work.run(session), ""));
            } catch (IOException | RuntimeException e) {
                session.ended(new ExecSession.End(0, "cannot " + what + ": " + e.getMessage()));
            }
        });
        LOG.info("a session in task {}: {}", task, what);
        all.put(
                id,
                new Running(task, session, thread, new AtomicLong(loop.clock().nanoTime()), connection));
        watch(id);
        return Optional.of(id);
    }

    private void watch(String id) {
        loop.schedule(ABANDONED.dividedBy(4), () -> {
            Running running = all.get(id);
            if (running != null && loop.clock().nanoTime() - running.usedNanos().get() >= ABANDONED.toNanos()) {
                stop(id);
            } else if (running != null) {
                watch(id);
            }
        });
    }

    /** A session is only found with its task, on which the client's permission depends. */
    Optional<ExecSession> use(TaskId task, String id) {
        Optional<Running> found = Optional.ofNullable(all.get(id))
                .filter(running -> running.task().equals(task));
        found.ifPresent(running -> running.usedNanos().set(loop.clock().nanoTime()));
        return found.map(Running::session);
    }

    /** Kills the command if it runs, and forgets it. */
    void stop(String id) {
        Running running = all.remove(id);
        if (running != null) {
            running.thread().interrupt();
        }
    }

    @Override
    public void close() {
        all.keySet().forEach(this::stop);
    }
}
