package io.slipway.agent.task;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerExit;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.ContainerLimits;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Containerizer;
import io.slipway.agent.container.ImageBuilds;
import io.slipway.agent.container.ImageSource;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.jdk.Jdk;
import io.slipway.agent.volume.NamedMounts;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container of one task: describes it, has it started by the containerizer for its kind, and watches it. Owner: the
 * agent's loop.
 */
final class TaskContainer {
    private static final Logger LOG = LoggerFactory.getLogger(TaskContainer.class);

    private final TaskRecord record;
    private final AgentId agentId;
    private final TaskServices services;
    private final TaskThreads threads;
    private final TaskSecrets secrets;
    private final TaskImageVolumes imageVolumes;
    private final Listener listener;
    private final List<Integer> javaToFetch;
    private volatile @Nullable Jdk jdk;
    private @Nullable Container container;

    /** Called on the agent's loop. */
    interface Listener {
        /** The container runs. */
        void launched();

        /** The container could not be started. */
        void failed(String message);

        /** The container has ended. */
        void exited(ContainerExit exit);

        /** The container has a problem that does not end the task. */
        void warned(String message);

        /** A recovered container has volumes for its image that no report has named yet. */
        void foundVolumes();
    }

    TaskContainer(
            TaskRecord record,
            AgentId agentId,
            TaskServices services,
            TaskThreads threads,
            TaskSecrets secrets,
            TaskImageVolumes imageVolumes,
            Listener listener) {
        this.imageVolumes = imageVolumes;
        this.record = record;
        this.agentId = agentId;
        this.services = services;
        this.threads = threads;
        this.secrets = secrets;
        this.listener = listener;
        this.javaToFetch = ContainerKind.of(record.task()) == ContainerKind.PROCESS
                        && services.fetcher().java().isPresent()
                ? services.jdks().usable().toFetch(record.task().labels().get(TaskInfo.JDK_LABEL))
                : List.of();
    }

    /**
     * Checks that this agent can run the container.
     *
     * @throws LaunchException when this agent cannot
     */
    void check() {
        containerizer();
        holder().ifPresent(any -> services.containerizers().networks());
    }

