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

    /** With the engine's socket and the container. */
    private static final String KEEPER = """
        trap '' HUP INT TERM
        read -r never
        sleep 1
        curl -fs --noproxy '*' -X POST --unix-socket "$0" "http://localhost/containers/$1/unpause" ||
          docker -H "unix://$0" unpause "$1" || podman --url "unix://$0" unpause "$1"
        """;

    private final Engine engine;
    private final String container;
    private final Path mark;
    private @Nullable Process keeper;

    /** @param records the folder with the agent's files about the container */
    EnginePause(Engine engine, String container, Path records) {
        this.engine = engine;
        this.container = container;
        this.mark = records.resolve("paused");
    }

    @Override
    public void freeze() throws IOException {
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
                boolean unused = RETRY.call(
                        () -> is("Paused") && send("unpause").isObject(),
                        any -> !engine.threads().isShutdown());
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
