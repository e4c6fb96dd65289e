package io.slipway.overview.images;

import io.slipway.client.Images;
import io.slipway.client.Images.ContainerImage;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the images that all instances of an app or pod run, one for each container that has an image. */
final class RunningImages {
    private RunningImages() {}

    /**
     * One instance that is not gone.
     *
     * @param serving whether it runs the present version, and is healthy and ready
     * @param images by the names of its containers, as far as the master knows its tasks
     */
    record Seen(boolean serving, Map<String, String> images) {}

    /**
     * @param change the release or deployment that is changing it
     * @throws ApiError 409 unless all instances serve the same digests
     */
    static Images.Running of(RunSpec spec, Optional<String> change, List<Seen> instances) {
        if (spec.images().isEmpty()) {
            throw refused(spec, "runs without an image");
        }
        if (change.isPresent()) {
            throw refused(spec, "is being changed by " + change.get() + "; wait until that has ended");
        }
        if (instances.isEmpty()) {
            throw refused(spec, "has no instance; start one");
        }
        long serving = instances.stream().filter(Seen::serving).count();
        if (serving < instances.size()) {
            throw refused(
                    spec,
                    "has only " + serving + " of " + instances.size() + " instances healthy in its present version;"
                            + " see 'slipway app status " + spec.id() + "'");
        }
        return new Images.Running(
                spec.id().toString(),
                TaskTemplate.of(spec).containers().stream()
                        .filter(container -> container.image() != null)
                        .map(container ->
                                new ContainerImage(container.name(), image(spec, container.name(), instances)))
                        .toList());
    }

    private static String image(RunSpec spec, String container, List<Seen> instances) {
        List<String> images = instances.stream()
                .map(instance -> instance.images().getOrDefault(container, ""))
                .distinct()
                .sorted()
                .toList();
        if (!images.stream().allMatch(image -> image.contains("@"))) {
            throw refused(
                    spec,
                    "has an instance whose digest is not known, as for an image that was built or loaded on its node;"
                            + " push the image to a registry, and release it with 'slipway deploy'");
        }
        if (images.size() > 1) {
            throw refused(
                    spec,
                    "runs different images: " + String.join(", ", images) + "; release one with 'slipway deploy'");
        }
        return images.get(0);
    }

    private static ApiError refused(RunSpec spec, String why) {
        return new ApiError(409, spec.id() + " " + why);
    }
}
