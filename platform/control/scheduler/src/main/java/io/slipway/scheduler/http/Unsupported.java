package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.DockerParameters;
import io.slipway.runtime.codes.Warning;
import java.util.ArrayList;
import java.util.List;

/**
 * Fields of Marathon's API that this cluster does not support, or not for tasks without an image. Fields
 * that would change what runs are rejected; fields that would only be ignored cause a warning.
 */
public final class Unsupported {
    static final String RELATIVE_HOST_PATH =
            "a task without an image works in its sandbox; use this path in the command, or give an absolute one";
    static final String NO_PROFILES =
            "there are no storage plugins; use the type mount with a constraint on its path, or an external volume";

    private final List<Violation> violations = new ArrayList<>();

    private Unsupported() {}

    /** @throws ValidationFailure 422 with every unsupported field */
    public static void check(List<AppUpdate> apps) {
        Unsupported unsupported = new Unsupported();
        apps.forEach(app -> unsupported.app(app.fields(), ""));
        unsupported.fail();
    }

    /**
     * Checks all apps of a group and its subgroups.
     *
     * @throws ValidationFailure 422 with every unsupported field
     */
    static void check(GroupUpdate group) {
        Unsupported unsupported = new Unsupported();
        unsupported.group(group, "");
        unsupported.fail();
    }

    private void fail() {
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
    }

    private void group(GroupUpdate group, String path) {
        List<AppUpdate> apps = group.apps();
        for (int i = 0; apps != null && i < apps.size(); i++) {
            app(apps.get(i).fields(), path + "/apps(" + i + ")");
        }
        List<GroupUpdate> groups = group.groups();
        for (int i = 0; groups != null && i < groups.size(); i++) {
            group(groups.get(i), path + "/groups(" + i + ")");
        }
    }

    private void add(String path, String message) {
        violations.add(new Violation(path, message));
    }

    private void app(JsonNode app, String path) {
        JsonNode container = app.path("container");
        boolean hasImage = container.hasNonNull("docker");
        if (!hasImage) {
            withoutImage(app, path);
        }
        if (app.path("networks").size() > 1) {
            add(path + "/networks", "a task can join one network; keep one of them");
        }
        volumes(container.path("volumes"), hasImage, path + "/container/volumes");

        secrets(app.path("env"), path + "/env");
        String executor = app.path("executor").asText("");
        if (!executor.isEmpty() && !executor.equals("//cmd")) {
            add(path + "/executor", "only the command executor is available, which is \"\" or \"//cmd\"");
        }
    }

    private void withoutImage(JsonNode app, String path) {
        JsonNode container = app.path("container");
        if (container.isObject() && container.path("type").asText("DOCKER").equalsIgnoreCase("DOCKER")) {
            add(path + "/container/type", "DOCKER needs an image in container.docker; without one use MESOS");
        }
    }

    private void volumes(JsonNode volumes, boolean hasImage, String path) {
        for (int i = 0; i < volumes.size(); i++) {
            JsonNode volume = volumes.get(i);
            String at = path + "(" + i + ")";
            String inside = volume.path("containerPath").asText();
            boolean mounted = volume.hasNonNull("external") || volume.hasNonNull("hostPath");
            if (mounted && !hasImage && !CommandSecrets.isFile(inside.replaceAll("^/(.*?)/?$", "$1"))) {
                add(at + "/containerPath", "expected a path such as data or /mnt/data, got '" + inside + "'");
            } else if (volume.hasNonNull("external")) {
                external(volume.path("external"), at + "/external");
            } else if (volume.hasNonNull("secret")
                    && !CommandSecrets.isFile(hasImage ? inside.replaceFirst("^/", "") : inside)) {
                add(
                        at + "/containerPath",
                        hasImage
                                ? "expected the path of a file, such as /etc/keys/token"
                                : "the file of a secret must be in the sandbox; expected a relative path such as"
                                        + " keys/token");
            } else if (mounted && !hasImage && !volume.path("hostPath").asText().startsWith("/")) {
                add(at + "/hostPath", RELATIVE_HOST_PATH);
            } else if (volume.path("persistent").hasNonNull("profileName")) {
                add(at + "/persistent/profileName", NO_PROFILES);
            }
        }
    }

    private void external(JsonNode external, String path) {
        if (!external.path("provider").asText().equals("dvdi")
                || external.path("name").asText("").isEmpty()) {
            add(path, "expected the provider dvdi and a name: only volumes of the container engine are available");
        }
    }

    private void secrets(JsonNode environment, String path) {
        environment.properties().forEach(variable -> {
            if (variable.getValue().hasNonNull("secret") && !CommandSecrets.isVariable(variable.getKey())) {
                add(
                        path + "/" + variable.getKey(),
                        "the name of a variable with a secret must consist of letters, digits and _");
            }
        });
    }

    /** Warnings for fields that are stored and shown, but have no effect. */
    static List<Warning> withoutEffect(List<AppUpdate> apps) {
        List<Warning> warnings = new ArrayList<>();
        for (AppUpdate app : apps) {
            JsonNode fields = app.fields();
            if (!fields.path("container").hasNonNull("docker") && !isNothing(fields.at("/container/linuxInfo"))) {
                warnings.add(withoutEffect("/container/linuxInfo", app));
            }
            fields.at("/container/docker/parameters").findValuesAsText("key").stream()
                    .filter(key -> !DockerParameters.KEYS.contains(key))
                    .forEach(key -> warnings.add(Warning.ineffective(
                            app.id(),
                            "/container/docker/parameters",
                            "tasks of " + app.id() + " will fail: " + DockerParameters.unsupported(key))));
        }
        return warnings;
    }

    /** As {@link #withoutEffect(List)}, for all apps of a group and its subgroups. */
    static List<Warning> withoutEffect(GroupUpdate group) {
        List<Warning> warnings = new ArrayList<>();
        if (group.apps() != null) {
            warnings.addAll(withoutEffect(group.apps()));
        }
        if (group.groups() != null) {
            group.groups().forEach(child -> warnings.addAll(withoutEffect(child)));
        }
        return warnings;
    }

    private static Warning withoutEffect(String path, AppUpdate app) {
        return Warning.ineffective(
                app.id(), path, path + " of " + app.id() + " has no effect on a task without an image");
    }

    private static boolean isNothing(JsonNode value) {
        return value.isContainerNode() ? value.isEmpty() : !value.asBoolean();
    }
}
