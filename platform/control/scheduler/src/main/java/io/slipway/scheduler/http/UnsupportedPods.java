package io.slipway.scheduler.http;

import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.EnvValue;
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

/** Fields of pods that this cluster does not support, or not for containers without an image. */
public final class UnsupportedPods {
    private final List<Violation> violations = new ArrayList<>();

    private UnsupportedPods() {}

    /** @throws ValidationFailure 422 with every unsupported field */
    public static void check(PodDefinition pod) {
        UnsupportedPods unsupported = new UnsupportedPods();
        unsupported.pod(pod);
        if (!unsupported.violations.isEmpty()) {
            throw ValidationFailure.notValid(unsupported.violations);
        }
    }

    /** Warnings for settings of seccomp that Marathon refuses. */
    static List<String> withoutEffect(PodDefinition pod) {
        List<String> warnings = new ArrayList<>();
        Container.LinuxInfo shared = pod.shared().linuxInfo();
        if (shared != null && (shared.seccompProfile() != null || shared.unconfined() != null)) {
            warnings.add("/linuxInfo/seccomp of " + pod.id() + " has no effect on an executor; it only applies to the"
                    + " containers that have an image and no seccomp of their own");
        }
        for (int i = 0; i < pod.containers().size(); i++) {
            Container.LinuxInfo own = pod.containers().get(i).options().linuxInfo();
            if (own != null
                    && own.seccompProfile() == null
                    && (own.unconfined() == null ? own.ipcMode() == null : !own.unconfined())) {
                warnings.add("/containers(" + i + ")/linuxInfo/seccomp of " + pod.id()
                        + " chooses no profile, so the default applies; set profileName, or unconfined to true");
            }
        }
        return warnings;
    }

    private void add(String path, String message) {
        violations.add(new Violation(path, message));
    }

    private void pod(PodDefinition pod) {
        if (pod.networks().size() > 1) {
            add("/networks", "a pod can join one network; keep one of them");
        }
        for (int i = 0; i < pod.volumes().size(); i++) {
            if (pod.volumes().get(i) instanceof PodVolume.Persistent kept
                    && kept.volume().profileName() != null) {
                add("/volumes(" + i + ")/persistent/profileName", Unsupported.NO_PROFILES);
            }
            if (pod.volumes().get(i) instanceof PodVolume.Host host
                    && !host.path().startsWith("/")
                    && !isForImages(pod, host)) {
                add("/volumes(" + i + ")/host", Unsupported.RELATIVE_HOST_PATH);
            }
        }
        owners(pod);
        environment("", pod.environment());
        for (int i = 0; i < pod.containers().size(); i++) {
            container("/containers(" + i + ")", pod, pod.containers().get(i));
            if (!pod.usesHostNetwork()) {
                containerPorts("/containers(" + i + ")", pod.containers().get(i).endpoints());
            }
        }
    }

    private void containerPorts(String path, List<PodContainer.Endpoint> endpoints) {
        for (int i = 0; i < endpoints.size(); i++) {
            if (endpoints.get(i).containerPort() == null) {
                add(path + "/endpoints(" + i + ")/containerPort", "is required when using container-mode networking");
            }
        }
    }

    private static boolean isForImages(PodDefinition pod, PodVolume volume) {
        return !pod.images().isEmpty()
                && pod.containers().stream()
                        .filter(container -> container.image() == null)
                        .flatMap(container -> container.mounts().stream())
                        .noneMatch(mount -> mount.name().equals(volume.name()));
    }

    /** Containers can only share a folder if they run as the same user. That of an image is not known here. */
    private void owners(PodDefinition pod) {
        Map<String, String> owners = new HashMap<>();
        for (int i = 0; i < pod.containers().size(); i++) {
            PodContainer container = pod.containers().get(i);
            String user = Objects.requireNonNullElse(container.user() == null ? pod.user() : container.user(), "");
            if (user.isEmpty() && container.image() != null) {
                continue;
            }
            for (PodContainer.Mount mount : container.mounts()) {
                String owner = owners.putIfAbsent(mount.name(), user);
                boolean shared = pod.volumes().stream()
                        .anyMatch(volume ->
                                (volume instanceof PodVolume.Ephemeral || volume instanceof PodVolume.Persistent)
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

    private void container(String path, PodDefinition pod, PodContainer container) {
        boolean hasImage = container.image() != null;
        if (!hasImage && container.options().linuxInfo() != null) {
            add(path, "linuxInfo needs a container image; give it one, or leave linuxInfo out");
        }
        for (int i = 0; i < container.mounts().size(); i++) {
            String given = container.mounts().get(i).path();
            boolean mounted = hasImage
                    || (given.startsWith("/")
                            && pod.hostPath(container.mounts().get(i)).isPresent());
            if (!CommandSecrets.isFile(mounted ? given.replaceAll("^/|/$", "") : given)) {
                add(
                        path + "/volumeMounts(" + i + ")/mountPath",
                        (mounted
                                        ? "expected a path such as /var/data"
                                        : "volumes of containers without an image must be in the sandbox; expected a"
                                                + " relative path such as data")
                                + ", got '" + given + "'");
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
