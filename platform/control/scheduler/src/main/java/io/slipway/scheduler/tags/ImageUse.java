package io.slipway.scheduler.tags;

import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.PullLogin;
import io.slipway.mesosapi.TaskInfo;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An image that a definition names by a tag.
 *
 * @param force whether the definition wants the registry's image even if the engine has one
 * @param secret the path of the secret with its login, or of a {@link PullLogin}; null without one
 */
public record ImageUse(
        String image, boolean force, @Nullable String secret) {
    /** The image of a package from a bundle is named by this hash, and no registry need have it. */
    private static final String BUNDLED = "SLIPWAY_IMAGE_SHA256";

    /** Returns one for each container whose tag can move. */
    public static List<ImageUse> of(RunSpec spec) {
        if (spec.images().isEmpty() || spec.labels().containsKey(BUNDLED)) {
            return List.of();
        }
        return TaskTemplate.of(spec).containers().stream()
                .flatMap(container -> Stream.ofNullable(container.image()))
                .filter(image -> !image.image().contains("@") && !image.image().startsWith(TaskInfo.BUILT_IMAGES))
                .map(image -> new ImageUse(
                        image.image(),
                        image.forcePullImage(),
                        image.pullSecret() == null
                                ? PullLogin.path(spec.id().toString(), image.image())
                                        .orElse(null)
                                : spec.secrets().get(image.pullSecret())))
                .toList();
    }

    /** Joins two uses of the same image. */
    public ImageUse and(ImageUse other) {
        boolean own = secret != null && !PullLogin.isOne(secret);
        return new ImageUse(image, force || other.force, own || other.secret == null ? secret : other.secret);
    }
}
