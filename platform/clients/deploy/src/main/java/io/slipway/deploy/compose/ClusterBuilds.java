package io.slipway.deploy.compose;

import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.group.Build;
import io.slipway.compose.group.ImageFacts;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import java.util.List;
import java.util.Optional;

/**
 * Builds images that the nodes of a cluster can get and run.
 *
 * @param registry empty if the agents are to use the user's engine
 */
record ClusterBuilds(Caller caller, SlipwayClient client, ClusterFacts facts, Optional<String> registry) {
    ImageFacts build(Build build) {
        LocalEngine engine = new LocalEngine(caller);
        ImageFacts image =
                engine.build(build, registry, facts.local() ? Optional.empty() : foreignPlatform(build, engine));
        if (registry.isEmpty() && facts.nodes().stream().allMatch(node -> lacks(node, image.name()))) {
            throw new DeployException(build.place() + ": " + image.name() + " was built in another engine than the"
                    + " agents use. Select theirs with 'docker context use' or DOCKER_HOST, or name a registry with"
                    + " --registry; nothing was deployed.");
        }
        return image;
    }

    /** That of all nodes, if the engine has another and the user has chosen none. */
    private Optional<String> foreignPlatform(Build build, LocalEngine engine) {
        List<String> ofNodes = facts.platforms();
        if (ofNodes.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> chosen = build.platforms()
                .or(() -> Optional.ofNullable(caller.environment().get("DOCKER_DEFAULT_PLATFORM")))
                .filter(text -> !text.isEmpty());
        String built = chosen.or(engine::platform).orElse("the engine's platform");
        String usual = built.replace("x86_64", "amd64").replace("aarch64", "arm64");
        List<String> others = ofNodes.stream()
                .filter(platform -> !usual.contains(platform.replace("linux/", "")))
                .toList();
        if (chosen.isEmpty() && ofNodes.size() == 1) {
            return others.stream().findFirst();
        }
        if (!others.isEmpty()) {
            caller.warn(build.place() + ": the image is built for " + built
                    + ", so nodes with " + String.join(" or ", others)
                    + " need an emulator for it; set 'platforms: ["
                    + String.join(", ", ofNodes) + "]' in 'build', or constrain the service by the attribute"
                    + " container-platform.");
        }
        return Optional.empty();
    }

    private boolean lacks(Node node, String image) {
        try {
            return client.images().list(node.id()).stream()
                    .noneMatch(one -> one.names().contains(image));
        } catch (ClientException e) {
            return false; // the user may not ask, or the agent is away; the release shows what it has
        }
    }
}
