package io.slipway.scheduler.http;

import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.Network;
import io.slipway.marathonapi.PodContainer;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.mesosapi.CommandSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Fields of pods that this cluster does not support: containers are processes on their agent's network. */
final class UnsupportedPods {
    private final List<Violation> violations = new ArrayList<>();

    private UnsupportedPods() {}

    /** @throws ValidationFailure 422 with every unsupported field */
    static void check(PodDefinition pod) {
        UnsupportedPods unsupported = new UnsupportedPods();
        unsupported.pod(pod);
        if (!unsupported.violations.isEmpty()) {
            throw ValidationFailure.notValid(unsupported.violations);
        }
    }

    private void add(String path, String message) {
        violations.add(new Violation(path, message));
    }

    private void pod(PodDefinition pod) {
        for (Network network : pod.networks()) {
            if (network.mode() != Network.Mode.HOST) {
                add("/networks", "containers share the network of their agent; use [{\"mode\":\"host\"}]");
            }
        }
        for (int i = 0; i < pod.volumes().size(); i++) {
            if (pod.volumes().get(i) instanceof PodVolume.Host host) {
                add(
                        "/volumes(" + i + ")/host",
                        "containers see their agent's file system, without mounts; use '" + host.path()
                                + "' in the command instead");
            }
        }
        owners(pod);
        environment("", pod.environment());
        for (int i = 0; i < pod.containers().size(); i++) {
            container("/containers(" + i + ")", pod.containers().get(i));
        }
    }

    /** Containers that are processes can only share a folder if they run as the same user. */
    private void owners(PodDefinition pod) {
        Map<String, String> owners = new HashMap<>();
        for (int i = 0; i < pod.containers().size(); i++) {
            PodContainer container = pod.containers().get(i);
            String user = Objects.requireNonNullElse(container.user() == null ? pod.user() : container.user(), "");
            for (PodContainer.Mount mount : container.mounts()) {
                String owner = owners.putIfAbsent(mount.name(), user);
                boolean shared = pod.volumes().stream()
                        .anyMatch(volume -> volume instanceof PodVolume.Ephemeral
                                && volume.name().equals(mount.name()));
                if (shared && owner != null && !owner.equals(user)) {
                    add(
                            "/containers(" + i + ")/user",
                            "the containers that share volume '" + mount.name() + "' must run as the same user, got "
                                    + named(owner) + " and " + named(user));
                }
            }
        }
    }

    private static String named(String user) {
        return user.isEmpty() ? "none" : "'" + user + "'";
    }

    private void container(String path, PodContainer container) {
        if (container.image() != null) {
            add(
                    path + "/image",
                    "pods cannot have container images yet, only apps; leave image out, and fetch the program with"
                            + " artifacts");
        }
        for (int i = 0; i < container.mounts().size(); i++) {
            PodContainer.Mount mount = container.mounts().get(i);
            if (!CommandSecrets.isFile(mount.path())) {
                add(
                        path + "/volumeMounts(" + i + ")/mountPath",
                        "volumes must be in the sandbox; expected a relative path such as data, got '" + mount.path()
                                + "'");
            }
        }
        environment(path, container.environment());
    }

    private void environment(String path, Map<String, EnvValue> environment) {
        environment.forEach((name, value) -> {
            if (value instanceof EnvValue.Secret && !CommandSecrets.isVariable(name)) {
                add(
                        path + "/environment/" + name,
                        "the name of a variable with a secret must consist of letters, digits and _");
            }
        });
    }
}
