package io.slipway.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.scheduler.tags.ImageUse;
import io.slipway.scheduler.tags.TagResolver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgentTagsTest {
    private static final String DIGEST = "sha256:" + "a".repeat(64);

    /** The agent "old" is of release 0.2.0, and no other can be reached. */
    private final AgentRoutes agents = id ->
            CompletableFuture.completedFuture(Optional.<HttpHandler>of(request -> CompletableFuture.completedFuture(
                            request.path().equals("/images/check")
                                    ? HttpResponse.json(
                                            200,
                                            "{'problem':'','digest':'%s','present':true,'platforms':[]}"
                                                    .formatted(DIGEST)
                                                    .replace('\'', '"'))
                                    : HttpResponse.empty(404)))
                    .filter(any -> id.equals("old")));

    private TagResolver.Answer resolve(boolean force, String... ids) {
        List<Fleet.Member> members = Stream.of(ids)
                .map(id -> new Fleet.Member(
                        new AgentId(id),
                        id,
                        Attributes.parse(TaskInfo.ENGINE_ATTRIBUTE + ":docker"),
                        Resources.EMPTY,
                        true))
                .toList();
        return new AgentTags(agents, path -> Optional.empty())
                .resolve(
                        new TagResolver.Question(new ImageUse("api", force, null), Set.of()),
                        new Fleet(members, Headroom.NONE, true))
                .join();
    }

    @Test
    void asksASecondAgentAndUnderstandsAnEarlierOne() {
        assertThat(resolve(true, "gone", "old").digest()).isEqualTo(DIGEST);
    }

    @Test
    void saysWhyATagIsNotKnown() {
        assertThat(resolve(false, "old").problem()).contains("earlier release");
        assertThat(resolve(true, "gone").problem()).contains("cannot be reached");
        assertThat(resolve(true).problem()).contains("no agent");
    }

    @Test
    void anEarlierAgentCannotTellAboutPorts() {
        assertThat(new AgentPorts(agents)
                        .open(new AgentId("old"), new TaskId("web"), Set.of(80))
                        .join())
                .isEmpty();
    }
}
