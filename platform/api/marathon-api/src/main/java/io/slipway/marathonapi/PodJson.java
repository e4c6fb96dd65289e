package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.PodContainer.Command;
import io.slipway.marathonapi.PodContainer.HealthCheck;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import java.time.Instant;

/** Writes pods as JSON in the format of Marathon 1.5 and later. */
public final class PodJson {
    private PodJson() {}

    /** Reads a pod from {@link #write} or {@link #stored}, or any other pod. Does not check rules. */
    public static PodDefinition read(JsonNode json) {
        Findings findings = new Findings();
        JsonFields fields = new JsonFields("Pod", json, "", findings);
        PodDefinition pod = PodReader.read(fields, PathId.absolute(fields.required("id")));
        findings.check();
        return pod;
    }

    /** The format of the log. */
    static ObjectNode stored(PodDefinition pod) {
        ObjectNode json = write(pod);
        json.putObject("versionInfo")
                .put("lastScalingAt", Timestamps.format(pod.versionInfo().lastScalingAt()))
                .put("lastConfigChangeAt", Timestamps.format(pod.versionInfo().lastConfigChangeAt()));
        Instant since = pod.versionInfo().serviceNameSince();
        if (since != null) {
            json.withObject("/versionInfo").put(AppJson.SERVICE_NAME_SINCE, Timestamps.format(since));
        }
        return json;
    }

    /** The format of the API. */
    public static ObjectNode write(PodDefinition pod) {
        ObjectNode json = AppJson.object();
        json.put("id", pod.id().toString());
        json.set("labels", AppJson.map(pod.labels()));
        json.put("version", Timestamps.format(pod.version()));
        AppJson.put(json, "user", pod.user());
        putEnvironment(json, pod.environment());
        json.set(
                "containers",
                AppJson.array(pod.containers().stream().map(PodJson::container).toList()));
        if (!pod.secrets().isEmpty()) {
            ObjectNode secrets = json.putObject("secrets");
            pod.secrets().forEach((name, source) -> secrets.putObject(name).put("source", source));
        }
        json.set(
                "volumes",
                AppJson.array(pod.volumes().stream().map(PodJson::volume).toList()));
        json.set(
                "networks",
                AppJson.array(pod.networks().stream().map(AppJson::network).toList()));
        json.putObject("scaling").put("kind", "fixed").put("instances", pod.instances());
        json.set("scheduling", scheduling(pod));
        if (pod.autoscale() != null) {
            json.set(AutoscaleJson.FIELD, AutoscaleJson.write(pod.autoscale()));
        }
        AppJson.putTexts(
                json,
                "dependencies",
                pod.dependencies().stream().map(PathId::toString).toList());
        ExecutorResources executor = pod.executorResources();
        json.set("executorResources", resources(executor.cpus(), executor.mem(), executor.disk()));
        PodDefinition.Shared shared = pod.shared();
        if (shared.linuxInfo() != null) {
            json.set("linuxInfo", ContainerJson.linuxInfo(shared.linuxInfo()));
        }
        if (shared.legacySharedCgroups() != null) {
            json.put("legacySharedCgroups", shared.legacySharedCgroups());
        }
        return json.put("role", pod.role());
    }

    private static void putEnvironment(ObjectNode json, java.util.Map<String, EnvValue> environment) {
        if (!environment.isEmpty()) {
            ObjectNode variables = json.putObject("environment");
            environment.forEach((name, value) -> variables.set(name, AppJson.envValue(value)));
        }
    }

    private static ObjectNode resources(double cpus, double mem, double disk) {
        ObjectNode json = AppJson.object();
        json.set("cpus", JsonNumbers.node(cpus));
        json.set("mem", JsonNumbers.node(mem));
        json.set("disk", JsonNumbers.node(disk));
        return json;
    }

    private static ObjectNode scheduling(PodDefinition pod) {
        ObjectNode json = pod.scheduling().json();
        ObjectNode backoff = json.putObject("backoff");
        backoff.put("backoff", pod.backoff().backoffSeconds());
        backoff.set("backoffFactor", JsonNumbers.node(pod.backoff().factor()));
        backoff.put("maxLaunchDelay", pod.backoff().maxLaunchDelaySeconds());
        ObjectNode upgrade = json.putObject("upgrade");
        upgrade.set(
                "minimumHealthCapacity", JsonNumbers.node(pod.upgradeStrategy().minimumHealthCapacity()));
        upgrade.set(
                "maximumOverCapacity", JsonNumbers.node(pod.upgradeStrategy().maximumOverCapacity()));
        json.put("killSelection", pod.killSelection().name());
        json.set("unreachableStrategy", AppJson.unreachableStrategy(pod.unreachableStrategy()));
        ObjectNode placement = json.putObject("placement");
        ArrayNode constraints = placement.putArray("constraints");
        pod.constraints().forEach(constraint -> {
            ObjectNode one = constraints.addObject();
            one.put("fieldName", constraint.field())
                    .put("operator", constraint.operator().name());
            AppJson.put(one, "value", constraint.value());
        });
        if (pod.acceptedResourceRoles() != null) {
            placement.set("acceptedResourceRoles", AppJson.texts(pod.acceptedResourceRoles()));
        }
        return json;
    }

