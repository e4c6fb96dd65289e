package io.slipway.agent.container.process;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Containerizer;
import io.slipway.agent.container.DiskFull;
import io.slipway.agent.container.EndedContainer;
import io.slipway.agent.container.Exec;
import io.slipway.agent.container.LaunchException;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerId;
import io.slipway.runtime.loop.EventLoop;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs each task as plain processes, below a supervisor of its own. Thread-safe. */
public final class ProcessContainerizer implements Containerizer {
    /** The variable that marks every process of a container, also one that has left its session and cgroup. */
    static final String MARKER = "SLIPWAY_CONTAINER_ID";

    private static final Logger LOG = LoggerFactory.getLogger(ProcessContainerizer.class);
    private static final Duration LAUNCH_TIMEOUT = Duration.ofSeconds(30);

    /** How long other agents of the machine have to remove the cgroups of their own ended containers. */
    private static final Duration ORPHAN_AGE = Duration.ofMinutes(10);

    /** How long a task may take to end when nothing is known of it. */
    private static final Duration UNKNOWN_GRACE = Duration.ofSeconds(3);

    private static final Exec.Terminal FIRST_SIZE = new Exec.Terminal(24, 80);

    private final ProcessSettings settings;
    private final ProcessRuntime runtime;
    private final Cgroups cgroups;
    private final TaskIsolation isolation;
    private final Map<Path, ProcessContainer> watched = new ConcurrentHashMap<>();

    /**
     * Installs the supervisor and detects which cgroups can be used. Blocks.
     *
     * @param loop for timers
     * @param blocking threads that may block
     * @throws IOException when the work folder cannot be written
     */
    public ProcessContainerizer(ProcessSettings settings, TaskIsolation isolation, EventLoop loop, Executor blocking)
            throws IOException {

        this.settings = settings;
        this.isolation = isolation;
        this.runtime = new ProcessRuntime(
                loop,
                blocking,
                new ProcessTable(),
                Supervisor.install(settings.work().resolve("bin")),
                isolation.users(),
                new AtomicBoolean());
        this.cgroups = settings.controlGroups() ? Cgroups.discover(settings.name()) : Cgroups.none("switched off");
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
        runtime.run(() -> {
            try {
                launched.complete(launchNow(spec, again));
            } catch (LaunchException e) {
                launched.completeExceptionally(e);
            } catch (IOException | RuntimeException e) {
                String why = DiskFull.is(e) ? "no space left on the disk of " + settings.work() : e.toString();
                launched.completeExceptionally(new LaunchException("cannot start the container: " + why, e));
            }
        });
        return launched;
    }

    @Override
    public CompletableFuture<Optional<Container>> recover(ContainerSpec spec) {
        CompletableFuture<Optional<Container>> recovered = new CompletableFuture<>();
        runtime.run(() -> {
            try {
                recovered.complete(recoverNow(spec));
            } catch (IOException | RuntimeException e) {
                recovered.completeExceptionally(e);
            }
        });
        return recovered;
    }

    @Override
    public void stopUnknown(ContainerId id, Path records) {
        // To stop a container only its id and its records are needed.
        ContainerSpec spec = new ContainerSpec(
                id, records, records, List.of(), List.of("unknown"), Map.of(), null, new ContainerLimits(0, 0));
        recover(spec).thenAccept(container -> container.ifPresent(running -> running.stop(UNKNOWN_GRACE)));
    }

    @Override
    public void removeOrphans(Set<ContainerId> known) {
        runtime.run(() -> {
            cgroups.removeOrphans(known);
            watchFormerPlaces();
            Set<Path> empty = cgroups.emptyOfOtherAgents();
            if (!empty.isEmpty()) {
                var unused = runtime.after(ORPHAN_AGE, () -> Cgroups.removeIfStillEmpty(empty));
            }
        });
    }

    /** Keeps the share of adopted tasks at their {@code cpus} until the last has ended. */
    private void watchFormerPlaces() {
        Optional<CpuWeights> weights = cpuWeights();
        if (weights.isPresent() && cgroups.leaveFormerPlaces()) {
            try {
                weights.get().balanceKinds();
            } catch (IOException e) {
                LOG.debug("cannot weigh adopted tasks against the others; retrying", e);
            }
            var unused = runtime.after(CpuWeights.PERIOD, this::watchFormerPlaces);
        }
    }

    @Override
    public List<String> asUser(@Nullable String user, @Nullable Confinement confinement) {
        return isolation.asUser(user, confinement);
    }

    /** What weighs its processes against containers; empty without cgroups. */
    public Optional<CpuWeights> cpuWeights() {
        return cgroups.cpuWeights(Runtime.getRuntime().availableProcessors());
    }

    @Override
    public String isolation() {
        return cgroups.describe() + "; " + isolation.describe();
    }

    @Override
    public void close() {
        runtime.closed().set(true);
        watched.values().forEach(ProcessContainer::stopWatching);
        watched.clear();
        cgroups.removeIfUnused();
    }

