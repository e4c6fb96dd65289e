package io.slipway.dns.copy;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A follower's side. Its directory keeps what it has until a leader has sent a whole zone that is complete.
 */
public final class ZoneCopy implements FeedFollower.Copy {

    private final Directory directory;
    private final BooleanSupplier follows;
    private String version = "";
    private Zone received = Zone.EMPTY;

    /** @param follows whether this master still does not lead */
    public ZoneCopy(Directory directory, BooleanSupplier follows) {
        this.directory = directory;
        this.follows = follows;
    }

    @Override
    public boolean isWanted() {
        return follows.getAsBoolean();
    }

    @Override
    public Duration interval() {
        return Duration.ofMillis(250);
    }

    @Override
    public HttpRequest request() {
        return HttpRequest.get(ZoneChanges.PATH + "?since=" + version);
    }

    @Override
    public void accept(byte[] bytes) {
        JsonPart page = JsonPart.root(Json.parse(bytes));
        Zone zone = page.get("reset").bool() ? Zone.EMPTY : received;
        for (String key : page.list("remove", JsonPart::text)) {
            zone = zone.without(key);
        }
        for (Optional<Entry> entry : page.list("put", EntryJson::read)) {
            zone = entry.isPresent() ? zone.with(entry.get()) : zone;
        }
        received = zone;
        version = page.get("version").text();
        boolean complete = page.get("complete").bool();
        if (!page.get("more").bool() && (complete || !directory.isComplete())) {
            directory.change(own -> follows.getAsBoolean() ? received : own);
            if (complete) {
                directory.markComplete();
            }
        }
    }
}
