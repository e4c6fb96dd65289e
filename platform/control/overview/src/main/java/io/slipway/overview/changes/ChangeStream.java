package io.slipway.overview.changes;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.ServerSentEvents;
import io.slipway.json.Json;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The event stream of a master for browsers. One long poll of the leader feeds all of them, and runs only while there
 * are some. So the stream has the address of the page at every master, and outlives a change of the leader. The public
 * method is thread-safe; all others run on the loop.
 */
public final class ChangeStream {
    /** Further streams are closed at once. */
    private static final int STREAMS_MAX = 1000;

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final EventLoop loop;
    private final Function<String, CompletionStage<HttpResponse.Full>> leader;
    private final Set<HttpResponse.StreamSink> sinks = new LinkedHashSet<>();
    private String since = "";
    private boolean polling;

    /** @param leader asks the leader's {@link ChangeLog} for the changes after a position */
    public ChangeStream(EventLoop loop, Function<String, CompletionStage<HttpResponse.Full>> leader) {
        this.loop = loop;
        this.leader = leader;
    }

    /** A new stream. Its first event says that everything has changed, because its reader may have missed some. */
    public HttpResponse open() {
        return new HttpResponse.Stream(200, ServerSentEvents.HEADERS, sink -> soon(() -> add(sink)));
    }

    /** Unlike the mailbox, timers are never full. */
    private void soon(Runnable task) {
        EventLoop.Timer _ = loop.schedule(Duration.ZERO, task);
    }

    private void add(HttpResponse.StreamSink sink) {
        if (sinks.size() >= STREAMS_MAX) {
            sink.close();
            return;
        }
        sinks.add(sink);
        sink.onClose(() -> soon(() -> sinks.remove(sink)));
        if (polling) {
            sink.send(event(Changes.everything().json()));
        } else {
            since = "";
            poll();
        }
    }

    private void poll() {
        polling = !sinks.isEmpty();
        if (polling) {
            CompletionStage<Boolean> _ = leader.apply(since).handle((response, failure) -> {
                soon(() -> received(response));
                return true;
            });
        }
    }

    /** Answers without changes are sent too: a browser that hears nothing for long connects again. */
    private void received(HttpResponse.@Nullable Full response) {
        if (response == null || response.status() != 200) {
            since = "";
            send(ServerSentEvents.event("no-leader", "{}"));
            EventLoop.Timer _ = loop.schedule(RETRY, this::poll);
            return;
        }
        JsonNode answer = Json.parse(response.body());
        since = answer.path("next").asText();
        send(event(answer.path("changed")));
        poll();
    }

    private static byte[] event(JsonNode changed) {
        return ServerSentEvents.event("changed", changed.toString());
    }

    private void send(byte[] event) {
        sinks.removeIf(sink -> !sink.send(event));
    }
}
