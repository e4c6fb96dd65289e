package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.CommandOutcome;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ContainerUsage;
import io.slipway.agent.container.Exec;
import io.slipway.agent.container.Freezer;
import io.slipway.json.Json;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo.PortMapping;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one container, with one thread for its end and one for its output. Its states are: running, engine away,
 * ended, removed.
 *
 * <p>Running to engine away: a request gets no answer; back with the next answer. To ended: the engine says that it
 * does not run or does not exist, or the engine has been away for {@link #ENGINE_GRACE} and the container's process is
 * not to be seen. A request that breaks is never taken for the end. Ended to removed: the rest of the output is copied
 * and the exit is on disk.
 */
final class DockerContainer implements Container {
    private static final Logger LOG = LoggerFactory.getLogger(DockerContainer.class);
    private static final Duration ENGINE_GRACE = Duration.ofMinutes(10);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(5);
    private static final int SIGKILLED = 137;

    private final Engine engine;
    private final Clock clock;
    private final ContainerSpec spec;
    private final ExecStarts starts;
    private final Freezer freezer;
    private final Started started;
    private final ContainerOutput output;
    private final Optional<String> image;
    private final String path;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<ContainerExit> exited = new CompletableFuture<>();
    private final CompletableFuture<String> warning = new CompletableFuture<>();
    private final CompletableFuture<Map<String, String>> imageVolumes = new CompletableFuture<>();
    private final AtomicLong cpuMilli;
    private final Map<String, String> secrets = new ConcurrentHashMap<>();
    private volatile boolean stopping;
    private volatile boolean lostNetwork;
    private @Nullable CompletableFuture<ContainerUsage> measuring;

    DockerContainer(
            Engine engine,
            Clock clock,
            ContainerSpec spec,
            Started started,
            ContainerOutput output,
            Optional<String> image) {
        this.image = image;
        this.engine = engine;
        this.clock = clock;
        this.spec = spec;
        this.started = started;
        this.output = output;
        this.starts = ExecStarts.of(engine);
        this.freezer = new Freezer(new EnginePause(engine, started, spec.records(), starts));
        this.path = "/containers/" + started.id();
        this.cpuMilli = new AtomicLong(spec.limits().cpuMilli());
    }

    /** Its share of the processors. */
    long cpuMilli() {
        return spec.limits().borrowed() ? 0 : cpuMilli.get();
    }

    @Override
    public Optional<String> image() {
        return image;
    }

    @Override
    public CompletableFuture<Map<String, String>> imageVolumes() {
        return imageVolumes;
    }

    /** Starts watching, until the container has ended or the engine's threads are closed. */
    void watch() {
        engine.run(() -> {
            try {
                new EnginePause(engine, started, spec.records(), starts).thaw(); // of an earlier agent process
                Future<?> copying = engine.threads().submit(this::copyOutput);
                ContainerExit exit = awaitEnd();
                ended.countDown();
                awaitOutput(copying);
                remove(exit);
                exited.complete(exit);
            } catch (InterruptedException | RejectedExecutionException e) {
                LOG.debug("no longer watching {}", spec, e);
            }
        });
    }

    /** Kills it when the container that holds its network ends: it would run on, and nobody could reach it. */
    void endWithNetwork(String holder) {
        engine.run(() -> {
            try {
                while (ended.getCount() > 0 && !engine.awaitEnd(holder)) {
                    pause();
                }
                if (ended.getCount() > 0) {
                    lostNetwork = true;
                    stop(Duration.ZERO);
                }
            } catch (InterruptedException e) {
                LOG.debug("no longer watching the network of {}", spec, e);
            }
        });
    }

    private ContainerExit awaitEnd() throws InterruptedException {
        long answeredNanos = clock.nanoTime();
        boolean away = false;
        for (boolean waited = false; ; waited = true) {
            try {
                JsonNode inspected = engine.get(path + "/json");
                readSecrets(inspected);
                imageVolumes.complete(new ImageVolumes(spec).created(inspected));
                // Podman says that a container no longer runs as soon as it is asked to stop it.
                if (!inspected.at("/State/Running").asBoolean()
                        && !inspected.at("/State/Status").asText().equals("stopping")) {
                    return away ? withEngine(exit(inspected)) : exit(inspected);
                }
                away = false;
                if (waited) {
                    pause();
                }
                JsonNode _ = engine.stream(Engine.Call.of("POST", path + "/wait"), Engine::json);
            } catch (EngineException e) {
                if (e.isNotFound()) {
                    return new ContainerExit(null, null, "its container was removed from the engine by somebody else");
                }
                pause();
                if (!away) {
                    LOG.warn("{}: {}; the task is left alone", spec, e.getMessage());
                    answeredNanos = clock.nanoTime();
                    away = true;
                }
                if (clock.nanoTime() - answeredNanos > ENGINE_GRACE.toNanos()
                        && started.process(started.pid()).isEmpty()) {
                    return new ContainerExit(
                            null, null, "lost for " + ENGINE_GRACE.toMinutes() + " minutes: " + e.getMessage());
                }
            }
        }
    }

    private void readSecrets(JsonNode inspected) {
        for (JsonNode variable : inspected.at("/Config/Env")) {
            String[] parts = variable.asText().split("=", 2);
            if (parts.length == 2 && spec.secrets().contains(parts[0])) {
                secrets.put(parts[0], parts[1]);
            }
        }
    }

    @Override
    public Map<String, String> secrets() {
        return Map.copyOf(secrets);
    }

    /** Ends early when the container has ended. */
    private void pause() throws InterruptedException {
        boolean _ = ended.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Servers end with 0 when their engine stops them. For an app that may end, that must not count as done. */
    private ContainerExit withEngine(ContainerExit exit) {
        boolean mayEnd = "true".equals(spec.environment().get("MARATHON_APP_LABEL_" + TaskInfo.MAY_END_LABEL));
        return mayEnd && Objects.equals(exit.code(), 0)
                ? new ContainerExit(null, null, "its container ended while the engine was down")
                : exit;
    }

    private ContainerExit exit(JsonNode inspected) throws EngineException {
        JsonNode state = inspected.path("State");
        int code = state.path("ExitCode").asInt();
        // A task that has survived the loss of a child, and then ends as it should, has not failed.
        boolean outOfMemory =
                code != 0 && (state.path("OOMKilled").asBoolean() || (code == SIGKILLED && !stopping && hadOomEvent()));
        return new ContainerExit(
                code,
                outOfMemory
                        ? ContainerRecords.outOfMemory(
                                inspected.at("/HostConfig/Memory").asLong())
                        : null,
                lostNetwork
                        ? "the container that holds the network of its pod has ended"
                        : state.path("Error").asText("") + (code == 0 || stopping ? "" : otherArchitecture(inspected)));
    }

    /** Engines start such an image, because there may be an emulator; without one it fails with an obscure message. */
    private String otherArchitecture(JsonNode inspected) throws EngineException {
        String wanted = engine.find("/images/" + inspected.path("Image").asText() + "/json")
                .map(image -> image.path("Architecture").asText())
                .orElse("");
        String own = engine.get("/version").path("Arch").asText();
        return wanted.isEmpty() || wanted.equals(own)
                ? ""
                : "its image is for " + wanted + " and this agent is " + own + "; build it with --platform linux/"
                        + own;
    }

    /** With cgroups of version 2 the engine may learn of the kill after the exit; then it only has an event. */
    private boolean hadOomEvent() throws EngineException {
        ObjectNode filters = Json.object();
        filters.putArray("container").add(started.id());
        filters.putArray("event").add("oom");
        String query = "/events?since=" + started.at().minusSeconds(60).getEpochSecond() + "&until="
                + clock.now().plusSeconds(1).getEpochSecond() + "&filters=" + Engine.encode(filters);
        try {
            return engine.within(Engine.TIMEOUT, Engine.Call.of("GET", query), body -> body.read() == '{');
        } catch (EngineException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return false;
        }
    }

    private void copyOutput() {
        try {
            boolean last;
            do {
                last = ended.getCount() == 0;
                String query = "/logs?stdout=1&stderr=1&timestamps=1&follow=" + !last + "&since=" + output.since();
                try {
                    long _ = engine.stream(Engine.Call.of("GET", path + query), this::copy);
                } catch (EngineException e) {
                    if (!e.isUnanswered() && !e.isNotFound() && !last) {
                        warning.complete("its output is not copied to the sandbox: " + e.getMessage());
                    }
                }
                pause();
            } while (!last);
        } catch (InterruptedException e) {
            LOG.debug("no longer copying the output of {}", spec, e);
        }
    }

    private long copy(InputStream body) throws IOException {
        return output.copy(new Frames(body, started.terminal()));
    }

    private void awaitOutput(Future<?> copying) throws InterruptedException {
        try {
            Object _ = copying.get(OUTPUT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("{}: the end of its output may be missing: {}", spec, e.toString());
            copying.cancel(true);
        }
    }

    private void remove(ContainerExit exit) {
        try {
            new ContainerRecords(spec.records()).saveExit(exit);
            engine.remove(started.id());
        } catch (IOException e) {
            LOG.warn("cannot remove {} now; retrying later: {}", spec, e.getMessage());
        }
    }

    @Override
    public void stop(Duration grace) {
        stopping = true;
        long deadline = clock.nanoTime() + grace.toNanos();
        engine.run(() -> {
            try {
                freezer.cancel();
                while (ended.getCount() > 0) {
                    requestStop(Duration.ofNanos(Math.max(0, deadline - clock.nanoTime())));
                    pause();
                }
            } catch (InterruptedException e) {
                LOG.debug("no longer stopping {}", spec, e);
            }
        });
    }

    /** The engine sends the signal that the image names, and counts in whole seconds. */
    private void requestStop(Duration grace) {
        Engine.Call stop = Engine.Call.of("POST", path + "/stop?t=" + (grace.toMillis() + 999) / 1000);
        try {
            JsonNode _ = engine.within(grace.plus(Engine.TIMEOUT), stop, Engine::json);
        } catch (EngineException e) {
            LOG.debug("cannot stop {}; retrying", spec, e);
        }
    }

    /** One request at a time: a slow engine keeps working on those that were given up, and then stops nothing. */
    @Override
    public synchronized CompletableFuture<ContainerUsage> usage() {
        if (measuring == null || measuring.isDone()) {
            measuring = measure();
        }
        return measuring.copy().completeOnTimeout(usage(Json.object()), USAGE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public CompletableFuture<Long> layerBytes() {
        CompletableFuture<Long> size = new CompletableFuture<>();
        engine.run(() -> {
            try {
                size.complete(engine.get(path + "/json?size=1").path("SizeRw").asLong());
            } catch (EngineException e) {
                LOG.debug("cannot measure the layer of {}", spec, e);
                size.complete(0L);
            }
        });
        return size;
    }

    private CompletableFuture<ContainerUsage> measure() {
        CompletableFuture<ContainerUsage> usage = new CompletableFuture<>();
        engine.run(() -> {
            JsonNode stats = Json.object();
            try {
                Engine.Call call = Engine.Call.of("GET", path + "/stats?stream=false&one-shot=true");
                stats = engine.within(Engine.TIMEOUT, call, Engine::json);
            } catch (EngineException e) {
                LOG.debug("cannot measure {}", spec, e);
            }
            usage.complete(usage(stats));
        });
        return usage;
    }

    private ContainerUsage usage(JsonNode stats) {
        JsonNode cpu = stats.at("/cpu_stats/cpu_usage");
        JsonNode memory = stats.path("memory_stats");
        long resident = memory.at("/stats/total_rss")
                .asLong(memory.at("/stats/anon").asLong(memory.path("usage").asLong()));
        return new ContainerUsage(
                stats.at("/pids_stats/current").asInt(),
                cpu.path("usage_in_usermode").asLong() / 1e9,
                cpu.path("usage_in_kernelmode").asLong() / 1e9,
                resident,
                spec.limits().memoryBytes(),
                memory.at("/stats/total_cache").asLong(memory.at("/stats/file").asLong()),
                memory.at("/stats/total_shmem").asLong(memory.at("/stats/shmem").asLong()),
                stats.at("/cpu_stats/throttling_data/throttled_time").asLong() / 1e9);
    }

    @Override
    public CompletableFuture<CommandOutcome> execute(String command, Duration timeout) {
        CompletableFuture<CommandOutcome> outcome = new CompletableFuture<>();
        engine.run(() -> {
            try {
                outcome.complete(new ContainerExec(engine, started, starts).run(command, timeout));
            } catch (EngineException e) {
                outcome.completeExceptionally(e); // a problem of the machine, not of the task
            }
        });
        return outcome;
    }

    @Override
    public int exec(Exec exec) throws IOException, InterruptedException {
        return new ContainerExec(engine, started, starts).run(exec);
    }

    @Override
    public boolean hasTerminal() {
        return started.terminal();
    }

    @Override
    public void attach(Exec.Input input, Exec.Output output) throws IOException, InterruptedException {
        new ContainerExec(engine, started, starts).attach(input, output);
    }

    @Override
    public CompletableFuture<Void> raise(ContainerLimits limits) {
        CompletableFuture<Void> raised = new CompletableFuture<>();
        engine.run(() -> {
            try {
                ObjectNode update =
                        ContainerRequest.raised(engine.get(path + "/json").path("HostConfig"), limits);
                JsonNode _ = update.isEmpty() ? update : engine.send(Engine.Call.post(path + "/update", update));
                cpuMilli.accumulateAndGet(limits.cpuMilli(), Math::max);
                raised.complete(null);
            } catch (EngineException e) {
                raised.completeExceptionally(e);
            }
        });
        return raised;
    }

    @Override
    public Optional<InetSocketAddress> direct(int port) {
        if (started.address().isEmpty()) {
            return Optional.empty();
        }
        List<PortMapping> mappings =
                spec.image() == null ? List.of() : spec.image().container().portMappings();
        int inside = mappings.stream()
                .filter(mapping -> mapping.hostPort() == port)
                .map(PortMapping::containerPort)
                .findFirst()
                .orElse(port);
        return Optional.of(InetSocketAddress.createUnresolved(started.address(), inside));
    }

    @Override
    public ContainerId id() {
        return spec.id();
    }

    @Override
    public long pid() {
        return started.pid();
    }

    @Override
    public CompletableFuture<ContainerExit> exited() {
        return exited;
    }

    @Override
    public Instant started() {
        return started.at();
    }

    @Override
    public CompletableFuture<String> warning() {
        return warning;
    }

    @Override
    public List<Long> processIds() {
        return started.processIds();
    }

    @Override
    public Freezer freezer() {
        return freezer;
    }

    @Override
    public Optional<String> atGateway() {
        return Optional.of(started.atGateway()).filter(address -> !address.isEmpty());
    }
}
