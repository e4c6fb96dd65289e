package io.slipway.agent;

import io.slipway.agent.backup.AgentBackups;
import io.slipway.agent.backup.VolumeUser;
import io.slipway.agent.check.NetworkProber;
import io.slipway.agent.checkpoint.Checkpoints;
import io.slipway.agent.cleanup.DiskCleanup;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.Containerizers;
import io.slipway.agent.container.docker.SharedGateway;
import io.slipway.agent.container.process.NodeFolders;
import io.slipway.agent.disk.DiskGuard;
import io.slipway.agent.disk.SandboxSizes;
import io.slipway.agent.exec.ExecSessions;
import io.slipway.agent.executor.ExecutorPort;
import io.slipway.agent.fetch.TaskFetcher;
import io.slipway.agent.http.AgentApi;
import io.slipway.agent.http.AgentSnapshots;
import io.slipway.agent.http.DcosMetrics;
import io.slipway.agent.http.DiskApi;
import io.slipway.agent.http.ExecutorApi;
import io.slipway.agent.http.FilesApi;
import io.slipway.agent.http.ImagePullApi;
import io.slipway.agent.http.ImageResolveApi;
import io.slipway.agent.http.ImagesApi;
import io.slipway.agent.http.JavaApi;
import io.slipway.agent.http.PortProbeApi;
import io.slipway.agent.identity.AgentEvents;
import io.slipway.agent.identity.AgentIdentity;
import io.slipway.agent.jdk.JdkSearch;
import io.slipway.agent.jdk.JdkWatch;
import io.slipway.agent.jdk.Jdks;
import io.slipway.agent.jdk.MachineJdks;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.machine.Boot;
import io.slipway.agent.machine.FolderSizes;
import io.slipway.agent.machine.WorkFolder;
import io.slipway.agent.machine.WorkerThreads;
import io.slipway.agent.pressure.Inodes;
import io.slipway.agent.pressure.MachineReader;
import io.slipway.agent.pressure.PressureGauge;
import io.slipway.agent.pressure.PressureMonitor;
import io.slipway.agent.pressure.Reading;
import io.slipway.agent.pressure.SpaceWatch;
import io.slipway.agent.pressure.StartProbes;
import io.slipway.agent.recovery.TaskRecovery;
import io.slipway.agent.registration.MasterConnection;
import io.slipway.agent.registration.MasterMessages;
import io.slipway.agent.sandbox.SandboxCollector;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.secret.SecretFiles;
import io.slipway.agent.task.TaskOrders;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.agent.task.TaskServices;
import io.slipway.agent.task.VolumeDeletion;
import io.slipway.agent.usage.UsageMonitor;
import io.slipway.agent.volume.VolumeDataApi;
import io.slipway.agent.volume.Volumes;
import io.slipway.http.HttpHandler;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.jdk.JdkCopies;
import io.slipway.runtime.loop.EventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agent: connects its parts, starts and closes them. Its public methods are thread-safe. All mutable state belongs
 * to the event loop that it is given; blocking work runs on threads of its own.
 *
 * <p>At its start it first recovers the tasks of its earlier process and then registers, so that the master learns
 * about all of them at once.
 */
public final class Agent {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
    private static final long CLOSE_SECONDS = 60;

    private final EventLoop loop;
    private final WorkFolder work;
    private final WorkerThreads threads;
    private final TaskServices services;
    private final AgentIdentity identity;
    private final AgentEvents events;
    private final TaskRegistry tasks;
    private final StartProbes probes;
    private final PressureMonitor pressure;
    private final SpaceWatch spaces;
    private final Optional<DiskGuard> diskGuard;
    private final JdkWatch jdkWatch;
    private final UsageMonitor usageMonitor;
    private final DiskCleanup cleanup;
    private final MasterConnection connection;
    private final AgentMeters meters;
    private final HttpHandler handler;
    private final ExecutorApi executorApi;
    private final ExecSessions execs;
    private final AgentLogs logs;
    private final AgentBackups backups;
    private boolean wasClosed;

