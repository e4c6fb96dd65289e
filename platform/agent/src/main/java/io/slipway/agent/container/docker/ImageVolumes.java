package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.MovedVolume;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.runtime.files.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volumes of the engine for the {@code VOLUME}s of one container's image. They have names, because engines delete
 * anonymous ones with their container or when they are pruned. A container that 0.4.0 started has anonymous ones, which
 * its successors mount as they are.
 */
record ImageVolumes(ContainerSpec spec) {
    /** The label of a container with the anonymous volumes that outlive it. */
    private static final String SPARED_LABEL = "slipway.spared-volumes";

    private static final Pattern ANONYMOUS = Pattern.compile("[0-9a-f]{64}");

    private String prefix() {
        return "slipway_" + spec.id().value() + "_";
    }

    /**
     * Adds a new volume to the request for each path that needs one.
     *
     * @param image what the engine says about the image
     * @throws IllegalArgumentException if the image has moved its data to another path; the message is for users
     */
    void mount(ObjectNode request, JsonNode image) {
        List<String> declared = image.at("/Config/Volumes")
                .propertyStream()
                .map(volume -> MovedVolume.normal(volume.getKey()))
                .distinct()
                .toList();
        List<String> fresh = declared.stream().filter(this::needsVolume).toList();
        MovedVolume.refuse(declared, fresh, Objects.requireNonNull(spec.image()).inherited());
        for (String path : fresh) {
            String name = prefix() + Sha256.of(path).substring(0, 8);
            ContainerRequest.addVolume(
                    request.withObject("/HostConfig"),
                    new ContainerInfo.Source.EngineVolume("", name, Map.of()),
                    path,
                    false);
        }
        spareMounted(request);
    }

    /** Returns the names of the volumes that the container is the first to have, by their paths. */
    Map<String, String> created(JsonNode container) {
        Map<String, String> names = new TreeMap<>();
        for (JsonNode mount : container.path("Mounts")) {
            String name = mount.path("Name").asText();
            String path = MovedVolume.normal(mount.path("Destination").asText());
            if ((name.startsWith(prefix()) || ANONYMOUS.matcher(name).matches())
                    && mount.path("Driver").asText().equals("local")
                    && needsVolume(path)) {
                names.put(path, name);
            }
        }
        return names;
    }

    /** Deletes the volumes of a first launch that has failed. Blocks. */
    void discard(Engine engine) throws EngineException {
        for (JsonNode volume : engine.get("/volumes").path("Volumes")) {
            if (volume.path("Name").asText().startsWith(prefix())) {
                engine.removeVolume(volume.path("Name").asText());
            }
        }
    }

    /** Only instances of apps and pods have successors. Their labels are among their variables. */
    private boolean needsVolume(String path) {
        Map<String, String> variables = spec.environment();
        return variables.containsKey("SLIPWAY_INSTANCE_INDEX")
                && !variables.containsKey("SLIPWAY_JOB_RUN")
                && ImageVolume.isKept(path, label -> variables.getOrDefault("MARATHON_APP_LABEL_" + label, ""))
                && !isMounted(path);
    }

    private boolean isMounted(String path) {
        ContainerInfo container = Objects.requireNonNull(spec.image()).container();
        return container.mounts().stream()
                        .anyMatch(mount ->
                                MovedVolume.normal(mount.containerPath()).equals(path))
                || container.parameters().stream()
                        .anyMatch(parameter -> parameter.key().equals("volumes-from")
                                || ImageVolume.pathOfParameter(parameter.key(), parameter.value())
                                        .filter(path::equals)
                                        .isPresent());
    }

    /** Makes the removal of a container spare the volumes that it asks for. Podman would delete anonymous ones. */
    static void spareMounted(ObjectNode request) {
        request.withObject("/Labels")
                .put(
                        SPARED_LABEL,
                        request.at("/HostConfig/Mounts").findValuesAsText("Source").stream()
                                .filter(ANONYMOUS.asMatchPredicate())
                                .collect(Collectors.joining(",")));
    }

    /** Returns the anonymous volumes of a container, by whether they have to outlive it. */
    static Map<Boolean, List<String>> bySurvival(JsonNode container) {
        JsonNode labels = container.at("/Config/Labels");
        Set<String> spared =
                Stream.of(labels.path(SPARED_LABEL).asText().split(",")).collect(Collectors.toSet());
        boolean ofEarlierRelease = labels.has("MESOS_TASK_ID") && !labels.has(SPARED_LABEL);
        return container
                .path("Mounts")
                .valueStream()
                .filter(mount -> ANONYMOUS.matcher(mount.path("Name").asText()).matches())
                .collect(Collectors.partitioningBy(
                        mount -> ofEarlierRelease
                                ? !ImageVolume.isTemporary(
                                        mount.path("Destination").asText())
                                : spared.contains(mount.path("Name").asText()),
                        Collectors.mapping(mount -> mount.path("Name").asText(), Collectors.toList())));
    }
}