    private Container launchNow(ContainerSpec spec, boolean again) throws IOException {
        if (!again) {
            isolation.warnIfPartial(spec);
        }
        List<String> asUser = isolation.prepare(spec);
        @Nullable Cgroup cgroup = cgroups.create(spec.id(), spec.limits(), settings.capCpu(), settings.maxProcesses());
        SupervisorFiles records = new SupervisorFiles(spec.records());
        ProcessContainer container = null;
        try {
            boolean terminal = hasTerminal(spec);
            SupervisorFiles.Settings supervised = supervisorSettings(spec, cgroup, asUser, terminal);
            if (again) {
                records.prepareAgain(supervised);
            } else {
                records.prepare(supervised, environment(spec));
            }
            // An image gets its files with their modes, and its USER has to read them.
            if (!again && spec.confinement() != null && !asUser.isEmpty() && spec.builds() == null) {
                records.closeNewFilesToOthers();
            }
            if (spec.limits().borrowed()) {
                records.markBorrower();
            }
            List<String> plain = isolation.builder().command(spec);
            List<String> command = terminal ? PseudoTerminal.around(plain, FIRST_SIZE) : plain;
            SecretVariables secrets = SecretVariables.of(spec);
            Process process = secrets.openInput(runtime.supervisor().builder("supervise", spec.records(), command))
                    .redirectError(supervisorLog(spec))
                    .start();
            SupervisorFiles.TaskProcess recorded = awaitStart(process, spec, cgroup);
            secrets.send(process);
            container = new ProcessContainer(runtime, spec, cgroup, recorded, false);
            watch(container);
            process.onExit().thenRun(container::checkSoon);
            return container;
        } finally {
            if (container == null) {
                new ContainerProcesses(runtime.table(), cgroup, marker(spec), 0).killAndRemove();
            }
        }
    }

    private static boolean hasTerminal(ContainerSpec spec) {
        if (spec.terminal() && PseudoTerminal.program().isEmpty()) {
            LOG.warn("{} runs without the terminal that it asks for: that needs Linux and the program 'script'", spec);
            return false;
        }
        return spec.terminal();
    }

    private SupervisorFiles.Settings supervisorSettings(
            ContainerSpec spec, @Nullable Cgroup cgroup, List<String> asUser, boolean terminal) {
        String joinFiles = cgroup == null
                ? ""
                : cgroup.joinFiles().stream().map(Path::toString).collect(Collectors.joining(" "));
        return new SupervisorFiles.Settings(
                spec.sandbox(),
                settings.logBytes(),
                settings.logFiles(),
                joinFiles,
                String.join(" ", asUser),
                runtime.supervisor().setsid(),
                !spec.secrets().isEmpty(),
                terminal);
    }

    /** Waits until the supervisor reports that the task runs. */
    private SupervisorFiles.TaskProcess awaitStart(Process process, ContainerSpec spec, @Nullable Cgroup cgroup)
            throws IOException {
        AtomicBoolean late = new AtomicBoolean();
        EventLoop.Timer watchdog = runtime.after(LAUNCH_TIMEOUT, () -> {
            late.set(true);
            process.destroyForcibly();
            new ContainerProcesses(runtime.table(), cgroup, marker(spec), 0).killAndRemove();
        });
        @Nullable String report;
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            report = reader.readLine();
        } finally {
            watchdog.cancel();
        }
        if (report != null && report.startsWith("started ")) {
            return new SupervisorFiles(spec.records())
                    .taskProcess()
                    .orElseThrow(
                            () -> new LaunchException("the supervisor wrote no process record to " + spec.records()));
        }
        process.destroyForcibly();
        String log = Files.readString(supervisorLog(spec).toPath()).trim();
        String silence = late.get()
                ? "the supervisor needed more than " + LAUNCH_TIMEOUT.toSeconds() + " s; check the machine's load"
                : "the supervisor exited before it started the task";
        String why = report == null ? silence : report.replaceFirst("^error ", "");
        throw new LaunchException("cannot start the container: " + why + (log.isEmpty() ? "" : " (" + log + ")"));
    }

    private Optional<Container> recoverNow(ContainerSpec spec) throws IOException {
        SupervisorFiles records = new SupervisorFiles(spec.records());
        if (!records.prepared()) {
            return Optional.empty();
        }
        @Nullable Cgroup cgroup = cgroups.of(spec.id());
        Optional<SupervisorFiles.TaskProcess> recorded;
        try {
            recorded = records.taskProcess();
            if (recorded.isEmpty()) {
                records.abandon();
                recorded = records.taskProcess();
            }
        } catch (IOException e) {
            LOG.error("cannot watch container {} any longer; killing it", spec.id(), e);
            new ContainerProcesses(runtime.table(), cgroup, marker(spec), 0).killAndRemove();
            return Optional.of(new EndedContainer(
                    spec.id(),
                    records.started(),
                    new ContainerExit(null, null, "ended by the agent: " + e.getMessage())));
        }
        if (recorded.isEmpty()) {
            new ContainerProcesses(runtime.table(), cgroup, marker(spec), 0).killAndRemove();
            return Optional.of(new EndedContainer(
                    spec.id(),
                    records.started(),
                    new ContainerExit(null, null, "the agent ended while it started the task")));
        }
        Map<String, String> secrets = runtime.table().variables(recorded.get().task(), spec.secrets());
        ProcessContainer container =
                new ProcessContainer(runtime, spec.withVariables(secrets), cgroup, recorded.get(), true);
        watch(container);
        LOG.info("recovered container {}, task process {}", spec.id(), container.pid());
        return Optional.of(container);
    }

    private void watch(ProcessContainer container) {
        watched.put(container.records(), container);
        container.exited().thenRun(() -> watched.remove(container.records(), container));
        container.checkSoon();
    }

    /** The variables that may be written to disk. */
    private static Map<String, String> environment(ContainerSpec spec) {
        Map<String, String> environment = new LinkedHashMap<>(ImageBuilder.variables(spec));
        environment.putAll(spec.environment());
        environment.keySet().removeAll(spec.secrets());
        environment.put(MARKER, spec.id().value());
        return environment;
    }

    /** The variable, with its value, that all processes of a container have. */
    static String marker(ContainerSpec spec) {
        return MARKER + "=" + spec.id().value();
    }

    private static File supervisorLog(ContainerSpec spec) {
        return spec.records().resolve("supervisor.log").toFile();
    }
}