    private Agent(
            AgentConfig config,
            AgentGateway gateway,
            WorkFolder work,
            WorkerThreads threads,
            TaskServices services,
            AgentLogs logs,
            AgentInfo known) {
        this.loop = services.loop();
        this.work = work;
        this.threads = threads;
        this.services = services;
        this.identity = new AgentIdentity(known, services.checkpoints(), services.blocking());
        this.events = new AgentEvents(services.events(), identity, config.hostname());
        this.tasks = new TaskRegistry(services, this::send, this::confirm);
        this.logs = logs;
        logs.follow(tasks);
        TaskOrders orders = new TaskOrders(tasks, services, this::send);
        VolumeDeletion volumes = new VolumeDeletion(tasks, services);
        MachineReader machine = MachineReader.of(config.work());
        this.probes = new StartProbes(
                List.of(
                        config.work(),
                        services.checkpoints().folder(),
                        services.sandboxes().root()),
                Path.of("/bin/sh"),
                services.containerizers()::fault);
        this.pressure =
                new PressureMonitor(loop, threads.executor(), machine, probes, events, this::send, this::update);
        this.spaces = new SpaceWatch(services.volumes(), threads.executor(), loop.clock());
        this.diskGuard = diskGuard(config.containers());
        this.jdkWatch = new JdkWatch(services.jdks(), services.host(), services.blocking());
        this.usageMonitor = new UsageMonitor(
                new Lender(known.resources(), config.lending()), services, tasks, machine, events, this::send);
        this.cleanup = new DiskCleanup(
                services,
                tasks,
                orders,
                machine,
                new SandboxCollector(
                        services.sandboxes().root(),
                        config.sandboxMaxAge(),
                        config.sandboxMaxNumber(),
                        services.volumes().files()::delete),
                logs.outputs()::prune);
        this.connection = new MasterConnection(
                gateway,
                loop,
                services.ids(),
                new MasterMessages(
                        identity, events, services.metrics(), tasks, orders, volumes, pressure, usageMonitor));
        this.meters = new AgentMeters(services.metrics(), config.hostname(), connection::isRegistered);
        this.executorApi = new ExecutorApi(
                loop, tasks.executors(), services.executorPort(), identity::info, config.executorTokens());
        this.execs = new ExecSessions(loop, services.ids());
        this.backups = backups(config);
        this.handler = api(config, machine);
    }

    private Optional<DiskGuard> diskGuard(AgentConfig.Containment limits) {
        if (!limits.enforceDisk()) {
            return Optional.empty();
        }
        SandboxSizes sizes = new SandboxSizes(
                new FolderSizes(loop.clock()), services.checkpoints(), limits.logBytes(), limits.logFiles());
        DiskGuard guard = new DiskGuard(services, tasks, spaces, sizes);
        tasks.admitBy(guard::admit);
        return Optional.of(guard);
    }

    private AgentBackups backups(AgentConfig config) {
        return new AgentBackups(
                config.work().resolve("backups"),
                services.agentEnvironment(),
                services.volumes().files(),
                id -> CompletableFuture.supplyAsync(() -> running(tasks.usersOf(id)), loop)
                        .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
                        .join(),
                loop.clock());
    }

    private static List<VolumeUser> running(Stream<TaskRun> runs) {
        return runs.flatMap(run -> run
                        .container()
                        .filter(container -> !container.exited().isDone())
                        .stream()
                        .map(container -> new VolumeUser(
                                run.record().task().name(), run.record().task().labels(), container)))
                .toList();
    }

