package io.slipway.deploy.compose;

import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import io.slipway.compose.group.ImageFacts;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Asks a node for the {@code VOLUME}s of images that this machine need not have. The node pulls them for that. */
record NodeImages(Caller caller, SlipwayClient client, List<Node> nodes) {
    private static final Duration LIMIT = Duration.ofMinutes(30);

    /** Returns the image as it is, after a warning, if no node can tell. */
    ImageFacts inspect(ImageFacts image) {
        Node node = nodes.stream()
                .filter(one -> one.state().equals("active") && one.attributes().containsKey("container-platform"))
                .min(Comparator.comparing(Node::isPublic))
                .orElse(null);
        if (node == null) {
            return image;
        }
        List<String> volumes = new ArrayList<>();
        try {
            new Poller(caller)
                    .until(
                            "the image " + image.name(),
                            LIMIT,
                            () -> client.volumes()
                                    .ofImage(node.id(), image.name())
                                    .map(found -> {
                                        volumes.addAll(found);
                                        return Poller.Status.done("");
                                    })
                                    .orElse(Poller.Status.pending(node.hostname() + " is pulling it")),
                            () -> "Nothing was deployed.");
            return image.withVolumes(volumes);
        } catch (ClientException e) {
            caller.warn("cannot tell whether " + image.name() + " keeps data in a VOLUME; if it does, mount one there. "
                    + e.getMessage());
            return image;
        }
    }
}
