package io.slipway.agent.task;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerKind;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.container.process.ProcessMounts;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.volume.NamedMounts;
import io.slipway.mesosapi.AgentFeature;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ContainerInfo.Mount;
import io.slipway.mesosapi.ContainerInfo.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The host and external volumes of a task without an image. For other tasks it does nothing. */
record TaskMounts(TaskRecord record, TaskServices services) {
    private List<Mount> mounts() {
        ContainerInfo container = record.task().container();
        return container == null || ContainerKind.of(record.task()) != ContainerKind.PROCESS
                ? List.of()
                : new NamedMounts(services.volumes(), record.task())
                        .mounted(container).mounts().stream()
                                .filter(mount -> !(mount.source() instanceof Source.GroupFolder))
                                .toList();
    }

    private List<Source.EngineVolume> external() {
        return mounts().stream()
                .map(Mount::source)
                .filter(Source.EngineVolume.class::isInstance)
                .map(Source.EngineVolume.class::cast)
                .toList();
    }

    private Path target(Mount mount) {
        return mount.containerPath().startsWith("/")
                ? Path.of(mount.containerPath())
                : ProcessMounts.points(services.sandboxes().work()).resolve(String.valueOf(mounts().indexOf(mount)));
    }

    /**
     * Links them into a new sandbox. Blocks.
     *
     * @throws IllegalArgumentException for an invalid path; the message is for the task's owner
     */
    void link() throws IOException {
        for (Mount mount : mounts()) {
            String path = mount.containerPath();
            String what = "container volume '" + path + "'";
            if (mount.source() instanceof Source.HostPath host && !host.path().startsWith("/")) {
                throw new IllegalArgumentException(what + " needs an absolute host path, or a container image");
            }
            if (CommandSecrets.isFile(path)) {
                Path points = Files.createDirectories(
                        ProcessMounts.points(services.sandboxes().work()));
                Files.setPosixFilePermissions(points, PosixFilePermissions.fromString("rwxr-xr-x"));
                Sandboxes.link(record.sandbox(), path, target(mount), what);
            } else if (!path.startsWith("/") || !isRoot()) { // it could cover programs that root runs for the task
                throw new IllegalArgumentException(what + " must have a path relative to the sandbox, such as data,"
                        + " unless the task has an image or runs unconfined as root");
            }
        }
    }

    private boolean isRoot() {
        return record.confinement() == null
                && Objects.requireNonNullElse(record.user(), "").matches("|root");
    }

    /** Attaches the volumes, launches the process, and lets them go when that has failed or ended. */
    CompletableFuture<Container> launch(
            ContainerSpec spec, Function<ContainerSpec, CompletableFuture<Container>> launcher) {
        if (mounts().isEmpty()) {
            return launcher.apply(spec);
        }
        CompletableFuture<ContainerSpec> kept = new CompletableFuture<>();
        CompletableFuture<Container> launched =
                kept.thenApplyAsync(this::attach, services.blocking()).thenCompose(launcher);
        keepUntil(launched.thenCompose(Container::exited));
        kept.complete(spec);
        return launched;
    }

    void keepUntil(CompletableFuture<?> end) {
        if (!external().isEmpty()) {
            services.containerizers().volumes().ifPresent(engine -> engine.keep(record.containerId(), end));
        }
    }

    private ContainerSpec attach(ContainerSpec spec) {
        try {
            Map<String, Path> attached = external().isEmpty()
                    ? Map.of()
                    : services.containerizers()
                            .volumes()
                            .orElseThrow(() -> new LaunchException("this agent " + AgentFeature.PROCESS_VOLUMES.lack()))
                            .attach(spec.id(), external());
            List<ProcessMounts.Bind> binds = new ArrayList<>();
            for (Mount mount : mounts()) {
                binds.add(
                        mount.source() instanceof Source.EngineVolume volume
                                ? new ProcessMounts.Bind(
                                        Objects.requireNonNull(attached.get(volume.name())),
                                        target(mount),
                                        mount.readOnly(),
                                        !mount.readOnly())
                                : new ProcessMounts.Bind(
                                        hostFolder((Source.HostPath) mount.source()),
                                        target(mount),
                                        mount.readOnly(),
                                        false));
            }
            new ProcessMounts(spec.records()).write(binds, spec.sandbox());
            return spec;
        } catch (IOException e) {
            throw new LaunchException("cannot provide the task's volumes: " + e.getMessage(), e);
        }
    }

    /** A policy has allowed the path as it is written, so a confined task follows no link in it. */
    private Path hostFolder(Source.HostPath host) throws IOException {
        Path folder = Path.of(host.path()).normalize();
        if (!Files.isDirectory(folder)) {
            throw new IOException("hostPath '" + folder + "' is not a folder on this agent; create it");
        }
        return record.confinement() == null ? folder.toRealPath() : folder;
    }
}