    private static ObjectNode volume(PodVolume volume) {
        ObjectNode json = AppJson.object().put("name", volume.name());
        if (volume instanceof PodVolume.Host host) {
            json.put("host", host.path());
        } else if (volume instanceof PodVolume.Persistent kept) {
            json.set("persistent", ContainerJson.persistent(kept.volume()));
        } else if (volume instanceof PodVolume.Named named) {
            json.set("named", JsonCodec.PLAIN.tree(named.volume()));
        } else if (volume instanceof PodVolume.Secret secret) {
            json.put("secret", secret.secret());
        }
        return json;
    }

    private static ObjectNode container(PodContainer container) {
        ObjectNode json = AppJson.object().put("name", container.name());
        if (container.command() != null) {
            ObjectNode exec = json.putObject("exec");
            exec.set("command", command(container.command()));
            if (container.command().overrideEntrypoint()) {
                exec.put("overrideEntrypoint", true);
            }
        }
        ObjectNode resources = resources(container.cpus(), container.mem(), container.disk());
        json.set("resources", resources.put("gpus", container.gpus()));
        AppJson.putArray(
                json,
                "endpoints",
                container.endpoints().stream().map(JsonCodec.PLAIN::tree).toList());
        PodContainer.Image image = container.image();
        if (image != null) {
            json.putObject("image").put("kind", "DOCKER").put("id", image.id()).put("forcePull", image.forcePull());
            if (image.pullSecret() != null) {
                json.withObject("/image/pullConfig").put("secret", image.pullSecret());
            }
        }
        putEnvironment(json, container.environment());
        AppJson.put(json, "user", container.user());
        if (container.healthCheck() != null) {
            json.set("healthCheck", healthCheck(container.healthCheck()));
        }
        AppJson.putArray(
                json,
                "volumeMounts",
                container.mounts().stream()
                        .map(mount -> AppJson.object()
                                .put("name", mount.name())
                                .put("mountPath", mount.path())
                                .put("readOnly", mount.readOnly()))
                        .toList());
        AppJson.putArray(
                json,
                "artifacts",
                container.artifacts().stream().map(AppJson::fetch).toList());
        if (!container.labels().isEmpty()) {
            json.set("labels", AppJson.map(container.labels()));
        }
        Double grace = container.killGracePeriodSeconds();
        if (grace != null) {
            json.putObject("lifecycle").set("killGracePeriodSeconds", JsonNumbers.node(grace));
        }
        putOptions(json, container.options());
        return json;
    }

    private static void putOptions(ObjectNode json, PodContainer.Options options) {
        if (options.check() != null) {
            json.set("check", CheckJson.check(options.check()));
        }
        AppJson.putLimits(json, options.resourceLimits());
        options.added().write(json);
        if (options.tty() != null) {
            json.put("tty", options.tty());
        }
        if (options.linuxInfo() != null) {
            json.set("linuxInfo", ContainerJson.linuxInfo(options.linuxInfo()));
        }
    }

    private static ObjectNode command(Command command) {
        ObjectNode json = AppJson.object();
        AppJson.put(json, "shell", command.shell());
        AppJson.putTexts(json, "argv", command.argv());
        return json;
    }

    private static ObjectNode healthCheck(HealthCheck check) {
        ObjectNode json = AppJson.object();
        HealthCheck.Protocol protocol = check.protocol();
        if (protocol == HealthCheck.Protocol.TCP) {
            AppJson.put(json.putObject("tcp"), "endpoint", check.endpoint());
        } else if (protocol != null) {
            ObjectNode http = json.putObject("http");
            AppJson.put(http, "endpoint", check.endpoint());
            AppJson.put(http, "path", check.path());
            http.put("scheme", protocol.name());
        }
        if (check.command() != null) {
            json.putObject("exec").set("command", command(check.command()));
        }
        return json.put("gracePeriodSeconds", check.gracePeriodSeconds())
                .put("intervalSeconds", check.intervalSeconds())
                .put("timeoutSeconds", check.timeoutSeconds())
                .put("maxConsecutiveFailures", check.maxConsecutiveFailures())
                .put("delaySeconds", check.delaySeconds());
    }
}
