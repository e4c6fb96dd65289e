package io.slipway.deploy.compose;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.compose.file.Project;
import io.slipway.compose.group.Ids;
import io.slipway.definitions.DeployException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells apart projects that have their name from a folder such as {@code docker}, which many repositories have. The
 * apps of such a project carry the last two names of its first folder. Pure.
 *
 * @param present the apps of the group
 */
record ProjectFolder(Project project, List<App> present) {
    private static final String LABEL = "SLIPWAY_COMPOSE_FOLDER";
    private static final Pattern COMMON = Pattern.compile("docker|(docker-?)?compose|deploy(ments?)?|(dev)?containers?"
            + "|infra|ops|dev|local|prod(uction)?|staging|app|src");

    /** @throws DeployException if the group has come from another folder */
    void requireOwn(String group) {
        Optional<String> other = recorded().filter(first -> !own().orElse(first).equals(first));
        if (other.isPresent()) {
            throw DeployException.invalid(
                    group + " was deployed from the folder " + other.get() + ", and this is " + own().orElseThrow()
                            + ". Give another project its own 'name:' or --group; if it is the same one, add --group "
                            + group + ".");
        }
    }

    /** The group with the label. A group that exists keeps what it has, because a new label restarts its apps. */
    Json labelled(Json group) {
        return (present.isEmpty() ? own() : recorded())
                .map(folder -> group.with(
                        "apps",
                        Json.array(group.get("apps").items().stream()
                                .map(app -> app.with("labels", app.get("labels").with(LABEL, folder)))
                                .toList())))
                .orElse(group);
    }

    private Optional<String> recorded() {
        return present.stream()
                .flatMap(app -> app.json().at("labels", LABEL).text().stream())
                .findFirst();
    }

    /** Jenkins appends {@code @2} to a workspace that is in use. */
    private Optional<String> own() {
        Path folder = project.folder().normalize();
        int depth = folder.getNameCount();
        String name = Ids.of(project.name());
        return depth > 1
                        && COMMON.matcher(name).matches()
                        && name.equals(Ids.of(folder.getName(depth - 1).toString()))
                ? Optional.of(folder.getName(depth - 2).toString().replaceFirst("@\\d+$", "") + "/" + name)
                : Optional.empty();
    }
}
