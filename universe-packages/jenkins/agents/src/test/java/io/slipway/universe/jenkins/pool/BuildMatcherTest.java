package io.slipway.universe.jenkins.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.TaskOwner;
import io.slipway.universe.framework.Sharing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BuildMatcherTest {
    private static final Template DOCKER = template("docker");
    private static final Template LINUX = template("linux");
    private static final BuildMatcher.Limit LIMIT = new BuildMatcher.Limit() {
        @Override
        public int of(Template template) {
            return 3;
        }

        @Override
        public String reason(Template template) {
            return "full";
        }
    };

    private static Template template(String name) {
        return new Template(
                name,
                Set.of("jdk"),
                new Template.Size(1, 1024, 0),
                Template.Setup.DEFAULT,
                0,
                3,
                Duration.ZERO,
                false,
                1,
                1,
                false,
                Sharing.NONE);
    }

    private static BuildMatcher matched(Set<String> oversized, String label) {
        BuildMatcher matcher = new BuildMatcher(List.of(LINUX, DOCKER), oversized, LIMIT);
        matcher.addAgent("waits", DOCKER, 1, BuildMatcher.Availability.UNPLACEABLE);
        matcher.assign(new QueueItem(1, "job", label, Instant.EPOCH, "", true), LabelExpression.of(label));
        return matcher;
    }

    @Test
    void prefersATemplateForWhichAMachineIsLargeEnough() {
        BuildMatcher matcher = matched(Set.of("docker"), "jdk");
        assertThat(matcher.newAgents).containsExactly(LINUX);
        assertThat(matcher.needed).isEmpty();
    }

    @Test
    void assignsAnUnplaceableAgentIfNoOtherTemplateMatches() {
        BuildMatcher matcher = matched(Set.of("docker"), "docker");
        assertThat(matcher.newAgents).isEmpty();
        assertThat(matcher.needed).containsExactly("waits");
    }

    @Test
    void pullRequestsAndOtherBuildsNeverShareAnAgent() {
        Template apart = LINUX.forPullRequests();
        BuildMatcher matcher = new BuildMatcher(List.of(LINUX, apart), Set.of(), LIMIT);
        matcher.addAgent("idle", LINUX, 1, BuildMatcher.Availability.CONNECTED);

        matcher.assign(new QueueItem(1, "store/PR-2", "linux", Instant.EPOCH, "", true), LabelExpression.of("linux"));
        matcher.assign(new QueueItem(2, "store/main", "", Instant.EPOCH, "", true), LabelExpression.of(""));

        assertThat(matcher.newAgents).containsExactly(apart);
        assertThat(matcher.assigned).isEqualTo(Map.of(2L, "idle"));
        assertThat(apart.oneShot()).isTrue();
        assertThat(TaskOwner.isOfPullRequest("shop_agents@" + new NodeNames("abcd", () -> "0123").next(apart.name())))
                .as("the masters' rule")
                .isTrue();
    }
}
