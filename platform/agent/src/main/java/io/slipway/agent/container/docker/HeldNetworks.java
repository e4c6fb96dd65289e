package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.agent.container.Container;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.ImageSpec;
import io.slipway.agent.container.LaunchException;
import io.slipway.agent.container.ProcessNetworks;
import io.slipway.agent.container.process.TaskNetwork;
import io.slipway.mesosapi.ContainerId;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Puts processes into the networks of {@link GroupNetworks holders}, so they have what containers have. */
record HeldNetworks(Engine engine, DockerSettings settings, GroupNetworks networks, Optional<SharedGateway> gateway)
        implements ProcessNetworks {
    @Override
    public CompletableFuture<Container> launch(
            ContainerSpec spec, ImageSpec holder, Function<ContainerSpec, CompletableFuture<Container>> launcher) {
        ContainerNames names = new ContainerNames(settings, gateway, spec.environment());
        return CompletableFuture.runAsync(() -> provide(spec, holder, names), engine::run)
                .thenCompose(provided -> launcher.apply(spec))
                .whenComplete((process, failure) -> {
                    if (process == null) {
                        engine.run(() -> networks.leave(spec.id()));
                    } else {
                        names.warning().ifPresent(process.warning()::complete);
                        keep(process, holder);
                    }
                });
    }

    private void provide(ContainerSpec spec, ImageSpec holder, ContainerNames names) {
        ContainerId id = GroupNetworks.holderOf(holder).orElseThrow();
        networks.use(spec.id(), id);
        try {
            EngineSockets.markUsed(settings);
            ContainerRequest requests = new ContainerRequest(
                    settings, EngineHost.of(engine.info(), settings, false), spec, holder, spec.sandbox()::resolve);
            JsonNode running = networks.provide(id, requests.holder(id), names);
            Map<Integer, Integer> ports = new HashMap<>();
            holder.container().portMappings().forEach(port -> ports.put(port.hostPort(), port.containerPort()));
            Started started = Started.of(running, Instant.EPOCH);
            TaskNetwork network = new TaskNetwork(spec.records());
            network.writeAtGateway(started.atGateway());
            network.write(
                    file(running, "/NetworkSettings/SandboxKey"),
                    file(running, "/ResolvConfPath"),
                    file(running, "/HostsPath"),
                    new TaskNetwork.Address(started.address(), ports));
        } catch (IOException | IllegalArgumentException e) {
            throw new LaunchException("cannot create the task's network: " + e.getMessage(), e);
        }
    }

    private static Path file(JsonNode inspected, String field) throws IOException {
        Path file = Path.of(inspected.at(field).asText());
        if (!file.isAbsolute() || !Files.exists(file)) {
            throw new IOException("the agent does not see the engine's file '" + file + "'; run both directly on the"
                    + " machine, or give the task an image");
        }
        return file;
    }

    @Override
    public void keep(Container process, ImageSpec holder) {
        ContainerId id = GroupNetworks.holderOf(holder).orElseThrow();
        networks.use(process.id(), id);
        process.exited().thenRun(() -> engine.run(() -> networks.leave(process.id())));
        engine.run(() -> {
            while (!process.exited().isDone() && !Thread.currentThread().isInterrupted()) {
                if (engine.awaitEnd(ContainerRequest.name(id))
                        && !process.exited().isDone()) {
                    process.warning().complete("the container that holds its network has ended");
                    process.stop(Duration.ZERO);
                }
                Pause.unlessInterrupted(Duration.ofSeconds(1));
            }
        });
    }
}
