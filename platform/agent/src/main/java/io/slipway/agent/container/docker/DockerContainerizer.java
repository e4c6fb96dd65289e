package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Containerizer;
import io.slipway.agent.container.EndedContainer;
import io.slipway.agent.container.EngineVolumes;
import io.slipway.agent.container.ImageCatalog;
import io.slipway.agent.container.ImageSource;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.container.Owner;
import io.slipway.agent.container.ProcessNetworks;
import io.slipway.agent.container.process.CpuWeights;
import io.slipway.agent.container.process.ProcessContainerizer;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.artifacts.image.ImageName;
import io.slipway.json.Json;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo.Network;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a container engine run each task from its image. Thread-safe. */
public final class DockerContainerizer implements Containerizer {
    private static final Logger LOG = LoggerFactory.getLogger(DockerContainerizer.class);
    private static final Duration CLEANUP_PERIOD = Duration.ofMinutes(1);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(20);

    private final DockerSettings settings;
    private final EventLoop loop;
    private final Containerizer processes;
    private final TaskOutputs outputs;
    private final Engine engine;
    private final Images images;
    private final EngineCleanup cleanup;
    private final GroupNetworks networks;
    private final Optional<SharedGateway> gateway;
    private final Gpus gpus;
    private final ForeignFiles files;
    private final EngineVolumes heldVolumes;
    private final Optional<ContainerWeights> weights;
    private final boolean canIdle;
    private final OpenFiles openFiles = OpenFiles.ofThisProcess();
    private final LaunchGate launches;
    private final Semaphore cleanups = new Semaphore(1);

    /** From before the engine is asked for a container until it is removed. Others of this agent are orphans. */
    private final Set<ContainerId> wanted = ConcurrentHashMap.newKeySet();

    private volatile EventLoop.@Nullable Timer timer;

    /**
     * Blocks, but does not connect to the engine yet.
     *
     * @param loop for timers
     * @param processes knows the users and the cgroups of this machine
     */
    public DockerContainerizer(
            DockerSettings settings,
            EventLoop loop,
            ProcessContainerizer processes,
            TaskOutputs outputs,
            Optional<SharedGateway> gateway,
            TaskNetworks cluster)
            throws IOException {
        this.settings = settings;
        this.loop = loop;
        this.launches = new LaunchGate(loop.clock());
        this.processes = processes;
        this.outputs = outputs;
        this.engine = new Engine(settings.socket());
        ImageRecords records = new ImageRecords(settings.state().resolve("images.json"));
        this.images = new Images(engine, settings, loop.clock(), records);
        this.cleanup = new EngineCleanup(engine, settings, records);
        this.networks = new GroupNetworks(engine, new EngineNetwork(engine, cluster));
        this.gateway = gateway;
        gateway.ifPresent(shared -> shared.register(settings));
        this.heldVolumes = new HeldVolumes(engine, settings, networks, new AtomicLong());
        this.files = new EngineTools(engine, settings, wanted, loop.clock().now());
        this.gpus = new Gpus(engine);
        this.canIdle = processes.cpuWeights().filter(CpuWeights::reachesEngine).isPresent();
        this.weights = processes.cpuWeights().map(machine -> new ContainerWeights(machine, engine, loop));
    }

    private ContainerOutput output(ContainerSpec spec, ContainerRecords records) throws IOException {
        return new ContainerOutput(
                outputs.of(image(spec).task().value(), spec.sandbox(), Instant.EPOCH), settings.limits(), records);
    }

    private static ImageSpec image(ContainerSpec spec) {
        return Objects.requireNonNull(spec.image(), "a container without an image");
    }

