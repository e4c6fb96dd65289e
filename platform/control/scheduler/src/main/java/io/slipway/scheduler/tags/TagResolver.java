package io.slipway.scheduler.tags;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.TaskInfo;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Asks agents which image a tag means now. Thread-safe; does not block. */
@FunctionalInterface
public interface TagResolver {
    /** The future never fails, and completes sooner than clients give up their request. */
    CompletableFuture<Answer> resolve(Question question, Fleet fleet);

    /** Whether an agent can be asked. */
    static boolean hasEngine(Fleet.Member agent) {
        return agent.attributes().values().containsKey(TaskInfo.ENGINE_ATTRIBUTE);
    }

    /** @param users the agents that run the image, which are asked first */
    record Question(ImageUse use, Set<AgentId> users) {}

    /**
     * What a tag means.
     *
     * @param problem why that is not known; empty if it is
     * @param local whether the image is the engine's own, so that {@code digest} is its id and cannot be pulled
     * @param aliases other digests and the id of the same image
     * @param unused whether the engine is known to run no container of it
     */
    record Answer(String problem, String digest, boolean local, List<String> aliases, boolean unused) {
        public static Answer failed(String problem) {
            return new Answer(problem, "", false, List.of(), false);
        }

        public static Answer ofRegistry(String digest) {
            return new Answer("", digest, false, List.of(), false);
        }

        public boolean isKnown() {
            return !digest.isEmpty();
        }

        /** Whether this digest or id names the same image. */
        public boolean means(String other) {
            return digest.equals(other) || aliases.contains(other);
        }
    }
}
