package io.slipway.node.agent;

import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.json.Json;
import io.slipway.runtime.version.Build;
import java.util.function.Consumer;

/** Asks the first master that answers for its version, which a registration does not tell. Owner: one thread. */
final class MasterVersion implements FeedFollower.Copy {
    private final Consumer<String> tooOld;
    private boolean known;

    /** @param tooOld gets the reason why this agent does not work with that master */
    MasterVersion(Consumer<String> tooOld) {
        this.tooOld = tooOld;
    }

    @Override
    public boolean isWanted() {
        return !known;
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.get("/system/v1/about");
    }

    @Override
    public void accept(byte[] page) {
        Build build = Build.parse(Json.parse(page).path("version").asText());
        known = true;
        build.tooOld("a master of this agent")
                .ifPresent(why -> tooOld.accept(why + ": upgrade the masters to " + Build.OLDEST_SUPPORTED + " first"));
    }
}
