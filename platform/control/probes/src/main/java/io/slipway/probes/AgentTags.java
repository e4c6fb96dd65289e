package io.slipway.probes;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.mesosapi.Fleet;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.tags.ImageUse;
import io.slipway.scheduler.tags.TagResolver;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Resolves tags by the agents' {@code /images/resolve}, so with the logins, mirrors and certificates that a pull has.
 * Thread-safe.
 *
 * @param secrets returns the value of a secret by its path
 */
public record AgentTags(AgentRoutes agents, Function<String, Optional<String>> secrets) implements TagResolver {
    /** For each agent. Clients wait 30 s for the start of a release. */
    private static final long LIMIT_SECONDS = 8;

    private static final int AGENTS_MAX = 2;
    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    /** @param alone whether the cluster has one engine */
    private record Query(String image, boolean force, boolean alone, Optional<String> logins) {}

    @Override
    public CompletableFuture<Answer> resolve(Question question, Fleet fleet) {
        List<Fleet.Member> engines = fleet.agents().stream()
                .filter(TagResolver::hasEngine)
                .sorted(Comparator.comparing(
                                (Fleet.Member agent) -> !question.users().contains(agent.id()))
                        .thenComparing(agent -> !agent.open())
                        .thenComparing(Fleet.Member::hostname))
                .toList();
        boolean alone = engines.size() == 1
                || engines.stream().allMatch(agent -> agent.hostname().matches("localhost|127(\\.[0-9]+){3}"));
        ImageUse use = question.use();
        Query query = new Query(
                use.image(),
                use.force(),
                alone,
                Optional.ofNullable(use.secret()).flatMap(secrets));
        CompletableFuture<Answer> answer =
                CompletableFuture.completedFuture(Answer.failed("no agent has a container engine"));
        for (Fleet.Member agent : engines.stream().limit(AGENTS_MAX).toList()) {
            answer = answer.thenCompose(last -> last.isKnown()
                    ? CompletableFuture.completedFuture(last)
                    : ask(agent, query, question.users().contains(agent.id())));
        }
        return answer;
    }

    /** @param user whether it runs the app; another agent cannot tell whether the image is in use */
    private CompletableFuture<Answer> ask(Fleet.Member agent, Query query, boolean user) {
        return new AgentCalls(agents, agent.id())
                .post("/images/resolve", query, Answer.class)
                .thenApply(answer -> DIGEST.matcher(answer.digest()).matches()
                        ? new Answer("", answer.digest(), answer.local(), answer.aliases(), answer.unused() && user)
                        : Answer.failed(answer.problem().isEmpty() ? "the registry names no digest" : answer.problem()))
                .exceptionally(failure ->
                        Answer.failed(String.valueOf(Failures.cause(failure).getMessage())))
                .completeOnTimeout(
                        Answer.failed("its registry has not answered the agent " + agent.hostname() + " within "
                                + LIMIT_SECONDS + " s"),
                        LIMIT_SECONDS,
                        TimeUnit.SECONDS);
    }
}
