package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.Exec;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.staging.EngineStore;
import io.slipway.agent.staging.FileTools;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.mesosapi.ContainerId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs programs as root for an agent that is not: each in a container without a network that can write to one folder.
 * Thread-safe; blocks.
 */
final class EngineTools implements ForeignFiles, FileTools {
    private static final Logger LOG = LoggerFactory.getLogger(EngineTools.class);

    private final Engine engine;
    private final DockerSettings settings;
    private final Set<ContainerId> wanted;
    private final AtomicLong numbers;
    private final @Nullable Reach reach;
    private volatile boolean proven;

    /** What the programs of {@link #connected} have beside their folder. */
    private record Reach(List<Path> written, List<Path> read) {}

    /**
     * @param wanted the containers that are no orphans
     * @param now keeps the names of its containers apart from those of an earlier process
     */
    EngineTools(Engine engine, DockerSettings settings, Set<ContainerId> wanted, Instant now) {
        this.engine = engine;
        this.settings = settings;
        this.wanted = wanted;
        this.numbers = new AtomicLong(now.toEpochMilli());
        this.reach = null;
    }

    private EngineTools(EngineTools plain, Reach reach) {
        this.engine = plain.engine;
        this.settings = plain.settings;
        this.wanted = plain.wanted;
        this.numbers = plain.numbers;
        this.reach = reach;
    }

    @Override
    public FileTools connected(List<Path> written, List<Path> read) {
        List<Path> withAuthorities = new ArrayList<>(read);
        withAuthorities.addAll(List.of(Path.of("/etc/ssl"), Path.of("/etc/pki")));
        return new EngineTools(this, new Reach(written, withAuthorities));
    }

    @Override
    public Optional<FileTools> asRoot(boolean forImage) throws IOException {
        if (Sandboxes.canSwitchUsers() || !(forImage || EngineSockets.wasUsed(settings.state()))) {
            return Optional.empty();
        }
        try {
            if (MachinePrograms.isVirtual(engine.info())) {
                return Optional.empty();
            }
            if (!proven) {
                EngineSockets.markUsed(settings);
                run(settings.state(), "tar", "--version");
                proven = true;
            }
            return Optional.of(this);
        } catch (IOException | IllegalArgumentException e) {
            if (e instanceof InterruptedIOException
                    || (forImage && e instanceof EngineException away && away.isUnanswered())) {
                throw e;
            }
            LOG.warn("cannot work on the files of containers through the engine: {}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Exit read(Path folder, List<String> command, OutputStream output) throws IOException {
        WholeOutput whole = new WholeOutput(output, "end of " + nextId());
        Exit exit = execute(folder, whole.around(command), (bytes, sizes) -> whole.await(), whole::accept);
        if (!whole.isComplete()) {
            throw new IOException("the engine has cut off the output of " + command.get(0) + "; " + exit);
        }
        return exit;
    }

    @Override
    public Exit write(Path folder, List<String> command, Source input) throws IOException {
        AtomicReference<@Nullable IOException> failure =
                new AtomicReference<>(new InterruptedIOException("the engine has cut off the input"));
        Exit exit = execute(folder, command, (bytes, sizes) -> failure.set(feed(input, bytes)), none -> {});
        IOException failed = failure.get();
        if (failed != null && (exit.code() == 0 || !(failed instanceof InterruptedIOException))) {
            throw failed;
        }
        return exit;
    }

    /** Returns a failure of the input, and throws one of the program. */
    private static @Nullable IOException feed(Source input, Exec.Receiver<byte[]> program)
            throws IOException, InterruptedException {
        while (true) {
            byte[] piece;
            try {
                piece = input.next();
            } catch (IOException e) {
                return e;
            }
            if (piece.length == 0) {
                return null;
            }
            program.accept(piece);
        }
    }

    @Override
    public Optional<EngineStore> store() {
        return Optional.of(new LocalVolumes(engine, settings, wanted, this::nextId));
    }

    private ContainerId nextId() {
        return new ContainerId("files-" + settings.agent() + "-" + numbers.incrementAndGet());
    }

    private Exit execute(Path folder, List<String> command, Exec.Input input, Consumer<byte[]> output)
            throws IOException {
        ContainerId id = nextId();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        wanted.add(id);
        try {
            int code = new ContainerExec(engine, start(id, folder))
                    .run(new Exec(command, null, null, input, (error, bytes) -> {
                        if (error) {
                            errors.write(bytes, 0, Math.min(bytes.length, MESSAGE_BYTES - errors.size()));
                        } else {
                            output.accept(bytes);
                        }
                    }));
            return new Exit(code, errors.toString(StandardCharsets.UTF_8));
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("it was cancelled");
        } finally {
            remove(id);
        }
    }

    private Started start(ContainerId id, Path folder) throws IOException {
        ObjectNode request = ContainerRequest.idle(settings, id).put("User", "0:0");
        ObjectNode host = request.putObject("HostConfig")
                .put("NetworkMode", "none")
                .put("ReadonlyRootfs", true)
                .put("UsernsMode", "host")
                .put("Init", false);
        host.putArray("SecurityOpt").add("no-new-privileges").add("label=disable");
        if (reach == null) {
            MachinePrograms.addTo(host);
        } else {
            MachinePrograms.addTo(host.put("NetworkMode", "host"), reach.read().toArray(Path[]::new));
            for (Path more : reach.written()) {
                ContainerRequest.bind(host, more.toRealPath(), more.toString(), false);
            }
        }
        ContainerRequest.bind(host, Files.exists(folder) ? folder.toRealPath() : folder, folder.toString(), false);
        PauseImage.provide(engine);
        JsonNode created = engine.send(
                Engine.Call.post("/containers/create?name=" + Engine.encode(ContainerRequest.name(id)), request));
        Started started = Started.of(created, Instant.EPOCH);
        JsonNode unused = engine.send(Engine.Call.of("POST", "/containers/" + started.id() + "/start"));
        return started;
    }

    /** Also after an interrupt, because only this ends the program. */
    private void remove(ContainerId id) {
        boolean interrupted = Thread.interrupted();
        try {
            engine.remove(ContainerRequest.name(id));
        } catch (EngineException e) {
            LOG.debug("cannot remove container {} now", id, e);
        }
        wanted.remove(id);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