    private HttpHandler api(AgentConfig config, MachineReader machine) {
        AgentSnapshots snapshots = new AgentSnapshots(
                identity,
                loop.clock().now(),
                connection,
                services,
                tasks,
                pressure,
                spaces,
                () -> Stream.concat(logs.forwarding().health().stream(), Stream.of(jdkWatch.health()))
                        .toList());
        FolderSizes sizes = new FolderSizes(loop.clock());
        DcosMetrics usage = new DcosMetrics(snapshots, machine, sizes, threads.executor(), loop.clock());
        DiskApi disk = new DiskApi(services.sandboxes().root(), services.volumes(), sizes, threads.executor());
        VolumeDataApi data = new VolumeDataApi(
                services.volumes(),
                execs,
                id -> CompletableFuture.supplyAsync(() -> tasks.usesVolume(id), loop)
                        .orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS)
                        .join(),
                () -> Objects.requireNonNull(identity.info().id(), "the agent is not registered"),
                threads.executor(),
                loop.clock(),
                backups);
        return new AgentApi(
                        snapshots,
                        new FilesApi(services.sandboxes(), config.log(), identity::id),
                        execs,
                        threads.executor(),
                        loop.clock(),
                        services.metrics())
                .handler(List.of(
                        usage::register,
                        logs.search()::register,
                        disk::register,
                        cleanup::register,
                        data::register,
                        new ImagePullApi(tasks, loop)::register,
                        new PortProbeApi(tasks, loop)::register,
                        new ImageResolveApi(services.containerizers().catalog())::register,
                        new JavaApi(services.jdks(), services.fetcher().java(), threads.executor())::register,
                        new ImagesApi(services.containerizers().catalog())::register));
    }

    /**
     * Starts an agent. Blocks until it has opened its work folder and examined the machine.
     *
     * @param context its loop owns the agent's state; the caller closes it
     * @param fetcher the caller closes it
     * @param environment the machine's variables; tasks get {@code PATH} and the language from them
     * @throws AgentException when the work folder cannot be used
     */
    public static Agent start(
            AgentConfig config,
            ComponentContext context,
            AgentGateway gateway,
            TaskFetcher fetcher,
            Map<String, String> environment) {
        return start(
                config, context, gateway, fetcher, environment, NodeFolders.NONE, Optional.empty(), TaskNetworks.NONE);
    }

    /** The same for an agent whose node has more folders than the work folder, and perhaps a gateway for names. */
    public static Agent start(
            AgentConfig config,
            ComponentContext context,
            AgentGateway gateway,
            TaskFetcher fetcher,
            Map<String, String> environment,
            NodeFolders node,
            Optional<SharedGateway> names,
            TaskNetworks networks) {
        EventLoop loop = context.loop();
        WorkFolder work = WorkFolder.open(config.work());
        WorkerThreads threads = WorkerThreads.start(config.hostname());
        try {
            Checkpoints checkpoints = new Checkpoints(config.work());
            Checkpoints.Found found = checkpoints.find();
            Optional<AgentId> known = checkpoints.agentId(found);
            Boot boot = Boot.ofThisMachine();
            boolean rebooted = boot.isAfter(checkpoints.boot());
            MachineJdks java = new MachineJdks(JdkSearch.ofThisMachine(), JdkCopies.of(environment), node.programs());
            Jdks jdks = java.installed();
            Resources resources = config.resources() == null ? DetectedResources.of(config.work()) : config.resources();
            ContainerSetup containers = ContainerSetup.of(config, checkpoints.folder(), environment, node, java);
            Attributes attributes = attributes(config.attributes(), resources);
            AgentInfo info = new AgentInfo(
                    known.orElse(null),
                    config.hostname(),
                    config.port(),
                    resources,
                    containers.describe(
                            jdks.describe(fetcher.java().isPresent() ? jdks.withFetchable(attributes) : attributes)),
                    config.version());
            AgentLogs logs = AgentLogs.of(config, context);
            Containerizers containerizers =
                    containers.open(work.name(), logs.outputs(), loop, threads.executor(), names, networks);
            TaskServices services = new TaskServices(
                    loop,
                    threads.retrying(loop),
                    containerizers,
                    fetcher,
                    checkpoints,
                    new Sandboxes(config.work()),
                    Volumes.of(config.work(), config.resources()).with(containerizers.files()),
                    new SecretFiles(config.work()),
                    java,
                    new NetworkProber(threads.executor()),
                    context.ids(),
                    context.metrics(),
                    context.events(),
                    config.hostname(),
                    containers.withSearchDomains(environment),
                    new ExecutorPort(checkpoints, context.ids()));
            Agent agent = new Agent(config, gateway, work, threads, services, logs, info);
            String offer = resources + "; " + containerizers.isolation() + "; " + jdks.describe();
            LOG.info("agent {} in {} offers {}", config.hostname(), config.work(), offer);
            TaskRecovery recovery = new TaskRecovery(services, agent.tasks, agent.events);
            loop.execute(() -> recovery.recover(found, boot, rebooted, agent::open));
            return agent;
        } catch (IOException | RuntimeException e) {
            threads.close();
            work.close();
            throw new AgentException("cannot start an agent in " + config.work() + ": " + e.getMessage(), e);
        }
    }

    /**
     * The agent's id. Completes when a master has registered the agent, and fails with an {@link AgentException} when
     * the master refuses it; the agent keeps trying.
     */
    public CompletableFuture<AgentId> id() {
        return identity.registered().copy();
    }

    /** The running task that was given this token. Fails when the agent is overloaded or closed. */
    public CompletableFuture<Optional<TaskId>> taskWith(String token) {
        CompletableFuture<Optional<TaskId>> found = new CompletableFuture<>();
        loop.execute(() -> found.complete(tasks.withToken(token)));
        return found;
    }

    /** The agent's API, for {@code /agent/ID}. */
    public HttpHandler handler() {
        return handler;
    }

    /**
     * Closes this agent process's part. Blocks, for at most two minutes.
     *
     * @param stopTasks true: first kills all tasks, each with its grace; false: they keep running, and the next agent
     *     process recovers them
     */
    public void close(boolean stopTasks) {
        if (!onLoop(done -> tasks.close(stopTasks, done))) {
            LOG.warn("tasks still run {} s after they were told to stop; leaving them", CLOSE_SECONDS);
        }
        boolean detached = onLoop(done -> {
            connection.close();
            tasks.detach();
            cleanup.stop();
            pressure.stop();
            usageMonitor.stop();
            diskGuard.ifPresent(DiskGuard::stop);
            done.run();
        });
        if (!detached) {
            LOG.warn("the agent's event loop has been blocked for {} s; closing all the same", CLOSE_SECONDS);
        }
        execs.close();
        services.executorPort().close();
        services.containerizers().close();
        logs.close();
        threads.close();
        work.close();
    }

    /** Runs {@code action} on the loop and waits until it reports that it is done. Returns false after a minute. */
    private boolean onLoop(Consumer<Runnable> action) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            loop.execute(() -> action.accept(() -> done.complete(null)));
            done.get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException | RejectedExecutionException e) {
            LOG.warn("the agent's event loop was closed before the agent", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** The tasks are recovered: registers the agent, unless it was closed in the meantime. */
    private void open() {
        if (tasks.isClosing()) {
            return;
        }
        backups.recover(running(tasks.all().stream()), threads.executor());
        connection.open();
        services.executorPort().serve(executorApi);
        logs.forwarding().start();
        cleanup.start();
        pressure.start();
        usageMonitor.start();
        diskGuard.ifPresent(DiskGuard::start);
    }

    private void send(FromAgent message) {
        if (message instanceof FromAgent.Update update && update.latestState() == TaskState.TASK_FAILED) {
            pressure.taskFailed();
        }
        connection.send(message);
    }

    private void confirm(Runnable then) {
        connection.confirm(then);
    }

    private void update(Reading reading, Inodes inodes) {
        cleanup.check(reading);
        if (PressureGauge.inodesMissing(inodes) > 0) {
            cleanup.free(() -> PressureGauge.inodesMissing(probes.inodes()));
        }
        boolean closed = pressure.pressures().stream().anyMatch(FromAgent.Pressure::closesAgent);
        if (wasClosed && !closed) { // no task may come that would show it
            services.checkpoints().forgetProblem();
            services.fetcher().forgetProblem();
        }
        wasClosed = closed;
        tasks.all().stream()
                .map(TaskRun::record)
                .forEach(record -> diskGuard.ifPresentOrElse(guard -> guard.watch(record), () -> spaces.watch(record)));
        var _ = spaces.renew();
        jdkWatch.check(tasks.all().stream()
                .filter(TaskRun::active)
                .map(TaskRun::record)
                .filter(record -> ContainerKind.of(record.task()) == ContainerKind.PROCESS)
                .map(record -> new JdkWatch.Task(
                        record.task().taskId().value(),
                        services.checkpoints().folder(record.containerId()),
                        !record.task().volumes().isEmpty()))
                .toList());
        meters.update(reading, pressure.pressures(), tasks.all());
    }

    /** Clients of DC/OS and their constraints recognise a public agent by an attribute. */
    private static Attributes attributes(Attributes given, Resources resources) {
        return resources.roles().contains(AgentApi.PUBLIC_ROLE)
                        && !given.values().containsKey("public_ip")
                ? given.with("public_ip", new Value.Text("true"))
                : given;
    }
}
