package io.slipway.universe.jenkins.http;

import io.slipway.runtime.codes.WaitCode;
import io.slipway.runtime.codes.WaitReason;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.QueueItem;
import io.slipway.universe.jenkins.pool.SavedState;
import io.slipway.universe.jenkins.pool.Template;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A pool with a constant state. */
public final class FakePool implements PoolAccess {
    public static final Instant THEN = Instant.parse("2026-12-01T10:00:00Z");
    private static final Template LINUX = new Template(
            "linux",
            Set.of("jdk17"),
            new Template.Size(1.5, 1024, 0),
            Template.Setup.DEFAULT,
            0,
            20,
            Duration.ofMinutes(5),
            false,
            1,
            1,
            false,
            Sharing.NONE);

    public String problem = "";

    @Override
    public CompletableFuture<String> problem() {
        return CompletableFuture.completedFuture(problem);
    }

    @Override
    public CompletableFuture<Snapshot> status() {
        QueueItem item = new QueueItem(7, "build", "gpu", THEN, "There are no nodes", true);
        PoolStatus status = new PoolStatus(
                List.of(new PoolStatus.ControllerStatus(
                        "ci",
                        true,
                        null,
                        List.of(new PoolStatus.Waiting(
                                item,
                                "gpu",
                                null,
                                new WaitReason(WaitCode.OTHER, "no template has the label 'gpu'"))))),
                List.of(new PoolStatus.TemplateStatus(LINUX, 3, null)),
                List.of(new PoolStatus.AgentStatus(
                        "slipway-linux-1",
                        "ci",
                        "linux",
                        PoolStatus.State.BUSY,
                        THEN,
                        "S0",
                        "h1",
                        null,
                        "x #1",
                        "slipway-linux-1")),
                Map.of("linux", new PoolStatus.Waits(40, 1.2, 1.9)),
                Map.of("x", new SavedState.Usage(12, 340.54)),
                List.of(new PoolStatus.Broken(
                        "slipway-linux-0", "linux", List.of("x #0"), THEN, "S0", "out of memory")));
        return CompletableFuture.completedFuture(new Snapshot(status, Map.of("ci", "http://ci/")));
    }

    @Override
    public CompletableFuture<Optional<Template>> limit(
            String template, Optional<Integer> minimum, Optional<Integer> maximum) {
        return CompletableFuture.completedFuture(
                template.equals("linux")
                        ? Optional.of(LINUX.withLimits(minimum.orElse(0), maximum.orElse(20)))
                        : Optional.empty());
    }

    @Override
    public CompletableFuture<Optional<String>> redeem(String agent, String ticket) {
        return CompletableFuture.completedFuture(ticket.equals("t") ? Optional.of("secret") : Optional.empty());
    }

    @Override
    public CompletableFuture<Boolean> buildStarted(String agent) {
        return agent.equals("lost")
                ? CompletableFuture.failedFuture(new IllegalStateException("no controller"))
                : CompletableFuture.completedFuture(agent.equals("busy"));
    }

    @Override
    public CompletableFuture<Optional<String>> log(String agent, String stream, long offset) {
        return CompletableFuture.completedFuture(Optional.of(agent + " " + stream + " " + offset));
    }
}
