package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** One container of a pod with the fields of an app, so that a job can run like it. Without ports and checks. */
final class ContainerAsApp {
    private ContainerAsApp() {}

    /**
     * Empty if there is no such container. The result has the id of the pod.
     *
     * @param path of a pod, for its first container; or that with the name of a container as its last part
     */
    static Optional<ObjectNode> find(PathId path, Group root) {
        return root.pod(path)
                .map(pod -> write(pod, 0))
                .or(() -> root.pod(path.parent())
                        .flatMap(pod -> IntStream.range(0, pod.containers().size())
                                .filter(i -> pod.containers().get(i).name().equals(path.name()))
                                .mapToObj(i -> write(pod, i))
                                .findFirst()));
    }

    private static ObjectNode write(PodDefinition pod, int index) {
        PodContainer own = pod.containers().get(index);
        Map<String, EnvValue> env = new LinkedHashMap<>(pod.environment());
        env.putAll(own.environment());
        ObjectNode app = AppJson.write(AppDefinition.of(pod.id())
                .cpus(own.cpus())
                .mem(own.mem())
                .disk(own.disk())
                .gpus(own.gpus())
                .user(own.user() == null ? pod.user() : own.user())
                .env(env)
                .secrets(pod.secrets())
                .labels(pod.labels())
                .fetch(own.artifacts())
                .added(own.options().added())
                .resourceLimits(own.options().resourceLimits())
                .networks(pod.networks())
                .constraints(pod.constraints())
                .role(pod.role())
                .acceptedResourceRoles(pod.acceptedResourceRoles())
                .scheduling(pod.scheduling())
                .build());
        PodContainer.Command command = own.command();
        if (command != null) {
            AppJson.put(app, "cmd", command.shell());
            AppJson.putTexts(app, "args", command.argv());
        }
        return app.set("container", container(pod, own));
    }

    private static ObjectNode container(PodDefinition pod, PodContainer own) {
        ObjectNode container = AppJson.object().put("type", "MESOS");
        PodContainer.Image image = own.image();
        if (image != null) {
            ObjectNode docker =
                    container.putObject("docker").put("image", image.id()).put("forcePullImage", image.forcePull());
            if (image.pullSecret() != null) {
                docker.putObject("pullConfig").put("secret", image.pullSecret());
            }
        }
        for (PodContainer.Mount mount : own.mounts()) {
            pod.volumes().stream()
                    .filter(volume -> volume.name().equals(mount.name()))
                    .flatMap(volume -> volume(volume, mount).stream())
                    .forEach(container.withArrayProperty("volumes")::add);
        }
        return container;
    }

    /** Empty for the volumes that belong to an instance. */
    private static Optional<ObjectNode> volume(PodVolume volume, PodContainer.Mount mount) {
        ObjectNode json = AppJson.object().put("containerPath", mount.path());
        if (volume instanceof PodVolume.Host host) {
            return Optional.of(json.put("hostPath", host.path()).put("mode", mount.readOnly() ? "RO" : "RW"));
        }
        if (volume instanceof PodVolume.Named named) {
            return Optional.of(json.put("mode", mount.readOnly() ? "RO" : "RW")
                    .set("named", JsonCodec.PLAIN.tree(named.volume())));
        }
        return volume instanceof PodVolume.Secret secret
                ? Optional.of(json.put("secret", secret.secret()))
                : Optional.empty();
    }
}
