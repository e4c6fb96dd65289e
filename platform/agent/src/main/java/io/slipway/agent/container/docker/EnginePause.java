package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.Freezer;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses a container through its engine. If the agent dies meanwhile, a shell ends the pause with a client of this
 * machine. Without one, the next agent process does.
 */
final class EnginePause implements Freezer.Mechanism {
    private static final Logger LOG = LoggerFactory.getLogger(EnginePause.class);
    private static final Retry RETRY =
            Retry.doubling(Duration.ofMillis(200), Duration.ofSeconds(10)).attempts(60);

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** With the engine's socket and the container. */
    private static final String KEEPER = """
        trap '' HUP INT TERM
        read -r never
        sleep 1
        curl -fs --noproxy '*' -X POST --unix-socket "$0" "http://localhost/containers/$1/unpause" ||
          docker -H "unix://$0" unpause "$1" || podman --url "unix://$0" unpause "$1"
        """;

    private final Engine engine;
    private final Started started;
    private final String container;
    private final Path mark;
    private final ExecStarts starts;
    private @Nullable Process keeper;

    /** @param records the folder with the agent's files about the container */
    EnginePause(Engine engine, Started started, Path records, ExecStarts starts) {
        this.starts = starts;
        this.engine = engine;
        this.started = started;
        this.container = started.id();
        this.mark = records.resolve("paused");
    }

    @Override
    public void freeze() throws IOException {
        starts.suspend();
        Files.writeString(mark, "");
        keeper = new ProcessBuilder("/bin/sh", "-c", KEEPER, engine.socket().toString(), container)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        // No interrupt ends this wait, because the engine could pause the container after it was thawed.
        Optional<EngineException> failure =
                CompletableFuture.supplyAsync(this::pause, Blocking.THREADS).join();
        if (failure.isPresent() && is("Running") && !is("Paused")) {
            throw new IOException(
                    "its container cannot be paused: " + failure.get().getMessage(), failure.get());
        }
    }

    private Optional<EngineException> pause() {
        try {
            JsonNode unused = send("pause");
            return Optional.empty();
        } catch (EngineException e) {
            return Optional.of(e);
        }
    }

    /** Leaves a container alone that somebody else has paused. */
    @Override
    public void thaw() {
        try {
            if (Files.exists(mark)) {
                boolean unused =
                        RETRY.call(this::unpause, any -> !engine.threads().isShutdown());
                Files.deleteIfExists(mark);
            }
            if (keeper != null) {
                keeper.destroyForcibly();
            }
        } catch (IOException e) {
            LOG.error("cannot end the pause of container {}: {}", container, e.getMessage());
            if (keeper != null) {
                keeper.destroy(); // it ignores the signal, and acts because its input ends
            }
        }
        keeper = null;
        starts.resume();
    }

    /**
     * The engine hangs if the pause has caught the start of somebody else's command, and it may be down. Then the
     * kernel
     * lets the container go on. The engine only ends a pause that is in force, so that is renewed once it answers.
     */
    private boolean unpause() throws IOException {
        try {
            return engine.within(
                    PATIENCE, Engine.Call.of("POST", "/containers/" + container + "/unpause"), body -> true);
        } catch (EngineException e) {
            setInKernel(false);
            if (!is("Paused")) {
                return false;
            }
            setInKernel(true);
            return send("unpause").isObject();
        }
    }

    /** Does nothing unless this agent is root on the engine's machine. */
    private void setInKernel(boolean frozen) throws IOException {
        if (started.process(started.pid()).isEmpty()) {
            return;
        }
        for (String line : Files.readAllLines(Path.of("/proc/" + started.pid() + "/cgroup"))) {
            String[] parts = line.split(":", 3);
            boolean first = parts[1].equals("freezer");
            Path file = first
                    ? Path.of("/sys/fs/cgroup/freezer", parts[2], "freezer.state")
                    : Path.of("/sys/fs/cgroup", parts[2], "cgroup.freeze");
            if (parts[2].contains(container) && Files.isWritable(file)) {
                Files.writeString(file, first ? (frozen ? "FROZEN" : "THAWED") : (frozen ? "1" : "0"));
            }
        }
    }

    private boolean is(String state) throws EngineException {
        return engine.find("/containers/" + container + "/json")
                .filter(found -> found.at("/State/" + state).asBoolean())
                .isPresent();
    }

    private JsonNode send(String verb) throws EngineException {
        return engine.send(Engine.Call.of("POST", "/containers/" + container + "/" + verb));
    }
}
