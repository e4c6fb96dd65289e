package io.slipway.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpResponse;
import io.slipway.json.JsonCodec;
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

    /** The agent "well" resolves tags, "broken" answers with an error, and no other can be reached. */
    private final AgentRoutes agents = id ->
            CompletableFuture.completedFuture(Optional.<HttpHandler>of(request -> CompletableFuture.completedFuture(
                            id.equals("well")
                                    ? HttpResponse.json(
                                            200, JsonCodec.PLAIN.bytes(TagResolver.Answer.ofRegistry(DIGEST)))
                                    : HttpResponse.empty(404)))
                    .filter(any -> !id.equals("gone")));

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
    void asksASecondAgent() {
        assertThat(resolve(true, "gone", "well").digest()).isEqualTo(DIGEST);
    }

    @Test
    void saysWhyATagIsNotKnown() {
        assertThat(resolve(false, "broken").problem()).contains("has answered 404");
        assertThat(resolve(true, "gone").problem()).contains("cannot be reached");
        assertThat(resolve(true).problem()).contains("no agent");
    }

    @Test
    void anErrorDoesNotCountAsOpenPorts() {
        assertThat(new AgentPorts(agents).open(new AgentId("broken"), new TaskId("web"), Set.of(80)))
                .isCompletedExceptionally();
    }
}
