package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.codes.Warning;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tags.TagResolver;
import java.util.List;
import java.util.Map;

/** Finds the images that cannot be resolved in a change that is no release. Only those new to their app count. */
public record NewImages(SchedulerCore core, Surroundings surroundings) {
    /** Ends a decision, which is to be made again with the answers to these questions. */
    public static final class Open extends ApiError {
        private static final long serialVersionUID = 1;

        private final transient List<TagResolver.Question> questions;

        private Open(List<TagResolver.Question> questions) {
            super(503, "The images have not been looked up yet. Nothing was changed; try again.");
            this.questions = questions;
        }

        public List<TagResolver.Question> questions() {
            return questions;
        }
    }

    /**
     * Returns a warning for each such image.
     *
     * @param permitted throws unless the caller may use the secrets of these definitions, which the look-up needs
     * @throws Open if the agents have to be asked first
     */
    public List<Warning> warnings(List<RunSpec> specs, Runnable permitted) {
        List<RunSpec> asking =
                specs.stream().filter(spec -> spec.instances() > 0).toList();
        Map<String, TagResolver.Answer> answers = surroundings.tags();
        if (answers != null) {
            return asking.stream()
                    .flatMap(new ReleaseImages(core, answers, List.of())::warnings)
                    .toList();
        }
        List<TagResolver.Question> questions = ReleaseImages.questions(core, asking).stream()
                .filter(question ->
                        asking.stream().anyMatch(spec -> isNew(question.use().image(), spec)))
                .toList();
        if (questions.isEmpty()) {
            return List.of();
        }
        permitted.run();
        throw new Open(questions);
    }

    private boolean isNew(String image, RunSpec spec) {
        return spec.images().contains(image)
                && core.runSpec(spec.id())
                        .filter(present -> present.images().contains(image))
                        .isEmpty();
    }
}