    @Override
    public CompletableFuture<Void> provideImage(ContainerSpec spec, ImageSource source, Consumer<String> progress) {
        try {
            Parameters.apply(image(spec).container().parameters(), Json.object()); // before a long pull
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new LaunchException(String.valueOf(e.getMessage()), e));
        }
        return images.provide(
                image(spec).name(), image(spec).container().forcePull(), spec.sandbox(), source, progress);
    }

    @Override
    public CompletableFuture<Container> launch(ContainerSpec spec) {
        return start(spec, false);
    }

    @Override
    public CompletableFuture<Container> relaunch(ContainerSpec spec) {
        return start(spec, true);
    }

    private CompletableFuture<Container> start(ContainerSpec spec, boolean again) {
        CompletableFuture<Container> launched = new CompletableFuture<>();
        wanted.add(spec.id());
        engine.run(() -> launches.run(() -> {
            try {
                if (again) {
                    engine.remove(ContainerRequest.name(spec.id())); // an engine that was away may still have it
                    ConfinedContainer.checkSandboxPaths(spec, image(spec).container());
                    new ContainerRecords(spec.records()).forgetRun();
                }
                launched.complete(openFiles.launch(limit -> launchNow(spec, limit)));
            } catch (IOException | RuntimeException e) {
                abandon(spec, again);
                boolean forUsers = e instanceof EngineException || e instanceof IllegalArgumentException;
                launched.completeExceptionally(
                        new LaunchException("cannot start the container: " + (forUsers ? e.getMessage() : e), e));
            }
        }));
        return launched;
    }

    private Container launchNow(ContainerSpec spec, Consumer<ObjectNode> limit) throws IOException {
        ImageSpec image = image(spec);
        Images.Present present = images.find(ImageName.parse(image.name()))
                .orElseThrow(
                        () -> new EngineException(404, "the image " + image.name() + " was deleted meanwhile", null));
        Optional<ConfinedContainer> confined = ConfinedContainer.of(spec);
        if (confined.isPresent()) {
            confined.get().prepare(image.container());
        }
        ContainerRequest requests = new ContainerRequest(
                settings, EngineHost.of(engine.info(), settings, canIdle), spec, image, path -> inSandbox(spec, path));
        ObjectNode request = requests.json(present.inspected());
        confined.ifPresent(container -> container.restrict(request));
        limit.accept(request);
        useImage(request, spec, present);
        if (GroupNetworks.holderOf(image).isEmpty()) {
            networks.choose(request, spec.id());
        }
        ContainerNames names = new ContainerNames(settings, gateway, spec.environment());
        Optional<ContainerId> holder = GroupNetworks.holderOf(image);
        if (holder.isPresent()) {
            networks.use(spec.id(), holder.get());
            JsonNode running = networks.provide(holder.get(), requests.holder(holder.get()), names);
            requests.join(request, running.path("Id").asText());
        }
        ContainerRecords records = new ContainerRecords(spec.records());
        ContainerOutput output = output(spec, records);
        output.create();
        records.saveCreating();
        String user = request.path("User")
                .asText(present.inspected().at("/Config/User").asText(""));
        new VolumeSeeds(engine, files, settings.agent(), spec)
                .fill(present.name(), image.container(), ContainerUsers.isRoot(user) || image.group() != null);
        String name = ContainerRequest.name(spec.id());
        NewVolumes volumes = NewVolumes.of(engine, image.container());
        JsonNode created = names.create(request, () -> {
            OwnResolver.mount(request, spec.records());
            return gpus.create("/containers/create?name=" + Engine.encode(name), request, image.gpus());
        });
        String id = created.path("Id").asText();

        Optional<Owner> owner = ContainerUsers.of(engine, id, user);
        FileOwners.give(engine, id, image.files(), owner);
        if (owner.isPresent()) {
            FolderOwner folders = new FolderOwner(files, owner.get());
            folders.giveAll(spec);
            volumes.give(engine, folders);
        }
        startCreated(id);
        JsonNode inspected = engine.get("/containers/" + id + "/json");
        Started started = started(spec, inspected);
        records.saveStarted(started);
        Container container = watch(spec, started, output, images.withDigest(image, present));
        container.imageVolumes().complete(new ImageVolumes(spec).created(inspected));
        names.warning().ifPresent(container.warning()::complete);
        return container;
    }

    private static void useImage(ObjectNode request, ContainerSpec spec, Images.Present image) {
        request.put("Image", image.name());
        new ImageVolumes(spec).mount(request, image.inspected());
        if (spec.folders().stream().anyMatch(StagedVolume::isPersistent)) {
            // Nothing reads the result of the image's own check, and it would start commands during a backup's pause.
            request.putObject("Healthcheck").putArray("Test").add("NONE");
        }
    }

    private void startCreated(String id) throws EngineException {
        try {
            JsonNode _ = engine.send(Engine.Call.of("POST", "/containers/" + id + "/start"));
        } catch (EngineException e) {
            if (OpenFiles.isRefusal(e)) {
                engine.remove(id);
            }
            throw e;
        }
    }

    private Started started(ContainerSpec spec, JsonNode inspected) throws EngineException {
        Started own = Started.of(inspected, loop.clock().now());
        Optional<ContainerId> holder = GroupNetworks.holderOf(image(spec));
        return holder.isEmpty()
                ? own
                : engine.find("/containers/" + ContainerRequest.name(holder.get()) + "/json")
                        .map(found -> own.on(Started.of(found, own.at())))
                        .orElse(own);
    }

    /** Follows links to volumes and secrets, and creates a missing folder. */
    private static Path inSandbox(ContainerSpec spec, String path) {
        try {
            Path wanted = spec.sandbox().resolve(path);
            return (Files.exists(wanted) ? wanted : Files.createDirectories(wanted)).toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the volume '" + path + "' in the sandbox", e);
        }
    }

    /** A failed launch leaves nothing; if the engine is away, the next cleanup sees to that. */
    private void abandon(ContainerSpec spec, boolean hasRun) {
        ContainerId id = spec.id();
        if (Thread.currentThread().isInterrupted()) {
            return; // the next agent process decides
        }
        wanted.remove(id);
        try {
            engine.remove(ContainerRequest.name(id));
            if (!hasRun) {
                new ImageVolumes(spec).discard(engine);
            }
        } catch (EngineException e) {
            LOG.debug("cannot remove container {} now", id, e);
        }
        networks.leave(id);
    }

    private Container watch(ContainerSpec spec, Started started, ContainerOutput output, Optional<String> digested) {
        DockerContainer container = new DockerContainer(engine, loop.clock(), spec, started, output, digested);
        Network network = image(spec).container().network();
        DesktopNetwork.warning(
                        network == null ? Network.Mode.HOST : network.mode(),
                        System.getProperty("os.name"),
                        settings.socket())
                .ifPresent(container.warning()::complete);
        wanted.add(spec.id());
        container.exited().thenRun(() -> wanted.remove(spec.id()));
        GroupNetworks.holderOf(image(spec)).ifPresent(holder -> {
            networks.use(spec.id(), holder);
            container.exited().thenRun(() -> engine.run(() -> networks.leave(spec.id())));
            container.endWithNetwork(ContainerRequest.name(holder));
        });
        weights.ifPresent(all -> all.add(container));
        container.watch();
        return container;
    }

    @Override
    public CompletableFuture<Optional<Container>> recover(ContainerSpec spec) {
        CompletableFuture<Optional<Container>> recovered = new CompletableFuture<>();
        engine.run(() -> {
            try {
                recovered.complete(recoverNow(spec));
            } catch (IOException | RuntimeException e) {
                recovered.completeExceptionally(e);
            }
        });
        return recovered;
    }

    /** The engine is only asked about a launch that was cut off, so it need not run when the agent starts. */
    private Optional<Container> recoverNow(ContainerSpec spec) throws IOException {
        ContainerRecords records = new ContainerRecords(spec.records());
        Optional<Started> started = records.started();
        Optional<ContainerExit> exit = records.exit();
        if (exit.isPresent()) {
            return Optional.of(
                    new EndedContainer(spec.id(), started.map(Started::at).orElse(Instant.EPOCH), exit.get()));
        }
        if (started.isEmpty() && records.isCreating()) {
            String name = ContainerRequest.name(spec.id());
            Optional<JsonNode> inspected = engine.find("/containers/" + name + "/json")
                    .filter(found -> !found.at("/State/Status").asText().matches("created|configured|initialized"));
            if (inspected.isEmpty()) {
                engine.remove(name);
            } else {
                started = Optional.of(started(spec, inspected.get()));
                records.saveStarted(started.get());
            }
        }
        return started.isEmpty()
                ? Optional.empty()
                : Optional.of(watch(spec, started.get(), output(spec, records), Optional.empty()));
    }

    @Override
    public void stopUnknown(ContainerId id, Path records) {
        // It is an orphan now, and removeOrphans follows.
    }

    /** Also from now on every minute, because the engine may be away, and together with old images. */
    @Override
    public void removeOrphans(Set<ContainerId> known) {
        engine.run(this::cleanUp);
        timer = loop.every(CLEANUP_PERIOD, () -> engine.run(this::cleanUp));
    }

    /** An upgraded home may lack the file. A full disk must not prevent the cleanup that frees space. */
    private void writeLabel() {
        try {
            EngineSockets.markUsed(settings);
        } catch (IOException e) {
            LOG.info("cannot write the label of this agent's containers; retrying: {}", e.getMessage());
        }
    }

    private void cleanUp() {
        if (!EngineSockets.wasUsed(settings.state()) || !cleanups.tryAcquire()) {
            return;
        }
        try {
            writeLabel();
            cleanup.removeOrphans(id -> wanted.contains(id) || networks.isUsed(id));
            cleanup.deleteImages(loop.clock().now());
        } catch (IOException e) {
            LOG.info("cannot clean up containers and images; retrying: {}", e.getMessage());
        } finally {
            cleanups.release();
        }
    }

    @Override
    public List<String> asUser(@Nullable String user, @Nullable Confinement confinement) {
        // A confined task may be any user in its image, but not on the machine.
        return processes.asUser(confinement == null ? user : confinement.user(), confinement);
    }

    /** An engine that no task has needed is left alone: it may be off on purpose, and a request can start it. */
    @Override
    public Optional<String> fault() {
        try {
            if (EngineSockets.wasUsed(settings.state())) {
                int _ = engine.within(PING_TIMEOUT, Engine.Call.of("GET", "/_ping"), InputStream::read);
            }
            return Optional.empty();
        } catch (EngineException e) {
            return e.isNotFound() ? Optional.empty() : Optional.ofNullable(e.getMessage());
        }
    }

    @Override
    public Optional<ImageCatalog> catalog() {
        return Optional.of(new EngineImages(engine, settings, cleanup, images));
    }

    @Override
    public Optional<ProcessNetworks> networks() {
        return Optional.of(new HeldNetworks(engine, settings, networks, gateway));
    }

    @Override
    public Optional<EngineVolumes> volumes() {
        return Optional.of(heldVolumes);
    }

    @Override
    public Optional<ForeignFiles> files() {
        return Optional.of(files);
    }

    @Override
    public String isolation() {
        return "images run in the engine at " + settings.socket();
    }

    @Override
    public void close() {
        EventLoop.Timer running = timer;
        if (running != null) {
            running.cancel();
        }
        engine.close();
        weights.ifPresent(ContainerWeights::close);
    }
}