    /**
     * Chooses among the JDKs that the machine has now. Blocks; any thread.
     *
     * @throws LaunchException when none fits
     */
    void provideJdk() {
        if (ContainerKind.of(record.task()) != ContainerKind.PROCESS
                || !javaToFetch().isEmpty()) {
            return;
        }
        try {
            jdk = services.jdks()
                    .provide(
                            record.task().labels().get(TaskInfo.JDK_LABEL),
                            services.checkpoints().folder(record.containerId()))
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            throw new LaunchException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The versions of Java of which one has to be fetched before the launch; empty if none has. */
    List<Integer> javaToFetch() {
        return javaToFetch;
    }

    /** Launches the task with a Java that was fetched for it. */
    void use(Jdk fetched) {
        jdk = fetched;
    }

    private TaskMounts mounts() {
        return new TaskMounts(record, services);
    }

    private Containerizer containerizer() {
        return services.containerizers().of(ContainerKind.of(record.task()));
    }

    /** See {@link Containerizer#asUser}. Blocks. */
    List<String> asUser() {
        return containerizer().asUser(record.user(), record.confinement());
    }

    /** See {@link Containerizer#provideImage}. */
    CompletableFuture<Void> provideImage(ImageSource.@Nullable Bundled bundled, Consumer<String> progress) {
        ImageSource source = new ImageSource(
                secrets.variables().get(ContainerInfo.PULL_CONFIG_VARIABLE),
                record.task().command().secrets().variables().get(ContainerInfo.PULL_CONFIG_VARIABLE),
                bundled);
        return containerizer().provideImage(spec(), source, progress);
    }

    /** Its variables that are no secrets. */
    Map<String, String> plainVariables() {
        ContainerSpec spec = spec();
        Map<String, String> variables = new HashMap<>(spec.environment());
        variables.keySet().removeAll(spec.secrets());
        return variables;
    }

    /** Starts the container; the listener gets the result. */
    void launch() {
        start(spec -> mounts().launch(spec, containerizer()::launch), listener::failed);
    }

    /** Starts the container again after its end. A failure counts as another end. */
    void relaunch() {
        start(
                spec -> mounts().launch(spec, containerizer()::relaunch),
                message -> listener.exited(new ContainerExit(null, null, message)));
    }

    private void start(Function<ContainerSpec, CompletableFuture<Container>> launcher, Consumer<String> failed) {
        CompletableFuture<Void> admitted = services.networks().admit(record.containerId(), record.task(), namespace());
        if (admitted.isDone() && !admitted.isCompletedExceptionally()) {
            startAdmitted(launcher, failed);
            return;
        }
        admitted.whenComplete((any, refusal) -> threads.onLoop(() -> {
            if (refusal == null) {
                startAdmitted(launcher, failed);
            } else {
                failed.accept(String.valueOf(refusal.getMessage()));
            }
        }));
    }

    /** Closes the ports of a task that runs in its executor's container. */
    void delegated() {
        services.networks().running(record.containerId(), record.task(), namespace(), "", 0);
    }

    private String namespace() {
        return Objects.requireNonNullElse(group(), record.containerId().value());
    }

    private void startAdmitted(
            Function<ContainerSpec, CompletableFuture<Container>> launcher, Consumer<String> failed) {
        long from = services.loop().clock().nanoTime();
        holder().map(holder -> services.containerizers().networks().launch(spec(), holder, launcher))
                .orElseGet(() -> launcher.apply(spec()))
                .whenComplete((started, failure) -> threads.onLoop(() -> {
                    if (started == null) {
                        @Nullable Throwable cause = Failures.cause(failure);
                        failed.accept(cause == null ? "no container" : String.valueOf(cause.getMessage()));
                        return;
                    }
                    services.metrics()
                            .time(
                                    "agent.launch",
                                    Duration.ofNanos(services.loop().clock().nanoTime() - from));
                    LOG.info("task {} runs as process {}", record.task().taskId(), started.pid());
                    imageVolumes.add(started.imageVolumes().getNow(Map.of())); // for the first report
                    resume(started);
                    listener.launched();
                }));
    }

    /** Finds the container that an earlier agent process launched; see {@link Containerizer#recover}. */
    CompletableFuture<Optional<Container>> recover() {
        try {
            return containerizer().recover(spec()).thenApply(found -> {
                found.ifPresent(process -> holder().ifPresent(
                                holder -> services.containerizers().networks().keep(process, holder)));
                found.ifPresent(process -> mounts().keepUntil(process.exited()));
                return found;
            });
        } catch (LaunchException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Continues with a container that runs or has ended: its end and its problems go to the listener. */
    void resume(Container found) {
        container = found;
        services.networks()
                .running(
                        record.containerId(),
                        record.task(),
                        namespace(),
                        found.direct(0).map(InetSocketAddress::getHostString).orElse(""),
                        found.pid());
        found.imageVolumes()
                .thenAccept(volumes -> threads.onLoop(() -> {
                    if (imageVolumes.add(volumes)) {
                        listener.foundVolumes();
                    }
                }));
        found.exited()
                .thenAccept(exit -> threads.onLoop(() -> {
                    if (exit.outOfMemory() != null) {
                        services.metrics().count("agent.tasks.out.of.memory");
                    }
                    listener.exited(exit);
                }));
        found.warning().thenAccept(message -> threads.onLoop(() -> listener.warned(message)));
    }

    /** The running or ended container; null before it was started. */
    @Nullable
    Container running() {
        return container;
    }

    private @Nullable String group() {
        TaskGroup group = record.task().group();
        return group == null ? null : record.frameworkId().value() + "/" + group.id();
    }

    /** What holds the network of a task without an image; empty if it needs none. */
    private Optional<ImageSpec> holder() {
        TaskInfo task = record.task();
        return Optional.ofNullable(task.container())
                .filter(info -> info.image() == null && info.hasOwnNetwork())
                .map(info -> new ImageSpec(
                        "", info, null, task.taskId(), namespace(), task.options(), Map.of(), 0, List.of()));
    }

    private ContainerSpec spec() {
        TaskInfo task = record.task();
        List<Path> folders = new ArrayList<>();
        task.volumes()
                .forEach(volume -> folders.add(
                        services.volumes().folder(Volumes.Place.of(record.frameworkId(), volume, task.resources()))));
        folders.addAll(services.groupFolders().sharedBy(record));
        NamedMounts named = new NamedMounts(services.volumes(), task);
        folders.addAll(named.folders().values());
        if (secrets.hasFiles()) {
            folders.add(services.secretFiles().folder(record.containerId()));
        }
        TaskCommand command = TaskCommand.of(task);
        ContainerInfo info = task.container();
        String group = group();
        ImageSpec image = info == null || info.image() == null
                ? null
                : new ImageSpec(
                        info.image(),
                        services.groupFolders().mounted(record, imageVolumes.mounted(named.mounted(info))),
                        command.entrypoint(),
                        task.taskId(),
                        group,
                        task.options(),
                        services.secretFiles()
                                .mounted(record.containerId(), task.options().files()),
                        (int) task.resources().amount(Resources.GPUS),
                        imageVolumes.inherited());
        ContainerSpec spec = new ContainerSpec(
                record.containerId(),
                services.checkpoints().folder(record.containerId()),
                record.sandbox(),
                folders.stream().distinct().toList(),
                command.arguments(),
                image == null
                        ? TaskVariables.of(
                                record, secrets.variables(), agentId, jdk, services.agentEnvironment(), record.user())
                        : TaskVariables.inImage(record, secrets.variables(), agentId, services.agentEnvironment()),
                record.user(),
                ContainerLimits.of(task.resources(), task.options()),
                task.command().secrets().variables().keySet(),
                image,
                task.options().terminal(),
                record.confinement(),
                ImageBuilds.of(task).orElse(null));
        return task.runsExecutor()
                ? spec.withVariables(services.executorPort().variables(record))
                : FilledSecrets.in(spec, task.labels());
    }
}
