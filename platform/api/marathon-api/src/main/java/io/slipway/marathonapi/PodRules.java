package io.slipway.marathonapi;

import io.slipway.marathonapi.PodContainer.Command;
import io.slipway.marathonapi.PodContainer.HealthCheck;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules for a single pod. */
final class PodRules {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern VARIABLE = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]{0,253}");
    private static final int NAME_MAX = 63;

    static final String ONE_KIND_OF_CHECK = "must have exactly one of 'http', 'tcp' and 'exec'";

    private final PodDefinition pod;
    private final List<Violation> violations = new ArrayList<>();

    private PodRules(PodDefinition pod) {
        this.pod = pod;
    }

    static List<Violation> check(PodDefinition pod) {
        PodRules rules = new PodRules(pod);
        PathRules.checkApp(pod.id(), rules.violations);
        NetworkRules.check("/networks", pod.networks(), rules.violations);
        rules.volumes();
        rules.containers();
        rules.containerPorts();
        rules.environment("", pod.environment());
        rules.secrets();
        LinuxRules.check("/linuxInfo", pod.shared().linuxInfo(), rules.violations);
        ExecutorResources executor = pod.executorResources();
        ResourceRules.check("/executorResources", executor.cpus(), executor.mem(), executor.disk(), rules.violations);
        ResourceRules.instances("/scaling/instances", pod.instances(), rules.violations);
        rules.scheduling();
        rules.violations.addAll(AutoscaleRules.check(pod));
        pod.dependencies().forEach(id -> PathRules.check("/dependencies", id, rules.violations));
        rules.violations.addAll(Scheduling.check("/scheduling", pod));
        return rules.violations;
    }

    private void add(String path, String message) {
        violations.add(new Violation(path, message));
    }

    private void name(String path, String name, Set<String> others) {
        if (name.length() > NAME_MAX || !NAME.matcher(name).matches()) {
            add(
                    path,
                    "'" + name + "' is not a valid name: use at most " + NAME_MAX
                            + " lower-case letters, digits and dashes, and no dash at the beginning or end");
        } else if (!others.add(name)) {
            add(path, "'" + name + "' is used more than once");
        }
    }

    private void volumes() {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < pod.volumes().size(); i++) {
            PodDefinition.PodVolume volume = pod.volumes().get(i);
            name("/volumes(" + i + ")/name", volume.name(), names);
            if (volume instanceof PodDefinition.PodVolume.Named named) {
                namedVolume("/volumes(" + i + ")", named);
            }
            if (volume instanceof PodDefinition.PodVolume.Persistent kept) {
                VolumeRules.checkDisk("/volumes(" + i + ")/persistent", kept.volume(), violations);
            }
            if (volume instanceof PodDefinition.PodVolume.Secret secret
                    && !pod.secrets().containsKey(secret.secret())) {
                add("/volumes(" + i + ")/secret", "references an undefined secret '" + secret.secret() + "'");
            }
        }
    }

    private void containers() {
        if (pod.containers().isEmpty()) {
            add("/containers", "must not be empty");
        }
        Set<String> names = new HashSet<>();
        Set<String> endpoints = new HashSet<>();
        Set<Integer> hostPorts = new HashSet<>();
        for (int i = 0; i < pod.containers().size(); i++) {
            PodContainer container = pod.containers().get(i);
            String path = "/containers(" + i + ")";
            name(path + "/name", container.name(), names);
            for (int j = 0; j < container.endpoints().size(); j++) {
                PodContainer.Endpoint endpoint = container.endpoints().get(j);
                name(path + "/endpoints(" + j + ")/name", endpoint.name(), endpoints);
                ports(path + "/endpoints(" + j + ")", endpoint, hostPorts);
            }
            if (container.command() == null ? container.image() == null : !isOne(container.command())) {
                add(path + "/exec", "needs either 'shell' or 'argv' in 'command', unless the container has an image");
            }
            ResourceRules.check(path + "/resources", container.cpus(), container.mem(), container.disk(), violations);
            if (container.cpus() == 0 || container.mem() == 0) {
                add(path + "/resources", "needs cpus and mem above 0");
            }
            image(path + "/image", container.image());
            mounts(path, container);
            FileRules.check(pod, container, path, violations);
            String user = container.user() == null ? pod.user() : container.user();
            container.options().added().check(path, container.image() != null, user, violations);
            CommandRules.check(pod, container, path, violations);
            FetchRules.check(path + "/artifacts", container.artifacts(), violations);
            healthCheck(path + "/healthCheck", container);
            options(path, container);
            Double grace = container.killGracePeriodSeconds();
            if (grace != null && grace < 0) {
                add(path + "/lifecycle/killGracePeriodSeconds", "is less than 0");
            }
            environment(path, container.environment());
        }
    }

    private void options(String path, PodContainer container) {
        PodContainer.Options options = container.options();
        ResourceRules.limits(path, options.resourceLimits(), container.cpus(), container.mem(), violations);
        LinuxRules.check(path + "/linuxInfo", options.linuxInfo(), violations);
        if (options.resourceLimits() != null && Boolean.TRUE.equals(pod.shared().legacySharedCgroups())) {
            add(path + "/resourceLimits", "cannot be used with legacySharedCgroups; keep one of them");
        }
        List<String> names =
                container.endpoints().stream().map(PodContainer.Endpoint::name).toList();
        if (options.check() != null && !options.check().hasTarget(names)) {
            add(path + "/check", "must have a port, or refer to one of the container's endpoints " + names);
        }
    }

    private void ports(String path, PodContainer.Endpoint endpoint, Set<Integer> others) {
        for (String name : endpoint.networkNames()) {
            if (pod.networks().stream().noneMatch(network -> name.equals(network.name()))) {
                add(path + "/networkNames", "the pod has no network '" + name + "'");
            }
        }
        Integer port = endpoint.hostPort();
        if (port != null && port != 0 && !others.add(port)) {
            add(path + "/hostPort", "the port " + port + " is used more than once");
        }
    }

    /** The containers have one network, so two of them cannot listen at the same port. */
    private void containerPorts() {
        Set<String> taken = new HashSet<>();
        for (int i = 0; i < pod.containers().size() && !pod.usesHostNetwork(); i++) {
            List<PodContainer.Endpoint> endpoints = pod.containers().get(i).endpoints();
            for (int j = 0; j < endpoints.size(); j++) {
                String path = "/containers(" + i + ")/endpoints(" + j + ")/containerPort";
                Integer port = endpoints.get(j).containerPort();
                if (port != null
                        && port != 0
                        && !endpoints.get(j).transports().stream().allMatch(one -> taken.add(port + one))) {
                    add(path, "the port " + port + " is used more than once");
                }
            }
        }
    }

    private void image(String path, PodContainer.@Nullable Image image) {
        if (image != null && image.id().isBlank()) {
            add(path + "/id", "must not be empty");
        }
        if (image != null && image.pullSecret() != null && !pod.secrets().containsKey(image.pullSecret())) {
            add(path + "/pullConfig", "references an undefined secret '" + image.pullSecret() + "'");
        }
    }

    private static boolean isOne(Command command) {
        return (command.shell() == null || command.shell().isEmpty())
                != command.argv().isEmpty();
    }

    private void mounts(String path, PodContainer container) {
        for (int i = 0; i < container.mounts().size(); i++) {
            PodContainer.Mount mount = container.mounts().get(i);
            if (pod.volumes().stream().noneMatch(volume -> volume.name().equals(mount.name()))) {
                add(path + "/volumeMounts(" + i + ")/name", "the pod has no volume '" + mount.name() + "'");
            }
            if (mount.path().isEmpty() || List.of(mount.path().split("/")).contains("..")) {
                add(
                        path + "/volumeMounts(" + i + ")/mountPath",
                        "'" + mount.path() + "' is not a valid path for a volume");
            }
        }
    }

    private void healthCheck(String path, PodContainer container) {
        HealthCheck check = container.healthCheck();
        if (check == null) {
            return;
        }
        if ((check.protocol() == null) == (check.command() == null)) {
            add(path, ONE_KIND_OF_CHECK);
        }
        if (check.protocol() != null
                && container.endpoints().stream()
                        .noneMatch(endpoint -> endpoint.name().equals(check.endpoint()))) {
            add(path, "the container has no endpoint '" + check.endpoint() + "'");
        }
        if (check.command() != null && !isOne(check.command())) {
            add(path + "/exec/command", "needs either 'shell' or 'argv'");
        }
    }

    private void environment(String path, Map<String, EnvValue> environment) {
        environment.forEach((name, value) -> {
            if (!VARIABLE.matcher(name).matches()) {
                add(path + "/environment", "'" + name + "' is not a valid name for an environment variable");
            }
            if (value instanceof EnvValue.Secret secret && !pod.secrets().containsKey(secret.name())) {
                add(path + "/environment/" + name, "references an undefined secret '" + secret.name() + "'");
            }
        });
    }

    private void secrets() {
        pod.secrets().forEach((name, source) -> {
            if (name.isEmpty() || source.isEmpty()) {
                add("/secrets/" + name, "must have a name and a source");
            }
        });
    }

    private void scheduling() {
        ConstraintRules.check("/scheduling/placement/constraints", pod.constraints(), violations);
        UpgradeStrategy upgrade = pod.upgradeStrategy();
        if (upgrade.minimumHealthCapacity() > 1 || upgrade.maximumOverCapacity() > 1) {
            add("/scheduling/upgrade", "is greater than 1");
        }
        if (pod.isResident() && upgrade.maximumOverCapacity() != 0) {
            add("/scheduling/upgrade/maximumOverCapacity", "got " + upgrade.maximumOverCapacity() + ", expected 0.0");
        }
        if (pod.isResident() && !(pod.unreachableStrategy() instanceof UnreachableStrategy.Disabled)) {
            add(
                    "/scheduling/unreachableStrategy",
                    "unreachableStrategy must be disabled for pods with persistent volumes");
        }
        if (pod.unreachableStrategy() instanceof UnreachableStrategy.After after
                && after.inactiveAfterSeconds() > after.expungeAfterSeconds()) {
            add(
                    "/scheduling/unreachableStrategy",
                    "inactiveAfterSeconds (" + after.inactiveAfterSeconds()
                            + ") must be less or equal to expungeAfterSeconds (" + after.expungeAfterSeconds() + ")");
        }
        RoleRules.check(pod, "/scheduling/placement/acceptedResourceRoles", violations);
    }

    private void namedVolume(String at, PodDefinition.PodVolume.Named named) {
        for (PodContainer container : pod.containers()) {
            container.mounts().stream()
                    .filter(mount -> mount.name().equals(named.name()))
                    .forEach(mount -> new NamedVolumeRules(pod, false, violations)
                            .check(
                                    at,
                                    new Volume.Named(mount.path(), mount.readOnly(), named.volume()),
                                    container.image() != null));
        }
    }
}
