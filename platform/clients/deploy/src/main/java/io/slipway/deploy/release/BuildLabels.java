package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.Deployment;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.compose.group.Translation;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.Specification;
import io.slipway.deploy.watch.OutageRetry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Adds the labels of a build to definitions. Masters of release 0.2.0 restart an app for them, so there the unchanged
 * apps of a Compose file or of a release with steps keep the labels that they have.
 *
 * @param before the apps that exist, by id
 */
record BuildLabels(
        SlipwayClient client, ReleaseRunner.Request request, Map<String, App> before, OutageRetry outageRetry) {
    Specification added(Specification given) {
        Map<String, String> labels = request.buildInfo().labels();
        boolean rolling = request.policy().strategy().equals("rolling");
        boolean composed = given.apps().stream()
                .noneMatch(app -> app.at("labels", Translation.SERVICE_LABEL).isMissing());
        if (!composed && (given.apps().size() == 1 || rolling)) {
            return given.withLabels(labels);
        }
        Function<String, Map<String, String>> present = id -> Optional.ofNullable(before.get(id))
                .map(app -> BuildInfo.of(app.labels()).labels())
                .orElse(labels);
        Set<String> restarted = outageRetry
                .retry(() -> plan(given.withLabels(present).apps()))
                .stream()
                .flatMap(List::stream)
                .filter(action -> action.action().startsWith("Restart"))
                .map(action -> action.app())
                .collect(Collectors.toSet());
        if (composed && !rolling) {
            given.apps().stream()
                    .filter(app -> restarted.contains(app.get("id").text("")))
                    .forEach(BuildLabels::requireOverlap);
        }
        if (!labels.isEmpty()
                && !client.releases()
                        .preview(given.withLabels(present).apps(), request.policy(), outageRetry::hasTimeLeft)
                        .changes()
                        .isEmpty()) {
            return given.withLabels(labels);
        }
        if (!composed
                && restarted.isEmpty()
                && given.ids().stream().map(present).noneMatch(labels::equals)) {
            // Only the labels tell this build from the last, as with a tag that moves.
            return given.withLabels(
                    id -> hasVolumes(Objects.requireNonNull(before.get(id))) ? present.apply(id) : labels);
        }
        return given.withLabels(id -> restarted.contains(id) ? labels : present.apply(id));
    }

    /** The steps that the definitions alone would cause. */
    private List<List<Deployment.Action>> plan(List<Json> definitions) {
        return definitions.stream().map(App::new).anyMatch(App::isPod)
                ? client.releases().plan(definitions)
                : client.apps().plan(definitions);
    }

    private static void requireOverlap(Json service) {
        if (service.at("upgradeStrategy", "minimumHealthCapacity").decimal(1) == 0) {
            throw DeployException.invalid(service.get("id").text("")
                    + " has to stop before its new version starts, as it writes to a mounted folder"
                    + " or holds a port of its host. Use --strategy rolling, or mount the folder with :ro."
                    + " If two versions may write at once, give it 'deploy: {update_config: {order: start-first}}'.");
        }
    }

    private static boolean hasVolumes(App app) {
        return (app.isPod() ? app.json() : app.json().get("container"))
                .get("volumes").items().stream()
                        .anyMatch(volume -> volume.get("persistent").isObject());
    }
}
